"""The soak test: run drills in a seeded random order until the time is up.

Each drill has its own load and is verified before the next starts, so every finding belongs to one fault. The control run comes last.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile
from random import Random

from langflow_ha.drills.catalogue import CATALOGUE, safety
from langflow_ha.drills.engine import WARM_UP_S, Engine
from langflow_ha.drills.model import Drill, Outcome, Record
from langflow_ha.drills.orders import drawn

CONTROL = next(drill for drill in CATALOGUE if drill.fault == "none")
POOL: tuple[Drill, ...] = tuple(
    drill
    for drill in CATALOGUE
    if drill is not CONTROL and (drill.profile == "short" or drill in safety.DRILLS)
)
"""Faults that the cluster survives while serving. This excludes a site-wide power loss and a lost quorum."""


@dataclass(frozen=True, slots=True)
class Step:
    """One drill of a soak test, with its fault duration chosen."""

    drill: Drill
    repetition: int
    """The number of this drill's run within the soak test, starting at 1."""


def steps(seed: int, pool: Sequence[Drill] = POOL) -> Iterator[Step]:
    """Yield steps endlessly, in rounds that each contain the whole pool in random order."""
    random = Random(f"{seed} soak")  # noqa: S311 - an order, no secret
    repetition = 0
    while True:
        repetition += 1
        for drill in random.sample(pool, len(pool)):
            yield Step(drawn(drill, seed, repetition), repetition)


def planned(seed: int, minutes: float) -> list[Step]:
    """Return the most steps that could start within `minutes`, given each one's warm-up and fault duration."""
    earliest_end = 0.0

    def fits(step: Step) -> bool:
        nonlocal earliest_end
        earliest_start, earliest_end = earliest_end, earliest_end + WARM_UP_S + step.drill.hold_s
        return earliest_start < 60 * minutes

    return list(takewhile(fits, steps(seed)))


async def soak(
    engine: Engine,
    minutes: float,
    seed: int,
    note: Callable[[Record], None],
    clock: Callable[[], float] = time.monotonic,
) -> None:
    """Start drills until `minutes` have passed, then finish with the control run.

    Stop early after a failed check, because later results would only reflect that damage. Also stop after a whole round of skipped drills.
    """
    until = clock() + 60 * minutes
    idle = 0
    for step in steps(seed):
        if clock() >= until or idle == len(POOL):
            break
        record = await engine.run(step.drill, step.repetition, integrity=False)
        note(record)
        skipped = record.outcome is Outcome.SKIPPED
        idle = idle + 1 if skipped else 0
        if not skipped and not record.safe:
            break
    note(await engine.run(CONTROL))


def verdict(records: Sequence[Record]) -> tuple[Outcome, list[str]]:
    """Return the soak test's outcome and summary lines; `records` must end with the control run.

    An exceeded budget is reported but does not fail the test; `drill run` enforces budgets. If no fault was injected or the control run was
    skipped, the outcome is skipped.
    """
    *faults, control = records
    executed = [record for record in faults if record.outcome is not Outcome.SKIPPED]
    unsafe = [record for record in executed if not record.safe]
    skipped = Counter(record.reason for record in faults if record.outcome is Outcome.SKIPPED)
    lines = [
        f"{len(executed)} faults, {sum(r.acknowledged for r in records)} writes acknowledged, "
        f"{sum(r.lost for r in records)} lost, {len(unsafe)} unsafe",
        *(f"UNSAFE {r.drill} {r.repetition}: {r.reason}" for r in unsafe),
        *(f"over budget: {r.drill} {r.repetition}" for r in executed if not r.within_budget),
        *(f"skipped {count} times: {reason}" for reason, count in skipped.most_common()),
        f"healthy at the end: {control.outcome.upper()} {control.reason}".rstrip(),
    ]
    if unsafe or control.outcome is Outcome.FAILED:
        return Outcome.FAILED, lines
    if not executed or control.outcome is Outcome.SKIPPED:
        return Outcome.SKIPPED, lines
    return Outcome.PASSED, lines
