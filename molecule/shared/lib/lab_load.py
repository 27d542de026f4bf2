"""Steady loads of ordinary users' runs of 30 s."""

from __future__ import annotations

import asyncio
import time
from collections import Counter
from collections.abc import AsyncIterator, Sequence
from contextlib import AsyncExitStack, asynccontextmanager

from lab_runs import WAIT_S
from lab_tenants import CALLBACK_PORT, api_of
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import capacity
from langflow_ha.drills.runs import count
from langflow_ha.drills.runs.client import Runs, counted_runs
from langflow_ha.drills.session import logged_in

INTERVAL_S = 12
SHORTEST_INTERVAL_S = 8
"""While a node is away, one process with five slots takes the background runs of 30 s."""


async def runs_per_second(senders: Sequence[Runs]) -> float:
    """Measure the lab's capacity with runs that do not wait."""
    clients = [*senders] * (capacity.CLIENTS // len(senders))
    began = time.monotonic()
    done = await asyncio.gather(*(runs.sync(seconds=0) for runs in clients))
    # The measurement saturates the lab, which may shed some of its runs. They are not part of the test's load.
    for runs, run in zip(clients, done, strict=True):
        if not run.accepted:
            runs.all.remove(run)
    return sum(bool(run.answered) for run in done) / (time.monotonic() - began)


async def keep_busy(*senders: Runs) -> None:
    """Send webhooks, background runs and half as many streams, at up to a third of the capacity."""
    # The first round warms the processes up.
    most = max([await runs_per_second(senders) for _ in range(2)])
    in_a_round = 2.5 * len(senders)
    interval = max(SHORTEST_INTERVAL_S, in_a_round / (capacity.FRACTION * most))
    print(f"sending {in_a_round / interval:.2f} runs/s; the capacity is {most:.2f}")
    for runs in senders:
        runs.every(interval, runs.webhook)
        runs.every(interval, runs.background)
        runs.every(2 * interval, runs.stream)


@asynccontextmanager
async def steady_runs(site: Site, tenants: Sequence[str]) -> AsyncIterator[list[Runs]]:
    """Send webhooks and background runs to the default instance, and to the first tenant if there is one."""
    async with AsyncExitStack() as stack:
        admin = await logged_in(site)
        stack.push_async_callback(admin.close)
        senders = {"default": await stack.enter_async_context(counted_runs(site, admin))}
        for name in tenants[:1]:
            api = await stack.enter_async_context(api_of(site, name))
            senders[name] = await stack.enter_async_context(
                counted_runs(site, api, port=CALLBACK_PORT)
            )
        for runs in senders.values():
            runs.every(INTERVAL_S, runs.webhook)
            runs.every(INTERVAL_S, runs.background)
        try:
            yield list(senders.values())
        finally:
            for name, runs in senders.items():
                print(f"{name}: {runs.tally()}; {dict(Counter(run.status for run in runs.all))}")


async def none_lost(senders: Sequence[Runs]) -> None:
    """End the load. Check that every accepted run completed once, and that new runs are answered."""
    await asyncio.gather(*(runs.settle(WAIT_S) for runs in senders))
    for runs in senders:
        checks = count.planned_work_checks(runs.all, runs.all[0].sent, outage=True)
        failed = [check for check in checks if not check.ok]
        assert not failed, failed
        last = await runs.sync(seconds=1)
        assert last.answered, last.note
