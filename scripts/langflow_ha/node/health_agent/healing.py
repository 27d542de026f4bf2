"""Decide when to restart a hung LangFlow, and detect crash loops. Pure.

A hung LangFlow accepts connections but continuously fails to answer. A refused connection or any response, even an error, shows that the
process is dead, starting or alive. The agent does not restart it then: systemd restarts a dead process, and one that answers "not ready"
has a known reason. This module counts systemd's restarts.

A flow that blocks the event loop looks like a hang, but the process stays active: another thread answers, or it uses CPU. Such a LangFlow
is busy. Its supervisor ends that flow at its time limit, and only then does the wait for a hang begin: a kill would end every run.

A LangFlow that is silent on both ports and uses no CPU is frozen. Neither load nor a flow explains that, so it is restarted even if it is
the last one, or if all nodes hang.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from langflow_ha.node.health_agent.config import HealingRules
from langflow_ha.node.health_agent.model import Activity, Healing
from langflow_ha.node.lib.probing.checks import ACTIVITY, LANGFLOW, RESTARTS
from langflow_ha.node.lib.probing.model import Observation, Outcome

_STARVED_GRACES = 4
"""After this many start grace periods without a response, LangFlow counts as hung even on a CPU-starved machine."""
_ACTIVE_CPU_SHARE = 0.05
"""Share of one core that counts as work; gunicorn's master uses far less beside a frozen worker."""


def heal(
    rules: HealingRules,
    before: Healing,
    observations: Iterable[Observation],
    ready: bool,
    restartable: bool,
    only_here: bool,
    alone: bool,
    starved: bool,
    now: float,
) -> tuple[Healing, bool]:
    """Return the new healing state and whether to request a restart now.

    `observations` holds new observations of any check, oldest first. `ready` is the state of LangFlow's readiness check. `alone` means that no
    other LangFlow is ready and receives traffic. `starved` means that the machine is short of CPU, which a start needs more than anything
    else.

    `restartable` is False while a restart fixes nothing, as in a database outage. `only_here` is also False while all peers fail. Hangs and
    crashes count only while `only_here` stays True, but a frozen LangFlow needs only `restartable`.
    """
    now_at = before
    for observation in observations:
        if observation.check == LANGFLOW:
            now_at = _note(now_at, observation)
        elif observation.check == RESTARTS and isinstance(observation.found, int):
            now_at = _note_restarts(now_at, observation.found, only_here=only_here)
        elif observation.check == ACTIVITY and isinstance(observation.found, Activity):
            now_at = _note_silence(rules, now_at, observation.found, observation.at)
            now_at = _note_activity(now_at, observation.found, observation.at)
    now_at = _settle(rules, now_at, ready, now)
    if starved:
        now_at = replace(now_at, starved_at=now)
    if starved or not restartable or now_at.hung_since is None:
        now_at = replace(now_at, silent_since=None)
    if alone:
        now_at = replace(now_at, alone_at=now)
    if not only_here and now_at.hung_since is not None:
        # Under overload, nodes time out in turns. If a briefly ready peer were enough, several nodes could restart at once and leave all
        # the load to the rest.
        now_at = replace(now_at, hung_since=now)
    now_at = replace(now_at, busy=_busy(rules, now_at, now))
    if now_at.busy or not (_frozen(rules, now_at) or _hung(rules, now_at, now)):
        return now_at, False
    if now < _next_try(rules, now_at):
        return now_at, False
    if len(now_at.attempts) >= rules.tries:
        return replace(now_at, exhausted=True), False
    # systemd counts this restart too, so subtract it from the crashes.
    crashes = now_at.crashes - 1 if only_here else now_at.crashes
    return replace(
        now_at, attempts=(*now_at.attempts, now), crashes=crashes, silent_since=None
    ), True


def in_crash_loop(rules: HealingRules, healing: Healing) -> bool:
    """Return whether LangFlow has crashed at least `tries` times."""
    return healing.crashes >= rules.tries


def _note(healing: Healing, observation: Observation) -> Healing:
    match observation.outcome:
        case Outcome.OK:
            return replace(healing, ready_before=True, hung_since=None, silent_since=None)
        case Outcome.FAILED:
            # No response means that the process or gunicorn's only worker has exited, and a new one is starting.
            ready_before = healing.ready_before and observation.answered
            return replace(healing, ready_before=ready_before, hung_since=None, silent_since=None)
        case Outcome.TIMED_OUT:
            since = observation.at if healing.hung_since is None else healing.hung_since
            return replace(healing, hung_since=since)


