"""The operator's commands on flows: list, isolate, release and pause them, and cancel their queued runs."""

from __future__ import annotations

from typing import Any

from langflow_ha.inside.state import flows as sql

BATCH = 500
"""Runs per transaction, so that a cancellation holds its locks only briefly."""
_MARKS = {"isolate": sql.ISOLATE, "release": sql.RELEASE, "pause": sql.PAUSE}
VERBS = (*_MARKS, "cancel")


def listed(cursor: Any) -> list[dict[str, Any]]:
    """Return the isolated and paused flows."""
    if not _installed(cursor):
        return []
    cursor.execute(sql.LISTING)
    return [flow for (flow,) in cursor.fetchall() if flow["state"]]


def change(cursor: Any, verb: str, flow: str) -> dict[str, Any]:
    """Apply one of `VERBS` to a flow, and return its state afterwards or the refusal."""
    if not _installed(cursor):
        raise OSError("langflow-ha-runs has not created its tables; run site.yml")
    cursor.execute(sql.EXISTS, {"flow": flow})
    if not cursor.rowcount:
        return {"done": [], "refused": {flow: "no flow has this ID"}}
    answer: dict[str, Any] = {"done": [flow], "refused": {}}
    if verb == "cancel":
        answer["cancelled"] = _cancel(cursor, flow)
    else:
        cursor.execute(_MARKS[verb], {"flow": flow})
    states = {found["flow"]: found["state"] for found in listed(cursor)}
    return answer | {"state": states.get(flow, "")}


def _installed(cursor: Any) -> bool:
    cursor.execute(sql.INSTALLED)
    return bool(cursor.fetchone()[0])


def _cancel(cursor: Any, flow: str) -> int:
    # Without a cutoff, a sender that goes on would keep the command running.
    cursor.execute("SELECT now()")
    values, total = {"flow": flow, "before": cursor.fetchone()[0], "batch": BATCH}, 0
    while True:
        cursor.execute(sql.CANCEL, values)
        (count,) = cursor.fetchone()
        if not count:
            return total
        total += count
