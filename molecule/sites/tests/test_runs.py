"""A site switchover and the failback finish every accepted run once."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import pytest
from lab_pair import Pair, until
from lab_runs import HELD_S, WAIT_S, final_state, started
from langflow_ha.controller.drill.runs import count
from langflow_ha.controller.drill.runs.client import Runs, witnessed
from langflow_ha.controller.drill.session import logged_in
from langflow_ha.controller.drill.sites.state import State

pytestmark = pytest.mark.anyio
SLOTS = 5
"""langflow_background_concurrency"""


async def switch_under_runs(pair: Pair, runs: Runs, old: State, new: State) -> None:
    # Runs that outlast the start of the drain fill every slot, so the later background runs stay queued.
    slots = SLOTS * sum("langflow" in node.groups for node in old.site.nodes)
    held = [await runs.webhook(seconds=HELD_S)]
    held += [await runs.background(seconds=HELD_S) for _ in range(slots)]
    await started(held)
    queued = await runs.background()
    runs.every(6, runs.webhook)
    runs.every(12, runs.background)

    async def release() -> None:
        await pair.reaches(old, "draining")
        await asyncio.sleep(15)
        for run in held:
            runs.witness.release(run.token)

    await asyncio.gather(pair.run("switchover", new), release())

    async def accepts() -> bool:
        return (await runs.webhook(seconds=0)).accepted

    await until(accepts, f"{new.name} accepts runs", WAIT_S)
    print(f"{old.name} to {new.name}: {await runs.settle(WAIT_S)}")
    checks = count.planned_work_checks(runs.all, held[0].sent, outage=True)
    assert [f"{check.name}: {check.detail}" for check in checks if not check.ok] == []
    assert queued.ran_on[0] in [node.name for node in new.site.nodes]
    for run in runs.all:
        assert not run.job or await final_state(runs, run) == "completed", run


async def test_a_switchover_and_the_failback_finish_every_accepted_run_once(pair: Pair) -> None:
    """The client stays at the first site's VIP, which forwards while the other site writes."""
    writer, standby = await pair.states()
    both = replace(writer.site, nodes=(*writer.site.nodes, *standby.site.nodes))
    admin = await logged_in(writer.site)
    try:
        async with witnessed(both, admin) as runs:
            for _ in range(2):
                await switch_under_runs(pair, runs, *await pair.healthy())
    finally:
        await admin.close()
