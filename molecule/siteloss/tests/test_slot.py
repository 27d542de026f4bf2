"""The standby site is cut off for longer than the writer keeps its WAL."""

from __future__ import annotations

import re

import pytest
from lab_pair import Pair, until
from langflow_ha.controller.site.inventory import Node
from langflow_ha.node.lib.drills import COLLECTED

pytestmark = pytest.mark.anyio
SMALL = {"max_slot_wal_keep_size": "64MB", "wal_keep_size": "0"}
RELOAD = "select pg_reload_conf()"


async def overflow_the_slot(pair: Pair, primary: Node) -> None:
    needed = await pair.sql(primary, "select substr(pg_walfile_name(pg_current_wal_lsn()), 9)")

    async def removed() -> bool:
        message = "select pg_logical_emit_message(true, 'lab', 'filler')"
        await pair.sql(primary, message, "select pg_switch_wal()", "checkpoint")
        oldest = "select min(substr(name, 9)) from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'"
        return await pair.sql(primary, oldest) > needed

    try:
        await pair.sql(
            primary, *(f"alter system set {k} = '{v}'" for k, v in SMALL.items()), RELOAD
        )
        await until(removed, f"the removal of the WAL segment {needed}")
    finally:
        await pair.sql(primary, *(f"alter system reset {name}" for name in SMALL), RELOAD)


async def test_an_overflowed_slot_is_reported_and_a_rejoin_repairs_it(pair: Pair) -> None:
    """The lab has no Prometheus, so this reads the metrics that the alert uses."""
    writer, standby = await pair.healthy()

    async def gauges() -> tuple[float, float]:
        text = await pair.on(writer.leader, f"cat {COLLECTED}/*.prom")
        found = dict(re.findall(r"^langflow_ha_site_(\w+)\S* (\S+)$", text, re.MULTILINE))
        return float(found["peer_reachable"]), float(found["can_switch"])

    async def reported() -> bool:
        return await gauges() == (1, 0)

    assert await gauges() == (1, 1)
    async with pair.cut(standby.site.nodes, writer.site.nodes):
        await overflow_the_slot(pair, writer.leader)
    await until(reported, "a reachable peer that cannot take over")
    await pair.run("rejoin", standby)
    assert (await pair.healthy())[0].name == writer.name
    assert await gauges() == (1, 1)
