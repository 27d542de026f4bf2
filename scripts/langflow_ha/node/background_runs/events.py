"""Journal events for state changes and for settled runs. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator

from langflow_ha.node.background_runs.model import Action, Decision, Orders, Orphan
from langflow_ha.node.lib.journal import INFO, WARNING, Event


def transitions(old: Decision | None, new: Decision) -> Iterator[Event]:
    """Yield an event for each state change."""
    before = old.verdict if old else None
    for name in sorted(new.state.gone_since.keys() - (old.state.gone_since if old else {}).keys()):
        yield Event(WARNING, "node_silent", name)
    for name in sorted((old.state.gone_since if old else {}).keys() - new.state.gone_since.keys()):
        yield Event(INFO, "node_back", f"{name}: {'; '.join(new.verdict.signs.get(name, ()))}")
    if new.verdict.unknown and not (before and before.unknown):
        detail = f"{new.verdict.unknown} runs belong to no known node"
        yield Event(WARNING, "runs_of_nobody", detail)
    was, orders = before.orders if before else Orders(), new.verdict.orders
    if orders.fence and not was.fence:
        yield Event(WARNING, "runs_fenced", "this node is cut off")
    if was.claim and not orders.claim:
        yield Event(INFO, "claims_paused", "")
    if orders.claim and not was.claim:
        yield Event(INFO, "claims_resumed", "")


def attempt(result: Orphan | OSError) -> Event:
    """Return the event for a settled run or a failed update."""
    if isinstance(result, OSError):
        return Event(WARNING, "run_not_closed", str(result))
    run = result.run
    detail = json.dumps({"job": run.job, "flow": run.flow, "node": result.node, "why": result.why})
    if result.action is Action.REPEAT:
        return Event(WARNING, "run_repeated", detail)
    return Event(WARNING, "run_lost", detail)
