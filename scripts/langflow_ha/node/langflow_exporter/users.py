"""Whose runs fail, and who uses the models: what `runs list --failed` and `usage` show, for the status page."""

# ruff: noqa: S608 - only constants are interpolated

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from langflow_ha.node.lib.prometheus import metric
from langflow_ha.node.lib.run_queries import FAILED
from langflow_ha.node.lib.usage_queries import USAGE

INTERVAL = 120.0
MOST_SERIES = 100
MOST_FAILURES = 10_000
_FAILURES = f"""
SELECT coalesce(left(owner, 64), ''), coalesce(left(flow, 64), ''), coalesce(left(component, 64), ''), count(*)
FROM ({FAILED}) failed GROUP BY 1, 2, 3 ORDER BY 4 DESC, 1, 2, 3 LIMIT {MOST_SERIES}
"""
_COUNTED = "SELECT to_regclass('langflow_ha_usage') IS NOT NULL AND to_regclass('span') IS NOT NULL"


@dataclass(frozen=True, slots=True)
class Users:
    """Names and numbers, and none of the users' content."""

    failures: tuple[tuple[str, str, str, int], ...] = ()
    """An owner, a flow, a component, and the failed runs of the last 24 hours."""
    usage: tuple[tuple[str, int, int, int], ...] = ()
    """A user, and the calls, input tokens and output tokens of the last 30 days."""


def read(cursor: Any, now: float) -> Users:
    """`now` is the database's time."""
    cursor.execute(_COUNTED)
    if not cursor.fetchone()[0]:
        return Users()
    day, month = (datetime.fromtimestamp(now, UTC) - timedelta(days=days) for days in (1, 30))
    cursor.execute(_FAILURES, {"since": day, "flow": None, "owner": None, "limit": MOST_FAILURES})
    failures = tuple(cursor.fetchall())
    cursor.execute(f"{USAGE['user']} LIMIT {MOST_SERIES}", {"since": month, "user": None})
    return Users(failures, tuple(cursor.fetchall()))


def metrics(users: Users) -> Iterator[str]:
    """Yield the lines of both gauges."""
    yield from metric(
        "langflow_failed_runs",
        "gauge",
        "Failed runs of the last 24 hours.",
        [
            ("", {"owner": owner, "flow": flow, "component": component}, count)
            for owner, flow, component, count in users.failures
        ],
    )
    yield from metric(
        "langflow_model_usage",
        "gauge",
        "Calls and tokens of chat models in the last 30 days.",
        [
            ("", {"user": user, "unit": unit}, count)
            for user, *counts in users.usage
            for unit, count in zip(("calls", "input", "output"), counts, strict=True)
        ],
    )
