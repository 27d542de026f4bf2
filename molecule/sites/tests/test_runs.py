"""A site switchover and the failback finish every accepted run once."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import pytest
from lab_pair import Pair, until
from lab_runs import HELD_S, WAIT_S, started
from langflow_ha.drills.model import Run
from langflow_ha.drills.runs import count
from langflow_ha.drills.runs.client import Runs, counted_runs
from langflow_ha.drills.session import logged_in
from langflow_ha.drills.sites.state import State

pytestmark = pytest.mark.anyio
SLOTS = """systemctl is-active --quiet langflow &&
eval "$(grep -E '^LANGFLOW_(WORKERS|BACKGROUND_MAX_CONCURRENCY)=' /etc/langflow/langflow.env)" &&
echo $((LANGFLOW_WORKERS * LANGFLOW_BACKGROUND_MAX_CONCURRENCY))"""


async def ready_slots(pair: Pair, side: State) -> int:
    """Wait for the nodes that get background runs, and count their slots."""
    groups = ("langflow_worker", "langflow_runner", "langflow")
    pools = ([node for node in side.site.nodes if group in node.groups] for group in groups)
    nodes = next(filter(None, pools))

    async def slots() -> int:
        return sum([int(await pair.on(node, SLOTS)) for node in nodes])

    return await until(slots, f"LangFlow at {side.name}")


async def submit(runs: Runs, kind: str, seconds: float) -> Run:
    """Send new runs until one is accepted. The refused ones stay in the count."""

    async def accepted() -> list[Run]:
        run = await runs.send(kind, seconds=seconds)
        return [run] if run.accepted else []

    return (await until(accepted, f"an accepted {kind} run", WAIT_S))[0]


async def switch_under_runs(pair: Pair, runs: Runs, old: State, new: State) -> None:
    # Runs that outlast the start of the drain fill every slot, so the later background runs stay queued.
    slots = await ready_slots(pair, old)
    held = [await submit(runs, "webhook", HELD_S)]
    held += [await submit(runs, "background", HELD_S) for _ in range(slots)]
    await started(held)
    queued = await submit(runs, "background", runs.callbacks.seconds)
    runs.every(6, runs.webhook)
    runs.every(12, runs.background)

    async def release() -> None:
        await pair.reaches(old, "draining")
        await asyncio.sleep(15)
        for run in held:
            runs.callbacks.release(run.token)

    await asyncio.gather(pair.run("switchover", new), release())
    await ready_slots(pair, new)
    await submit(runs, "webhook", 0)
    print(f"{old.name} to {new.name}: {await runs.settle(WAIT_S)}")
    checks = count.planned_work_checks(runs.all, held[0].sent, outage=True)
    assert [f"{check.name}: {check.detail}" for check in checks if not check.ok] == []
    assert queued.ran_on[0] in [node.name for node in new.site.nodes]


async def test_a_switchover_and_the_failback_finish_every_accepted_run_once(pair: Pair) -> None:
    """The client stays at the first site's VIP, which forwards while the other site writes."""
    writer, standby = await pair.states()
    both = replace(writer.site, nodes=(*writer.site.nodes, *standby.site.nodes))
    await ready_slots(pair, writer)
    admin = await logged_in(writer.site)
    try:
        async with counted_runs(both, admin) as runs:
            for _ in range(2):
                await switch_under_runs(pair, runs, *await pair.healthy())
    finally:
        await admin.close()
