"""Decide which runs have lost their process. Pure: no clock, socket or file access.

A row names its process as `langflow/<invocation ID>/<node>`. The run is an orphan in these cases:

- **On this node**, the invocation has ended, the worker's PID is gone, or the heartbeat has stopped for `lease`.
- **On another node**, the host has been dead for `silent_for`, by the evidence of `probing/witnesses.py`, and the
  heartbeat has stopped for as long. A host that is only cut off has cancelled its runs by then (`orders.py`).
- **Anywhere**, the heartbeat has stopped for `fallback`. This covers unknown owners, frozen hosts and dead daemons.

A heartbeat counts as stopped only while this daemon can commit writes itself, and each interruption gives the
process a full period again. So a database outage of any length fails no run, and no two clocks are compared.

The update is conditional on the row that was seen, so two daemons may act on the same run. To keep that rare, they
act for a dead node in name order, `stagger` seconds apart.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from langflow_ha.node.background_runs import orders
from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.model import (
    Action,
    Decision,
    Jobs,
    Local,
    Orphan,
    Run,
    State,
    Verdict,
)
from langflow_ha.node.lib.probing.model import Observation
from langflow_ha.node.lib.probing.witnesses import fresh_views, note, signs_of_life

QUEUE = "queue"
BACKOFF = (5.0, 20.0, 80.0)
"""Seconds before each automatic repeat. A run that is lost once more fails."""

NAME_BYTES = 63
"""PostgreSQL truncates application_name to this length (NAMEDATALEN - 1)."""
_NOTE = re.compile(r"langflow/([0-9a-f]{32})/.+", re.DOTALL)


def decide(
    config: Config,
    before: State,
    observations: Sequence[Observation],
    local: Local,
    now: float,
) -> Decision:
    """Merge `observations` (oldest first) into the state and return the decision at time `now`."""
    state, stall = before, config.limits.stall
    if before.decided_at is not None and now - before.decided_at > stall:
        state = State()
        observations = [o for o in observations if now - o.at <= stall]
    for seen in observations:
        state = _note_poll(config, state, seen) if seen.check == QUEUE else note(state, seen)
    suspects = state.unanswered - {config.node}
    silent = [host.name for host in config.langflows if host.name in suspects]
    signs = {name: tuple(_signs(config, state, name, now)) for name in silent}
    state = replace(
        state,
        decided_at=now,
        gone_since={n: state.gone_since.get(n, now) for n, found in signs.items() if not found},
        cut_off_since=orders.cut_off_since(config, state, now),
    )
    orphans, unknown = _orphans(config, state, local, now)
    ordered = orders.decide(config, state, local, now)
    return Decision(state, Verdict(orphans, ordered, suspects, unknown, signs))


def _note_poll(config: Config, state: State, poll: Observation) -> State:
    jobs = poll.found
    if not isinstance(jobs, Jobs):
        return replace(state, writable_for=None)  # keep the last result until it is stale
    # A blocked commit succeeds in the end, so it shows only as a gap between two polls.
    gap = poll.at - (state.polled_at or 0.0)
    writable_for: float | None
    if jobs.writable and state.writable_for is not None and gap <= config.limits.fresh:
        writable_for = state.writable_for + gap
    else:
        gap, writable_for = 0.0, 0.0 if jobs.writable else None
    known = state.unchanged_for
    return replace(
        state,
        jobs=jobs,
        polled_at=poll.at,
        writable_for=writable_for,
        unchanged_for={run: known[run] + gap if run in known else 0.0 for run in jobs.runs},
    )


def _signs(config: Config, state: State, name: str, now: float) -> Iterator[str]:
    return signs_of_life(
        state,
        name,
        node=config.node,
        majority=config.majority,
        fresh=config.limits.fresh,
        now=now,
    )


def fresh_jobs(config: Config, state: State, now: float) -> Jobs | None:
    """Return the last poll, or None if it is stale."""
    stale = state.polled_at is None or now - state.polled_at > config.limits.fresh
    return None if stale else state.jobs


def _orphans(
    config: Config, state: State, local: Local, now: float
) -> tuple[tuple[Orphan, ...], int]:
    """Return the runs without a process, and the number of runs with an unknown owner."""
    jobs = fresh_jobs(config, state, now)
    if jobs is None:
        return (), 0
    owners = {name: parse_owner(config, name) for name in {run.owner for run in jobs.runs}}
    found, unknown = [], 0
    for run in jobs.runs:
        node, start = owners[run.owner]
        unknown += not node
        # The total is not reset, or a slow commit every few minutes would put off the fallback forever.
        total = state.unchanged_for[run]
        stopped = min(total, state.writable_for or 0.0)
        if node == config.node:
            why = _why_here(config, run, start, local, stopped)
        else:
            why = _why_elsewhere(config, state, node, stopped, now)
        if not why and total >= config.fallback and stopped >= config.lease:
            why = f"no heartbeat for {total:.0f} s"
        if why:
            found.append(Orphan(run, node, why, *_action(config, run)))
    return tuple(found), unknown


def _why_here(config: Config, run: Run, start: str, local: Local, stopped: float) -> str:
    # systemd ends all processes of an invocation before it starts the next, and never reuses an ID.
    if local.start not in (None, start):
        return "LangFlow was restarted" if local.start else "LangFlow is not running"
    if run.pid in local.dead_pids:
        return f"worker process {run.pid} has ended"
    # Without a PID or a claim, nothing shows that the process writes heartbeats for this run.
    if (run.pid or run.claim) and stopped >= config.lease:
        return f"no heartbeat for {stopped:.0f} s"
    return ""


def _why_elsewhere(config: Config, state: State, node: str, stopped: float, now: float) -> str:
    since, silent_for = state.gone_since.get(node), config.limits.silent_for
    if since is None or min(stopped, now - since - _stagger_delay(config, state, now)) < silent_for:
        return ""
    return f"{node} has been dead for {now - since:.1f} s"


def _action(config: Config, run: Run) -> tuple[Action, float]:
    repeatable = run.harmless or run.flow in config.repeatable_flows
    if run.stored and repeatable and run.repeats < len(BACKOFF):
        return Action.REPEAT, BACKOFF[run.repeats]
    return Action.FAIL, 0.0


def parse_owner(config: Config, owner: str) -> tuple[str, str]:
    """Return the node and the invocation ID in an application_name, or empty strings if they are uncertain."""
    match = _NOTE.fullmatch(owner)
    if match is None:
        return "", ""
    start = match[1]
    matches = [h.name for h in config.langflows if owner in names_of(start, h.name)]
    return (matches[0], start) if len(matches) == 1 else ("", "")


def noted(start: str, node: str) -> str:
    """Return the application_name of a LangFlow invocation, truncated as PostgreSQL does."""
    return f"langflow/{start}/{node}".encode()[:NAME_BYTES].decode(errors="ignore")


def names_of(start: str, node: str) -> tuple[str, str]:
    """Return the application_names that a LangFlow invocation may have.

    Truncated names can collide, so LangFlow's unit has a hash in place of a long name.
    """
    return noted(start, node), noted(start, hashlib.sha256(node.encode()).hexdigest()[:20])


def _stagger_delay(config: Config, state: State, now: float) -> float:
    """Return the seconds that this node waits so that other nodes can act first."""
    views = fresh_views(state, config.limits.fresh, now)
    earlier = [h for h in config.langflows if h.name < config.node and h.name in views]
    return len(earlier) * config.limits.stagger
