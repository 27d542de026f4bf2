"""The writing site restarts as a whole, and nobody has taken over meanwhile."""

from __future__ import annotations

import asyncio

import pytest
from lab_pair import Pair, until
from langflow_ha.drills.sites.state import State, database_nodes

pytestmark = pytest.mark.anyio
WATCH_S = 15


async def restart_and_see_it_wait(pair: Pair, writer: State) -> None:
    nodes = database_nodes(writer.site)

    async def has_quorum() -> bool:
        report = "langflow-ha-site report"
        return all(['"record": {' in await pair.on(node, report) for node in nodes])

    await pair.power(writer, on=False)
    await pair.power(writer, on=True)
    await until(has_quorum, f"etcd at {writer.name}")
    await asyncio.sleep(WATCH_S)
    for node in nodes:
        assert await pair.on(node, "systemctl is-active patroni || true") == "activating"


async def test_it_writes_again_once_the_other_site_or_an_operator_confirms_it(pair: Pair) -> None:
    writer, standby = await pair.states()

    async def has_primary() -> bool:
        return (await pair.state_of(writer)).leader is not None

    async with pair.cut(standby.site.nodes, writer.site.nodes):
        await restart_and_see_it_wait(pair, writer)
    await until(has_primary, f"a primary at {writer.name}")

    async with pair.cut(standby.site.nodes, writer.site.nodes):
        await restart_and_see_it_wait(pair, writer)
        await pair.run("failover", writer, standby.name)
        assert await has_primary()
    assert (await pair.healthy())[0].name == writer.name
