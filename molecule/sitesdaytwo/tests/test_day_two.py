"""Each operation runs at the writing site and then at the standby site, which must be able to take over afterwards."""

from __future__ import annotations

import asyncio
import time
from pathlib import Path

import commit_flow
import pytest
from lab_commands import run
from lab_pair import REWOUND, Pair, playbook, until
from langflow_ha.controller.bundle.langflow import VERSION
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.sites import command
from langflow_ha.drills.sites.clients import public_api
from langflow_ha.drills.sites.state import State, database_nodes

pytestmark = pytest.mark.anyio


async def kit(side: State, *words: str) -> str:
    return await asyncio.to_thread(run, side.site, tool("langflow-ha"), *words)


async def replication_reconnects(pair: Pair) -> None:
    """An open connection would hide a wrong password or certificate."""
    writer, _ = await pair.states()
    ended = "select count(pg_terminate_backend(pid, 10000)) from pg_stat_replication"
    assert await pair.sql(writer.leader, ended) == "2"
    await pair.sql(writer.leader, "select pg_logical_emit_message(true, 'lab', 'reconnect')")
    await pair.healthy()


async def flow_names(pair: Pair, side: State) -> list[str]:
    """Read the site's own copy of the database."""
    leader = (await pair.state_of(side)).leader
    return (await pair.sql(leader, r"\connect langflow", "select name from flow")).splitlines()


async def test_after_an_upgrade_the_standby_site_takes_over_only_with_the_same_release(
    pair: Pair,
) -> None:
    writer, standby = await pair.states()
    await command.run(["bundle", "build", "--only", "langflow"], print)
    for site in pair.sites:
        (site.inventory / "group_vars/all/version.yml").unlink()
    assert "Run next" in await playbook(writer, "upgrade.yml", f"upgrade_yes={writer.name}")
    assert "LangFlow's releases differ" in (await pair.state_of(standby)).because
    with pytest.raises(command.CommandError, match="exit code 1"):
        await pair.run("switchover", standby)

    await playbook(standby, "site.yml")
    await pair.healthy()
    async with public_api([standby.site]) as forwarded:
        assert (await forwarded.http.get("/api/v1/version")).json()["version"] == VERSION


async def test_both_sites_renew_their_certificates_without_a_failed_write(pair: Pair) -> None:
    async def serials() -> set[str]:
        read = "openssl x509 -noout -serial -in /etc/langflow-ha/tls/node.crt"
        return {await pair.on(node, read) for site in pair.sites for node in site.nodes}

    before, (writer, standby) = await serials(), await pair.states()
    async with pair.writes() as load:
        for side in (writer, standby):
            await playbook(side, "renew_certificates.yml", "tls_renew_before_days=400")
    assert [request for request in load.requests if not request.ok][:5] == []
    assert not before & await serials()
    await replication_reconnects(pair)


async def test_three_runs_rotate_the_secrets_without_a_failed_write(pair: Pair) -> None:
    writer, standby = await pair.states()
    await kit(writer, "secrets", "rotate", "--all")
    async with Pair.of(pair.lab).writes() as load:
        assert "Run next" in await playbook(writer, "rotate_secrets.yml")
        assert "Run next" in await playbook(standby, "rotate_secrets.yml")
        assert "Run next" not in await playbook(writer, "rotate_secrets.yml")
    assert [request for request in load.requests if not request.ok][:5] == []
    credentials = Pair.of(pair.lab).sites[0].credentials
    assert "former" not in credentials
    assert credentials != writer.site.credentials
    await replication_reconnects(pair)


async def test_a_restore_reaches_the_standby_site_by_a_rejoin(pair: Pair, code: str) -> None:
    writer, standby = await pair.states()
    async with public_api([writer.site]) as api:
        (await api.post_flow(f"before-{code}")).raise_for_status()
        await pair.on(writer.leader, f"langflow-ha-backup point {code}")
        (await api.post_flow(f"after-{code}")).raise_for_status()
    await pair.healthy()
    assert f"after-{code}" in await flow_names(pair, standby)

    began = time.time()
    to_point = f"restore_what=database restore_type=name restore_target={code}"
    await playbook(writer, "restore.yml", to_point, f"restore_confirm={writer.name}")
    assert (await pair.state_of(standby)).mode == "stopped"
    assert REWOUND not in await pair.patroni_log(began)
    await playbook(standby, "site_rejoin.yml", f"site_confirm={standby.name}")
    dumps = "find /var/lib/langflow-ha-kept -name langflow.dump"
    kept = f"{dumps} | xargs -rn1 pg_restore -a -t flow -f - | grep -o after-{code} || true"
    assert any([await pair.on(node, kept) for node in database_nodes(standby.site)])
    await pair.healthy()
    for side in (writer, standby):
        assert [name for name in await flow_names(pair, side) if code in name] == [f"before-{code}"]


async def test_after_a_switchover_the_new_writer_has_the_pushed_flows_and_makes_backups(
    pair: Pair, tmp_path: Path
) -> None:
    writer, standby = await pair.states()
    repository = f"flows_repository={tmp_path}"
    commit_flow.commit(tmp_path)
    await playbook(writer, "flows.yml", repository, "flows_verb=push")
    await pair.healthy()
    await playbook(standby, "site_switchover.yml", f"site_confirm={standby.name}")
    assert (await pair.healthy())[0].name == standby.name
    assert "Day two" in await flow_names(pair, standby)
    await playbook(standby, "flows.yml", repository, "flows_verb=drift")

    async def backed_up() -> bool:
        try:
            return "every backup is recent" in await kit(standby, "backup", "list")
        except AssertionError:
            return False

    await until(backed_up, f"a backup of every kind at {standby.name}", 600)
    await playbook(standby, "verify_backup.yml")
