"""Check that the overload hook has monitoring, a spare node, a valid URL and a strong token."""

from __future__ import annotations

import re
from collections.abc import Iterator

from langflow_ha.controller.overload.config import SHORTEST_TOKEN
from langflow_ha.controller.preflight.model import Problem, Site

URL = re.compile(r"https://[^/:]+:[0-9]{1,5}/overload")
SPARE = "spare"


def hook(site: Site) -> Iterator[Problem]:
    """Reject an enabled overload hook with missing or invalid settings."""
    if site.value("overload_enabled") is not True:
        return
    url, token = str(site.value("overload_url")), str(site.value("overload_token"))
    if not site.members("monitoring"):
        yield _problem(
            "overload_enabled",
            "true",
            "no host is in the group monitoring, so no Alertmanager would send alerts",
            "put one or two hosts into the group monitoring, or set it to false",
        )
    if not site.members(SPARE):
        yield _problem(
            f"group {SPARE}",
            "empty",
            "overload_enabled is true, but there is no spare node to add",
            "put a prepared machine into it, with its ansible_host, or set overload_enabled to false",
        )
    if not URL.fullmatch(url):
        yield _problem(
            "overload_url",
            url,
            "is not a valid URL for the overload receiver",
            "write it like https://controller.example.org:8790/overload",
        )
    if len(token) < SHORTEST_TOKEN:
        # Show only the length: the value may be a truncated secret.
        yield _problem(
            "overload_token",
            f"{len(token)} characters",
            "could be guessed",
            f"put a token of {SHORTEST_TOKEN} or more characters into the vault (openssl rand -hex 24)",
        )
    minutes = site.value("overload_cooldown_minutes")
    if isinstance(minutes, int) and minutes < 1:
        yield _problem(
            "overload_cooldown_minutes",
            str(minutes),
            "without a cooldown, one overload would add all spare nodes in a row",
            "set it to the minutes that a new node needs to take effect, such as 60",
        )


def _problem(name: str, value: str, why: str, fix: str) -> Problem:
    return Problem("overload", name, value, why, fix)


CHECKS = (hook,)
