"""Decide which queued runs to close. Pure: no clock, socket or file access.

A queued run exists only in the memory of the process that accepted it. Its row records that process as `langflow/<invocation ID>/<node>`
(`database.py`). The run can never start once that invocation of the unit has ended, which is certain in two cases:

- **The run belongs to this node**, and systemd runs a different invocation of LangFlow, or none. systemd ends all processes of an
  invocation before it starts the next, and never reuses an ID. This needs no clock and no other node.
- **The run belongs to another node** whose host is dead, by the same evidence as in fast failover (`probing/witnesses.py`). For
  `silent_for` seconds, the host neither accepts nor refuses a connection at any address and port, and a majority of all members cannot
  see it. A partitioned host loses its executing runs to LangFlow's leases in the same time, so its queued runs are treated alike.

Every other run is left alone: a run of a live invocation, however long its queue; a run whose record is missing or does not match exactly
one node; and a run that a LangFlow has claimed. Nothing is closed while the queue data is unavailable or stale.

Closing a run twice is harmless, because LangFlow answers "already cancelled". To keep that rare, the nodes act for a dead node in name
order, `stagger` seconds apart.
"""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.model import Closing, Decision, Queue, Queued, State, Verdict
from langflow_ha.node.probing.model import Observation
from langflow_ha.node.probing.witnesses import AGENT, REACH, fresh_views, note, signs_of_life

QUEUE, CLOSE = "queue", "close"

NAME_BYTES = 63
"""PostgreSQL truncates application_name to this length (NAMEDATALEN - 1)."""
_NOTE = re.compile(r"langflow/([0-9a-f]{32})/.+", re.DOTALL)


def decide(
    config: Config,
    before: State,
    observations: Sequence[Observation],
    start: str | None,
    now: float,
) -> Decision:
    """Merge `observations` (oldest first) into the state and return the decision at time `now`.

    `start` is the invocation ID of the local LangFlow, "" if it is not running, or None if unknown. It must be read after the observations
    were made.
    """
    state, stall = before, config.limits.stall
    if before.decided_at is not None and now - before.decided_at > stall:
        state = State()
        observations = [o for o in observations if now - o.at <= stall]
    for observation in observations:
        state = _note(state, observation)
    others = [host.name for host in config.langflows if host.name != config.node]
    silent = [name for name in others if name in state.unanswered]
    signs = {name: tuple(_signs(config, state, name, now)) for name in silent}
    state = replace(
        state,
        decided_at=now,
        gone_since={n: state.gone_since.get(n, now) for n, found in signs.items() if not found},
    )
    close, unknown = _orphans(config, state, start, now)
    return Decision(state, Verdict(close, frozenset(silent), unknown, signs))


def _note(state: State, observation: Observation) -> State:
    if observation.check.startswith((AGENT, REACH)):
        return note(state, observation)
    if isinstance(observation.found, tuple):
        return replace(state, queue=Queue(observation.at, observation.found))
    return state  # keep the last result until it is stale


def _signs(config: Config, state: State, name: str, now: float) -> Iterator[str]:
    return signs_of_life(
        state,
        name,
        node=config.node,
        majority=config.majority,
        fresh=config.limits.fresh,
        now=now,
    )


def _orphans(
    config: Config, state: State, start: str | None, now: float
) -> tuple[tuple[Closing, ...], int]:
    """Return the runs that can never start, and the number of runs with an unknown owner."""
    queue = state.queue
    if queue is None or now - queue.at > config.limits.fresh:
        return (), 0
    found, unknown = [], 0
    for run in queue.runs:
        node, of = accepted(config, run)
        if not node:
            unknown += 1
        elif run.claimed or not run.user:
            continue
        elif why := _why_never(config, state, node, of, start, now):
            found.append(Closing(run.job, run.user, node, why))
    return tuple(found), unknown


def accepted(config: Config, run: Queued) -> tuple[str, str]:
    """Return the node and the invocation ID that accepted a run, or empty strings if they are uncertain."""
    match = _NOTE.fullmatch(run.accepted_by)
    if match is None:
        return "", ""
    start = match[1]
    matches = [h.name for h in config.langflows if belongs_to(run, start, h.name)]
    return (matches[0], start) if len(matches) == 1 else ("", "")


def noted(start: str, node: str) -> str:
    """Return the application_name of a LangFlow invocation, truncated as PostgreSQL does."""
    return f"langflow/{start}/{node}".encode()[:NAME_BYTES].decode(errors="ignore")


def belongs_to(run: Queued, start: str, node: str) -> bool:
    """Return whether this LangFlow invocation may have accepted the run.

    Truncated names can collide, so LangFlow's unit has a hash in place of a long name. Units from older releases have the name.
    """
    digest = hashlib.sha256(node.encode()).hexdigest()[:20]
    return run.accepted_by in (noted(start, node), noted(start, digest))


def _why_never(
    config: Config, state: State, node: str, of: str, start: str | None, now: float
) -> str:
    """Return why the LangFlow that accepted a run will never start it, or "" if it still can."""
    if node == config.node:
        if start is None or start == of:
            return ""
        return "LangFlow was restarted" if start else "LangFlow is not running"
    since = state.gone_since.get(node)
    if since is None or now - since < config.limits.silent_for + _stagger_delay(config, state, now):
        return ""
    return f"{node} has been dead for {now - since:.1f} s"


def _stagger_delay(config: Config, state: State, now: float) -> float:
    """Return the seconds that this node waits so that other nodes can act first."""
    views = fresh_views(state, config.limits.fresh, now)
    earlier = [h for h in config.langflows if h.name < config.node and h.name in views]
    return len(earlier) * config.limits.stagger
