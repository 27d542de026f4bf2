"""Size the client load by the cluster's measured capacity, because hosts differ twofold in speed."""

from __future__ import annotations

import asyncio
import contextlib
import heapq
import itertools
import math
import time
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from functools import partial

import httpx
import typer

from langflow_ha.drills.api.http import ApiError
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.model import Answer
from langflow_ha.drills.runs import pace
from langflow_ha.drills.runs.client import CountedRuns, Runs, RunsError

AUTO = 0.0
"""The value of `--load auto`."""
MIN_LOAD, MAX_LOAD = 0.1, 10.0
FRACTION = 1 / 3
"""Two of three nodes can carry this fraction of the capacity while the third boots."""
CLIENTS = 8
"""Enough to keep three nodes busy, and too few for admission control to shed any."""
WARM_UP_ROUNDS = 3
MEASURE_S = 8.0
RUN_S, POLL_S = 30.0, 0.05
"""How long, and how often, a client looks for the end of a detached run."""


@dataclass(frozen=True, slots=True)
class Size:
    """A load and the cluster's capacity, both as multiples of the default load."""

    load: float = 1.0
    capacity: float | None = None
    """None if it was not measured."""

    def __str__(self) -> str:
        text = f"{self.load:g} times the default load"
        if not self.capacity:
            return text
        return f"{text}, {self.load / self.capacity:.0%} of the measured capacity"


def parse(value: str | float) -> float:
    """Parse the value of `--load`."""
    if value == "auto":
        return AUTO
    with contextlib.suppress(ValueError):
        if MIN_LOAD <= float(value) <= MAX_LOAD:
            return float(value)
    raise typer.BadParameter(f"{value!r}: give auto, or a number from {MIN_LOAD:g} to {MAX_LOAD:g}")


def decide(capacity: float) -> Size:
    """Return a third of the capacity, but at most the default load, for which the drills' budgets are set."""
    return Size(round(min(1.0, max(MIN_LOAD, FRACTION * capacity)), 2), round(capacity, 2))


async def size(
    wanted: float,
    probe: Load,
    classes: Collection[str],
    say: Callable[[str], None],
    counted_runs: CountedRuns | None = None,
) -> Size:
    """Return the wanted load, or for `AUTO` measure with `probe`, which cannot be used afterwards.

    Give `counted_runs` if the load will include long runs, so that the capacity includes their cost.
    """
    if wanted != AUTO:
        return Size(wanted)
    async with contextlib.AsyncExitStack() as stack:
        # Without a callback server the load has no long runs either, which the drill reports.
        with contextlib.suppress(RunsError):
            if counted_runs:
                runs = await stack.enter_async_context(counted_runs())
                for kind, seconds in pace.intervals(1).items():
                    probe.classes[f"long {kind}"] = seconds, partial(_run_to_end, runs, kind)
                    classes = (*classes, f"long {kind}")
        found = decide(await measure(probe, classes))
    say(f"the clients send {found}")
    return found


async def _run_to_end(runs: Runs, kind: str) -> Answer:
    """Execute a long run without its pause. A run that is only queued is not capacity."""
    run = await runs.send(kind, seconds=0)
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(RUN_S):
            while run.answered and not run.ends:
                await asyncio.sleep(POLL_S)
    return Answer(run.answered and bool(run.ends), run.status)


async def measure(probe: Load, classes: Collection[str]) -> float:
    """Return how many times the default load the cluster serves to closed-loop clients."""
    intervals = {cls: probe.classes[cls][0] for cls in classes}
    # A process is slow in its first request of each kind.
    await asyncio.gather(*(probe.send(cls) for cls in classes for _ in range(WARM_UP_ROUNDS)))
    probe.requests.clear()
    order, started = mix(intervals), time.monotonic()

    async def client() -> None:
        while time.monotonic() < started + MEASURE_S:
            await probe.send(next(order))

    await asyncio.gather(*(client() for _ in range(CLIENTS)))
    seconds = time.monotonic() - started
    with contextlib.suppress(httpx.HTTPError, ApiError):
        await probe.clean(probe.acknowledged)
    # Each class has the same weight, so that cheap pages cannot hide failing runs.
    served = math.fsum(intervals[request.cls] for request in probe.requests if request.ok)
    return served / len(intervals) / seconds


def mix(intervals: Mapping[str, float]) -> Iterator[str]:
    """Yield the classes without end, in the proportions of their schedules."""
    schedules = (
        zip(itertools.count(interval / 2, interval), itertools.repeat(cls))
        for cls, interval in intervals.items()
    )
    return (cls for _, cls in heapq.merge(*schedules))
