"""Decide when to gracefully restart a LangFlow that leaks memory: drain, restart, return to service. Pure.

Workers belong to LangFlow's supervisor. While the unit is above its memory threshold, the agent only sets a marker, and the supervisor
replaces the workers that have grown. What is still there after `after` is held elsewhere, by the master or a flow's child process. Then the
unit is restarted while it still works, before its limits throttle or kill it.

Only one node restarts at a time, and no coordinator is needed. A node first *claims* the restart for long enough that every peer sees the
claim. It proceeds only while it sees all peers, none is restarting, and no node earlier in the member list also claims. Two nodes that
claim together therefore see the conflict, and the later one in the list backs off. A node that cannot see all peers does nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from langflow_ha.node.health_agent.config import RecyclingRules
from langflow_ha.node.health_agent.model import Recycling, Stage
from langflow_ha.node.lib.probing.checks import MEMORY, WORK
from langflow_ha.node.lib.probing.model import Observation

_DRAIN_PROPAGATION = 5.0
"""Seconds after which every balancer has polled the agent and its last requests to this node have started."""


def recycle(
    rules: RecyclingRules,
    before: Recycling,
    observations: Iterable[Observation],
    *,
    ready: bool,
    blockers: Sequence[str],
    now: float,
) -> tuple[Recycling, bool]:
    """Return the new recycling state and whether to request the restart now.

    `observations` holds new observations of any check, oldest first. `ready` is the local LangFlow's readiness. `blockers` are the conditions that
    prevent or abort a drain.
    """
    current = before
    for observation in observations:
        current = _note(rules, current, observation)
    current = replace(
        current,
        attempts=tuple(at for at in current.attempts if now - at < rules.window),
        hindrances=tuple(blockers),
    )
    match current.stage:
        case Stage.IDLE | Stage.CLAIM:
            return _consider(rules, current, ready=ready, now=now), False
        case Stage.DRAIN:
            return _drain(rules, current, now=now)
        case Stage.RESTART:
            return _await_return(rules, current, ready=ready, now=now), False


def forget(recycling: Recycling) -> Recycling:
    """Discard the observations from before a suspend, and any claim, which the peers could not see meanwhile."""
    stage = Stage.IDLE if recycling.stage is Stage.CLAIM else recycling.stage
    return replace(recycling, stage=stage, memory=None, over_since=None, in_flight=None)


def wanted(rules: RecyclingRules, recycling: Recycling, now: float) -> bool:
    """Return whether memory use has exceeded the threshold for long enough."""
    return recycling.over_since is not None and now - recycling.over_since >= rules.after


def _note(rules: RecyclingRules, current: Recycling, observation: Observation) -> Recycling:
    found = observation.found if isinstance(observation.found, int) else None
    if observation.check == WORK:
        return replace(current, in_flight=found, counted_at=observation.at)
    if observation.check != MEMORY:
        return current
    over = found is not None and 0 < rules.memory_bytes < found
    since = current.over_since if current.over_since is not None else observation.at
    return replace(current, memory=found, over_since=since if over else None)


def _consider(rules: RecyclingRules, current: Recycling, *, ready: bool, now: float) -> Recycling:
    want = wanted(rules, current, now)
    exhausted = want and len(current.attempts) >= rules.tries
    current = replace(current, wanted=want, exhausted=exhausted)
    if not want or exhausted or not ready or current.hindrances:
        return replace(current, stage=Stage.IDLE)
    if current.stage is Stage.IDLE:
        return replace(current, stage=Stage.CLAIM, since=now)
    if now - current.since < rules.claim:
        return current
    return replace(current, stage=Stage.DRAIN, since=now, attempts=(*current.attempts, now))


def _drain(rules: RecyclingRules, current: Recycling, *, now: float) -> tuple[Recycling, bool]:
    # Below the threshold, no restart is needed: the process has exited, or the memory belonged to work that has finished.
    if current.hindrances or current.over_since is None:
        return replace(current, stage=Stage.IDLE), False
    counted = current.counted_at - current.since >= _DRAIN_PROPAGATION
    if not (counted and current.in_flight == 0) and now - current.since < rules.drain:
        return current, False
    return replace(current, stage=Stage.RESTART, since=now, gone=False), True


def _await_return(
    rules: RecyclingRules, current: Recycling, *, ready: bool, now: float
) -> Recycling:
    gone = current.gone or not ready
    back, late = gone and ready, now - current.since >= rules.restart
    if not back and not late:
        return replace(current, gone=gone)
    return replace(current, stage=Stage.IDLE, wanted=False, over_since=None, failed=not back)
