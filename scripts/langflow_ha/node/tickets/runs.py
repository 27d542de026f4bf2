"""Find failed runs, and describe one run."""

from __future__ import annotations

from typing import Any

from langflow_ha.node.lib.run_queries import FAILED, ONE
from langflow_ha.node.tickets.names import RefusedError, Row, optional_id, rows

REASON_CHARACTERS = 160
"""In a list."""
_COMPONENTS = """
SELECT name AS component, start_time AS started, latency_ms AS milliseconds, error IS NOT NULL AS failed
FROM span WHERE trace_id = %(id)s AND parent_span_id IS NULL ORDER BY start_time
"""
_LISTED = ("started", "flow", "owner", "kind", "component", "reason", "id")


def failed(cursor: Any, flow: str, owner: str, since: str, limit: int) -> list[Row]:
    """Return the newest runs that have failed since a time."""
    ids = {
        "flow": optional_id(cursor, "flow", flow, owner),
        "owner": optional_id(cursor, "user", owner),
    }
    found = rows(cursor, FAILED, since=since, limit=limit, **ids)
    for run in found:
        run["reason"] = " ".join((run["reason"] or run["status"]).split())[:REASON_CHARACTERS]
    return [{column: run[column] for column in _LISTED} for run in found]


def shown(cursor: Any, run: str) -> list[Row]:
    """Return a run with its `components`, or raise RefusedError."""
    if not (found := rows(cursor, ONE, id=run)):
        raise RefusedError(
            f"there is no run {run}; it is older than the site keeps runs, or needs --tenant"
        )
    return [found[0] | {"components": rows(cursor, _COMPONENTS, id=run)}]
