"""Check how long traces and messages are kept."""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.controller.preflight.checks.names import shown
from langflow_ha.controller.preflight.model import Note, Problem, Site, Unset, listing, whole

TRACES = "retention_trace_days"
MESSAGES = "retention_message_days"
MOST_DAYS = 36500


def days(site: Site) -> Iterator[Problem]:
    """Require a number of days that is the same on all database nodes, because any of them can become the primary."""
    for name in (TRACES, MESSAGES):
        hosts = site.members("postgresql") or site.members("langflow")
        values = [site.hosts[host].get(name, 0) for host in hosts]
        numbers = [whole(value) for value in values]
        for value, number in zip(values, numbers, strict=True):
            if number is None or not 0 <= number <= MOST_DAYS:
                yield Problem(
                    "retention",
                    name,
                    shown(name, value),
                    f"is not a whole number of days from 0 to {MOST_DAYS}",
                    "write it like 30, or 0 to keep everything",
                )
        if len(set(numbers)) > 1:
            yield Problem(
                "retention",
                name,
                listing(map(str, values)),
                "differs between the database nodes, so a failover would change what is deleted",
                "set it once, in group_vars/all",
            )


def notes(site: Site) -> Iterator[Note]:
    """Advise trace retention, unless the operator has chosen a value."""
    if site.raw(TRACES) is Unset:
        yield Note(
            TRACES,
            "",
            "LangFlow keeps the trace of every run, so the database grows without limit. "
            "Set it to 30 to delete traces after 30 days, or to 0 to keep them all",
        )


CHECKS = (days,)