def _note_restarts(healing: Healing, restarts: int, *, only_here: bool) -> Healing:
    before = healing.restarts
    if before is None or restarts < before:
        # Restarts from before the agent started have an unknown age. A lower count means a manual start.
        return replace(healing, restarts=restarts, crashes=0)
    more = restarts - before if only_here else 0
    return replace(healing, restarts=restarts, crashes=healing.crashes + more)


def _note_silence(rules: HealingRules, healing: Healing, activity: Activity, at: float) -> Healing:
    """Extend or end the silence. A gap in the samples ends it. Without CPU accounting, the two ports decide."""
    if activity.answers or not activity.has_metrics_port:
        return replace(healing, silent_since=None)
    elapsed, used = at - healing.silent_at, 0.0
    if activity.cpu_seconds is not None and healing.cpu_sample:
        used = activity.cpu_seconds - healing.cpu_sample[1]
    goes_on = elapsed < rules.hung_after / 2 and 0 <= used <= _ACTIVE_CPU_SHARE * elapsed
    since = healing.silent_since if goes_on and healing.silent_since is not None else at
    return replace(healing, silent_since=since, silent_at=at)


def _frozen(rules: HealingRules, healing: Healing) -> bool:
    since = healing.silent_since
    return (
        healing.ready_before and since is not None and healing.silent_at - since >= rules.hung_after
    )


def _note_activity(healing: Healing, activity: Activity, at: float) -> Healing:
    active, sample = activity.answers, None
    if activity.cpu_seconds is not None:
        sample = at, activity.cpu_seconds
        # An older sample would count the work that was done before a freeze.
        before, since = healing.cpu_sample, healing.hung_since
        if before and since is not None and before[0] >= since:
            active = active or activity.cpu_seconds - before[1] > _ACTIVE_CPU_SHARE * (
                at - before[0]
            )
    return replace(healing, active_at=at if active else healing.active_at, cpu_sample=sample)


def _busy(rules: HealingRules, healing: Healing, now: float) -> bool:
    since = healing.hung_since
    if since is None or not healing.ready_before:
        return False
    return (
        rules.hung_after <= now - since < rules.busy_limit + rules.hung_after
        and now - healing.active_at < rules.hung_after
    )


def _hung(rules: HealingRules, healing: Healing, now: float) -> bool:
    if healing.hung_since is None:
        return False
    # A CPU-starved LangFlow cannot catch up, and a restart needs even more CPU. Killing a slow start would only discard minutes of
    # progress.
    unresponsive_since = max(healing.hung_since, healing.starved_at)
    if now - unresponsive_since >= rules.start_grace:
        return True
    if now - healing.hung_since >= _STARVED_GRACES * rules.start_grace:
        return True
    # The port opens long before LangFlow can answer, so one that was never ready is still starting. The only serving LangFlow may just be
    # slow under the full load, and restarting it would cause an outage.
    grace_start = max(unresponsive_since, healing.alone_at)
    return healing.ready_before and now - grace_start >= rules.hung_after


def _settle(rules: HealingRules, healing: Healing, ready: bool, now: float) -> Healing:
    """Reset the attempt and crash counts once LangFlow has been healthy for long enough.

    Attempts do not expire by age. Starts that take minutes would outlast the expiry, so a LangFlow that hangs after each start would be
    killed forever, even while an operator debugs it.

    Only an exit or a hang interrupts the healthy period. On a busy machine every LangFlow is sometimes slow, and the alert would otherwise
    never clear.
    """
    if not ready:
        hangs = healing.hung_since is not None and now - healing.hung_since >= rules.hung_after
        return replace(healing, ready_since=None) if hangs or not healing.ready_before else healing
    since = now if healing.ready_since is None else healing.ready_since
    if now - since < rules.window:
        return replace(healing, ready_since=since)
    return replace(healing, ready_since=since, attempts=(), exhausted=False, crashes=0)


def _next_try(rules: HealingRules, healing: Healing) -> float:
    """Return the earliest time of the next attempt. The backoff doubles after each attempt."""
    if not healing.attempts:
        return float("-inf")
    wait: float = rules.backoff * 2 ** (len(healing.attempts) - 1)
    return healing.attempts[-1] + wait
