"""Check the settings of docs/sandbox.md."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product

from langflow_ha.controller.filters.egress import destination
from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Problem, Site, whole

ALLOW = "sandbox_allow"
TIMEOUTS = ("langflow_background_timeout_seconds", "langflow_v1_timeout_seconds")
FORMS = (
    'write it like api.example.org, "*.example.org:8443", 192.0.2.0/28:5432 or "[2001:db8::1]:443"'
)


def allow_list(site: Site) -> Iterator[Problem]:
    """Reject malformed entries, and those that would open the node itself."""
    for entry in site.value(ALLOW) or []:
        try:
            destination(entry)
        except ValueError as error:
            yield Problem("sandbox", ALLOW, shown(ALLOW, entry), str(error), FORMS)


def time_limits(site: Site) -> Iterator[Problem]:
    """Reject a time limit that is not a whole number of seconds."""
    for variables, name in product(site.hosts.values(), TIMEOUTS):
        value = variables.get(name, 0)
        if (seconds := whole(value)) is None or seconds < 0:
            reason, fix = (
                "is not a whole number of seconds",
                "write it like 3600, or 0 for no limit",
            )
            yield Problem("sandbox", name, shown(name, value), reason, fix)


CHECKS = (allow_list, time_limits)
