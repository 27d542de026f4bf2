"""A standby site that stops streaming or replaying is reported, and keeps its database."""

from __future__ import annotations

import pytest
from lab_pair import TABLE, Pair, until
from langflow_ha.drills.sites.command import CommandError
from langflow_ha.drills.sites.state import State, database_nodes

pytestmark = pytest.mark.anyio


async def lags(pair: Pair, standby: State) -> None:
    async def reported() -> bool:
        return "database lag" in (await pair.state_of(standby)).because

    await until(reported, "a verdict that names the database lag", 120)


async def test_a_rejoin_discards_nothing_while_replication_is_blocked(pair: Pair) -> None:
    writer, standby = await pair.states()
    nodes, since = database_nodes(standby.site), "select pg_postmaster_start_time()"
    before = [await pair.sql(node, since) for node in nodes]
    sources = ", ".join(pair.lab.node(node.name).address for node in database_nodes(writer.site))
    chain = f"type filter hook output priority -200; ip daddr {{ {sources} }} tcp dport 5432 drop;"
    try:
        for node in nodes:
            await pair.on(node, "langflow-ha-site check-source")
            await pair.on(
                node, f"echo 'table {TABLE} {{\nchain output {{\n{chain}\n}}\n}}' | nft -f -"
            )
        await pair.sql(writer.leader, "select pg_logical_emit_message(true, 'lab', 'blocked')")
        await lags(pair, standby)
        with pytest.raises(CommandError, match="keeps its database"):
            await pair.run("rejoin", standby)
    finally:
        for node in nodes:
            await pair.on(node, f"nft delete table {TABLE} || true")
    assert [await pair.sql(node, since) for node in nodes] == before


async def test_a_higher_limit_at_the_writer_blocks_the_switchover(pair: Pair) -> None:
    """site.yml refuses this order, so the test uses patronictl."""
    writer, standby = await pair.states()
    before = int(await pair.sql(writer.leader, "show max_connections"))

    async def set_limit(side: State, value: int, *roles: str) -> None:
        edit = f"patronictl edit-config {side.name} --force --quiet -p max_connections={value}"
        await pair.on(side.leader, f"{edit} && sleep 5")
        for role in roles:
            await pair.on(side.leader, f"patronictl restart {side.name} --force --role {role}")

    try:
        await set_limit(writer, before + 100, "replica", "primary")
        # The primary's restart alone can cause a lag.
        paused = "select 1 where pg_is_wal_replay_paused()"
        await until(lambda: pair.sql(standby.leader, paused), "a paused replay", 120)
        await lags(pair, standby)
        with pytest.raises(CommandError, match="database lag"):
            await pair.run("switchover", standby)
    finally:
        await set_limit(standby, before + 100, "any")
        await set_limit(writer, before, "primary")
        # Patroni keeps a standby's higher value until it has replayed the lower one.
        await pair.healthy()
        await set_limit(writer, before, "replica")
        await set_limit(standby, before, "any")
    await pair.healthy()
    limits = {await pair.sql(node, "show max_connections") for node in database_nodes(*pair.sites)}
    assert limits == {str(before)}
