"""Automatic failover, after playbooks/witness.yml has armed it."""

from __future__ import annotations

import asyncio
import subprocess
import time

import pytest
from lab_commands import inventory_of
from lab_pair import Pair, serving, until
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.sites.state import State, database_nodes

pytestmark = pytest.mark.anyio
WATCH_S = 180
"""Three times the standby site's delay before it promotes itself."""


async def armed(pair: Pair) -> list[State]:
    async def both() -> bool:
        return all(side.automatic for side in await pair.states())

    await until(both, "automatic failover; run playbooks/witness.yml", 120)
    return await pair.states()


@pytest.mark.parametrize("link", ["between the sites", "to the witness"])
async def test_one_cut_link_causes_no_promotion_and_no_failed_write(pair: Pair, link: str) -> None:
    writer, standby = await armed(pair)
    ends = {
        "between the sites": (standby.site.nodes, writer.site.nodes),
        "to the witness": ([*writer.site.nodes, *standby.site.nodes], [writer.site.witness]),
    }
    async with pair.writes() as load:
        began = time.time()
        async with pair.cut(*ends[link]):
            await asyncio.sleep(WATCH_S)
            assert (await pair.state_of(standby)).mode == "following"
    assert [r for r in load.requests if r.start > began and not r.ok][:5] == []
    assert (await pair.healthy())[0].name == writer.name


async def test_an_isolated_writer_stops_before_the_other_site_promotes_itself(pair: Pair) -> None:
    writer, standby = await armed(pair)
    others = [*standby.site.nodes, writer.site.witness]
    async with pair.writes(lossless=False) as load:
        async with pair.cut(writer.site.nodes, others):
            await pair.reaches(standby, "writing")
            await serving(load)
        await pair.reaches(writer, "stopped")
    await pair.run("rejoin", writer)
    assert (await pair.healthy())[0].name == standby.name


async def test_the_writer_and_the_witness_suffice_to_disarm(pair: Pair) -> None:
    writer, standby = await armed(pair)
    since = "select pg_postmaster_start_time(), pg_is_in_recovery()"
    before = await pair.sql(writer.leader, since)

    async def warns() -> bool:
        status = [tool("langflow-ha"), "status", *inventory_of(writer.site)]
        done = await asyncio.to_thread(subprocess.run, status, capture_output=True, check=False)
        return b"the witness is a single point of failure" in done.stdout

    await pair.power(standby, on=False)
    await until(warns, "a status that names the witness", 90)
    await pair.run("disarm", writer)
    async with pair.cut(writer.site.nodes, [writer.site.witness]):
        warned, _ = await asyncio.gather(warns(), asyncio.sleep(40))
        assert not warned
        assert await pair.sql(writer.leader, since) == before
    await pair.repair()

    async def guarded() -> bool:
        nodes = [node for node in standby.site.nodes if node.groups & {"postgresql", "langflow"}]
        return all([await pair.on(node, "cat /run/langflow-ha-site/status.json") for node in nodes])

    await until(guarded, "all guards of the standby site", 120)
    await pair.run("arm", writer)


async def test_a_standby_site_with_old_files_does_not_take_over(pair: Pair) -> None:
    writer, standby = await armed(pair)

    async def timers(verb: str) -> None:
        for node in database_nodes(standby.site):
            await pair.on(node, f"systemctl {verb} langflow-ha-site-files.timer")

    async def lags() -> bool:
        return "file lag" in (await pair.state_of(standby)).because

    try:
        await timers("stop")
        await until(lags, "a file lag above its limit")
        await asyncio.sleep(10)
        async with pair.cut(writer.site.nodes, [*standby.site.nodes, writer.site.witness]):
            await asyncio.sleep(90)
            assert (await pair.state_of(standby)).mode == "following"
    finally:
        await timers("start")
