"""Pure functions that turn database polls into counters and schedule the next poll.

- **Each run is counted once.** Polls overlap, because a run is written shortly after it ends and is timed by its node's clock. Runs in the overlap
  are deduplicated by id.
- **The cost is bounded.** A slow poll delays the next one, so that polling takes at most `share` of the time, but never by more than
  LONGEST_PAUSE. A poll that hits the row limit is followed by another that continues from there.
- **The number of series is bounded.** Once `flows` flows have metrics, a new flow replaces one that has been idle for an hour, or its runs are
  counted under OTHER.
- Counters start at 0 with the daemon; Prometheus handles counter resets.
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Sequence
from dataclasses import replace

from langflow_ha.node.langflow_exporter.config import Config, Limits
from langflow_ha.node.langflow_exporter.model import (
    BUCKETS,
    Decision,
    Flow,
    Pending,
    Poll,
    Question,
    Recent,
    Run,
    State,
)
from langflow_ha.node.langflow_exporter.users import INTERVAL
from langflow_ha.node.lib.prometheus import OTHER

IDLE = 3600.0
"""Seconds without a run after which a flow may lose its own metrics."""
LONGEST_PAUSE = 240.0
"""Seconds. The alerts use five-minute rates, so the counters must move more often than that."""


def decide(config: Config, state: State, looks: Sequence[Poll], now: float) -> Decision:
    """Return the state after these polls, and the next query if one is due."""
    for poll in looks:
        state = _apply_poll(config.limits, replace(state, asked_at=None), poll)
    if state.asked_at is not None or now < state.next_at:
        return Decision(state, None)
    question = _question(config.limits, state)
    # Also after a failure, so that this query cannot fail every poll.
    if now >= state.users_due:
        state, question = replace(state, users_due=now + INTERVAL), replace(question, users=True)
    return Decision(replace(state, asked_at=now), question)


def _question(limits: Limits, state: State) -> Question:
    if state.began is None:
        return Question(None)
    since = state.cursor if state.behind else state.cursor - limits.overlap
    return Question(max(since, state.began))


def _apply_poll(limits: Limits, state: State, poll: Poll) -> State:
    pause = min(poll.took / limits.share, LONGEST_PAUSE)
    rest = max(limits.interval, pause)
    state = replace(state, next_at=poll.at + poll.took + rest, took=poll.took, error=poll.error)
    if poll.error:
        return replace(state, failures=state.failures + 1)
    if state.began is None:
        state = replace(state, began=poll.now, cursor=poll.now)
    new = [run for run in poll.runs if run.id not in state.seen]
    flows = _counted(limits, state.flows, new)
    recent = [*state.recent, *(Recent(r.ended, _place(flows, r.flow), r.ok) for r in new)]
    cursor = max(state.cursor, poll.runs[-1].ended) if poll.full else poll.now
    overlap_start = cursor - limits.overlap
    return replace(
        state,
        cursor=cursor,
        behind=poll.full,
        seen={
            id_: ended
            for id_, ended in [*state.seen.items(), *((run.id, run.ended) for run in new)]
            if ended >= overlap_start
        },
        flows=flows,
        recent=tuple(run for run in recent if run.ended > poll.now - limits.window),
        pending=_folded(flows, limits, poll.pending),
        users=poll.users or state.users,
        looked_at=poll.at,
        # With a backlog, skip the interval and pause only as long as `share` requires.
        next_at=poll.at + pause if poll.full else state.next_at,
    )


def _counted(limits: Limits, before: dict[str, Flow], runs: Iterable[Run]) -> dict[str, Flow]:
    flows = dict(before)
    for run in runs:
        _ensure_entry(flows, limits.flows, run)
        key = _place(flows, run.flow)
        flows[key] = _add_run(flows[key], run, run.name if key == run.flow else flows[key].name)
    return flows


def _ensure_entry(flows: dict[str, Flow], max_flows: int, run: Run) -> None:
    """Ensure that a run has an entry to be counted in: its flow's, which may replace an idle flow, or OTHER."""
    if run.flow in flows:
        return
    own = [key for key in flows if key != OTHER]
    if len(own) >= max_flows:
        idle = min(own, key=lambda key: flows[key].last)
        if run.ended - flows[idle].last < IDLE:
            flows.setdefault(OTHER, Flow(OTHER))
            return
        del flows[idle]
    flows[run.flow] = Flow(run.name)


def _place(flows: dict[str, Flow], flow: str) -> str:
    return flow if flow in flows else OTHER


def _add_run(flow: Flow, run: Run, name: str) -> Flow:
    buckets = list(flow.buckets)
    if (index := bisect_left(BUCKETS, run.seconds)) < len(BUCKETS):
        buckets[index] += 1
    return replace(
        flow,
        name=name or flow.name,
        ok=flow.ok + run.ok,
        failed=flow.failed + (not run.ok),
        tokens=flow.tokens + max(0, run.tokens),
        seconds=flow.seconds + run.seconds,
        buckets=tuple(buckets),
        last=max(flow.last, run.ended),
    )


def _folded(
    flows: dict[str, Flow], limits: Limits, pending: Iterable[Pending]
) -> tuple[Pending, ...]:
    """Return the pending runs, with flows beyond the limit merged into OTHER."""
    found: dict[tuple[str, str], Pending] = {}
    places = {key for key in flows if key != OTHER}
    for item in pending:
        if item.flow not in places and len(places) < limits.flows:
            places.add(item.flow)
        flow, name = (item.flow, item.name) if item.flow in places else (OTHER, OTHER)
        before = found.get((flow, item.state))
        found[flow, item.state] = Pending(
            flow,
            name,
            item.state,
            item.count + (before.count if before else 0),
            max(item.oldest, before.oldest if before else 0.0),
        )
    return tuple(found.values())
