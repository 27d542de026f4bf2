"""When to ask for a restart of a hung LangFlow, and when one that crashes has had its chances. Pure.

Hung means: it accepts connections and answers none, without a break. A refused connection or an
answer, even an error, proves that the process is gone, starting, or alive, and needs no help:
systemd restarts what is dead, and what answers "not ready" knows why. How often it did is counted here.

A flow that blocks the event loop looks the same from outside, but the process stays active: another thread answers,
or it uses CPU. Such a LangFlow is busy, and gets the time limit of a flow, because a kill would end every run on it.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from langflow_ha.health.config import HealingRules
from langflow_ha.health.knowledge import ACTIVITY, LANGFLOW, RESTARTS
from langflow_ha.health.model import Activity, Healing, Observation, Outcome

_STARVED_GRACES = 4
"""A LangFlow without an answer for so many times the grace of a start hangs, however busy the machine is."""
_ACTIVE_CPU_SHARE = 0.05
"""Share of one core that counts as work; gunicorn's master uses far less beside a frozen worker."""


def heal(
    rules: HealingRules,
    before: Healing,
    news: Iterable[Observation],
    ready: bool,
    only_here: bool,
    alone: bool,
    starved: bool,
    now: float,
) -> tuple[Healing, bool]:
    """Return where healing stands now, and whether to request a restart at this moment.

    `news` are new observations of any check, oldest first; `ready` is what the agent makes of
    LangFlow's readiness. `only_here` is False while the trouble is shared (database down,
    peers failing too): a restart mends nothing then, and LangFlow cannot even start without its
    database. A hang counts only while it is this node's alone, without a break, and so does a crash.
    `alone`: no other LangFlow is ready and gets requests. `starved`: the machine has too few
    processors, and a start needs more of them than anything else that LangFlow does.
    """
    now_at = before
    for observation in news:
        if observation.check == LANGFLOW:
            now_at = _note(now_at, observation)
        elif observation.check == RESTARTS and isinstance(observation.found, int):
            now_at = _note_restarts(now_at, observation.found, only_here=only_here)
        elif observation.check == ACTIVITY and isinstance(observation.found, Activity):
            now_at = _note_activity(now_at, observation.found, observation.at)
    now_at = _settle(rules, now_at, ready, now)
    if starved:
        now_at = replace(now_at, starved_at=now)
    if alone:
        now_at = replace(now_at, alone_at=now)
    if not only_here and now_at.hung_since is not None:
        # Overload makes nodes miss their time in turns. Two of three were restarted in the same
        # second when a glimpse of a ready peer was enough, and the third got all the load.
        now_at = replace(now_at, hung_since=now)
    now_at = replace(now_at, busy=_busy(rules, now_at, now))
    if now_at.busy or not _hung(rules, now_at, now):
        return now_at, False
    if now < _next_try(rules, now_at):
        return now_at, False
    if len(now_at.attempts) >= rules.tries:
        return replace(now_at, exhausted=True), False
    # systemd will count this one too.
    return replace(now_at, attempts=(*now_at.attempts, now), crashes=now_at.crashes - 1), True


def in_crash_loop(rules: HealingRules, healing: Healing) -> bool:
    """Has it ended by itself again after as many starts as it gets?"""
    return healing.crashes >= rules.tries


def _note(healing: Healing, observation: Observation) -> Healing:
    match observation.outcome:
        case Outcome.OK:
            return replace(healing, ready_before=True, hung_since=None)
        case Outcome.FAILED:
            # Without an answer the process is gone, or gunicorn's only worker: the next one is starting.
            ready_before = healing.ready_before and observation.answered
            return replace(healing, ready_before=ready_before, hung_since=None)
        case Outcome.TIMED_OUT:
            since = observation.at if healing.hung_since is None else healing.hung_since
            return replace(healing, hung_since=since)


def _note_restarts(healing: Healing, restarts: int, *, only_here: bool) -> Healing:
    before = healing.restarts
    if before is None or restarts < before:
        # Nobody knows how old those are that were there before the agent; fewer: somebody has just started it by hand.
        return replace(healing, restarts=restarts, crashes=0)
    more = restarts - before if only_here else 0
    return replace(healing, restarts=restarts, crashes=healing.crashes + more)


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
        rules.hung_after <= now - since < rules.busy_limit
        and now - healing.active_at < rules.hung_after
    )


def _hung(rules: HealingRules, healing: Healing, now: float) -> bool:
    if healing.hung_since is None:
        return False
    # Without processors it catches up with nothing, and a restart needs more of them than all else. Seen: starts of three
    # and of five minutes were given up, and had to begin anew.
    answerless_since = max(healing.hung_since, healing.starved_at)
    if now - answerless_since >= rules.start_grace:
        return True
    if now - healing.hung_since >= _STARVED_GRACES * rules.start_grace:
        return True
    # The port opens long before LangFlow can answer: one that has not been ready yet is starting. And one that serves alone
    # may only be slow with the load of all: during its restart nobody would serve.
    spared_since = max(answerless_since, healing.alone_at)
    return healing.ready_before and now - spared_since >= rules.hung_after


def _settle(rules: HealingRules, healing: Healing, ready: bool, now: float) -> Healing:
    """Count anew once LangFlow has been well for long enough.

    Not by the age of the tries: starts that take minutes would outlast it, and one that hangs again after each was
    killed for ever, also in the hands of somebody who wanted to know why.

    Only an end or a hang breaks that time. On a busy machine every LangFlow answers late now and then, and the page never ended.
    """
    if not ready:
        hangs = healing.hung_since is not None and now - healing.hung_since >= rules.hung_after
        return replace(healing, ready_since=None) if hangs or not healing.ready_before else healing
    since = now if healing.ready_since is None else healing.ready_since
    if now - since < rules.window:
        return replace(healing, ready_since=since)
    return replace(healing, ready_since=since, attempts=(), exhausted=False, crashes=0)


def _next_try(rules: HealingRules, healing: Healing) -> float:
    """The first moment of the next try: backoff, twice that, four times that after each one."""
    if not healing.attempts:
        return float("-inf")
    wait: float = rules.backoff * 2 ** (len(healing.attempts) - 1)
    return healing.attempts[-1] + wait
