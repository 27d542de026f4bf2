"""Automatic failover, after playbooks/witness.yml has armed it."""

from __future__ import annotations

import asyncio
import time

import pytest
from lab_pair import Pair, serving, until
from langflow_ha.controller.drill.sites.state import State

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
