"""Operations lose no run on a site with pools, PgBouncer and a tenant. This file turns them on, so it runs last.

The first LangFlow node is the editor and serves the tenant. The second is a runner and the tenant's standby.
"""

import asyncio
import json
import os
import shutil
import sys
from pathlib import Path

import pytest
from lab_commands import run as command
from lab_fixtures import until
from lab_load import keep_busy
from lab_runs import (
    HELD_S,
    all_finish_once,
    eventually,
    listed,
    release,
    runs_command,
    started,
)
from lab_tenants import CALLBACK_PORT, api_of
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.runs import user
from langflow_ha.drills.runs.client import counted_runs

pytestmark = pytest.mark.anyio

SCENARIOS = Path(__file__).parents[2]
KEY_SCRIPT = os.getenv("LANGFLOW_KEY_SCRIPT", str(SCENARIOS / "runs/files/migrate_secret_key.py"))
"""LangFlow's packages lack its migration script, so the default is a stub."""
DETACHED = ("webhook", "background")


@pytest.fixture(scope="module", autouse=True)
def deployed(lab, site, playbook):
    settings = site.inventory / "group_vars/all/tenants.yml"
    if settings.exists():
        return
    acme = {"name": "acme", "number": 1, "host": "acme.lab.test", "nodes": ["n1", "n2"]}
    acme |= {"sandbox_allow": [f"{lab.gateway}:{CALLBACK_PORT}"]}
    settings.write_text(json.dumps({"pgbouncer_enabled": True, "tenants": [acme]}))
    shutil.copy(SCENARIOS / "pools/vars/groups.yml", site.inventory / "pools.yml")
    command(site, tool("langflow-ha"), "secrets", "init")
    playbook("site.yml")


@pytest.fixture
async def tenant(site, status):
    """The senders of an ordinary user of the tenant."""
    until(lambda: len(status()["summary"]["tenants"][0]["ready"]) == 2, "acme is ready", 900)
    async with api_of(site, "acme") as admin, counted_runs(site, admin, port=CALLBACK_PORT) as runs:
        yield runs
        print(f"\n  tenant: {runs.tally()}")


@pytest.fixture
def play(playbook):
    return lambda name, *more, **variables: asyncio.to_thread(
        playbook, name, *more, f"--extra-vars={json.dumps(variables)}"
    )


async def test_a_tenant_serves_a_hundred_at_once(tenant):
    for kind in (*DETACHED, "sync"):
        await asyncio.gather(*(tenant.send(kind, seconds=1) for _ in range(100)))
        await all_finish_once(tenant)


async def test_maintenance_waits_for_runs(runs, tenant, play, names):
    node = sorted(names)[1]
    await keep_busy(runs, tenant)
    held = [await tenant.send(kind, node=node, seconds=90) for kind in DETACHED * 2]
    await started(held)
    try:
        await play("maintenance.yml", maintenance_node=node, maintenance_state="on")
        for senders in (runs, tenant):
            assert {bool(run.ends) for run in senders.all if run.ran_on == [node]} == {True}
    finally:
        await play("maintenance.yml", maintenance_node=node, maintenance_state="off")
    await asyncio.gather(all_finish_once(runs), all_finish_once(tenant))


async def test_an_update_with_a_reboot_waits_for_runs(lab, runs, tenant, play, on, names):
    node = sorted(names)[1]
    script = SCENARIOS / "daytwo/lib/bootable.py"
    assert (
        await (await asyncio.create_subprocess_exec(sys.executable, script, lab.name)).wait() == 0
    )
    boot = "systemctl show -P UserspaceTimestamp"
    before = on(node, boot)
    await keep_busy(runs, tenant)
    await play(
        "update_packages.yml",
        f"--limit={node}",
        update_packages_yes="{{ site_name }}",
        update_packages_only=["haproxy"],
        update_packages_reboot="always",
    )
    await asyncio.gather(all_finish_once(runs), all_finish_once(tenant))
    assert on(node, boot) != before


async def test_the_restart_for_memory_waits_for_runs(runs, on, names):
    node = max(names)
    path, invocation = "/etc/langflow-ha/agent.json", "systemctl show -P InvocationID langflow"
    lower = (
        f"import json; c = json.load(open('{path}'));"
        f"c['recycling'].update(memory_bytes=1, after=5, tries=1); json.dump(c, open('{path}', 'w'))"
    )
    restart = "systemctl restart langflow-ha-agent"
    before = on(node, invocation)
    await keep_busy(runs)
    await started([await runs.send(kind, node=node, seconds=90) for kind in DETACHED * 2])
    assert [node] in [run.ran_on for run in runs.all if not run.ends]
    on(node, f'cp -p {path} /run/agent.json && python3 -c "{lower}" && {restart}')
    try:
        await asyncio.to_thread(until, lambda: on(node, invocation) != before, "a restart", 400)
    finally:
        await asyncio.to_thread(on, node, f"mv /run/agent.json {path} && {restart}")
    await all_finish_once(runs)


async def test_a_tenants_lost_runs_are_listed_and_retried(site, tenant, on, names):
    node = min(names)
    await started([await tenant.send(kind, seconds=HELD_S) for kind in DETACHED * 2])
    lost = [run for run in tenant.all if run.ran_on == [node]]
    assert lost
    await asyncio.to_thread(on, node, "systemctl kill --signal=KILL langflow@acme")
    rows = await listed(site, tenant, len(lost), "--tenant=acme")
    release(tenant)
    await asyncio.to_thread(runs_command, site, "retry", "--tenant=acme", *(r["job"] for r in rows))
    await eventually(lambda: all(run.ends for run in tenant.all), "all runs have ended")
    assert {(len(run.starts), len(run.ends)) for run in lost} == {(2, 1)}


async def test_a_restore_repeats_no_run(site, runs, tenant, summary, on, play, code):
    (primary,) = summary["postgresql_primaries"]
    for senders in (runs, tenant):
        # Each has ten slots, so two runs are queued.
        await asyncio.gather(*(senders.background(seconds=HELD_S) for _ in range(12)))
    await asyncio.to_thread(on, primary, f"langflow-ha-backup point {code}")
    for senders in (runs, tenant):
        release(senders)
        await all_finish_once(senders)
    await play(
        "restore.yml",
        restore_what="database",
        restore_type="name",
        restore_target=code,
        restore_confirm="{{ site_name }}",
    )
    assert len(await listed(site, runs, 12)) == 12
    assert len(await listed(site, tenant, 12, "--tenant=acme")) == 12
    assert {len(run.starts) for run in runs.all + tenant.all} == {1}


async def test_queued_runs_outlive_a_rotation_of_the_secret_key(site, runs, play, on, names):
    """LangFlow encrypts a queued run's variables. Nodes that are drained by hand keep that run in the queue."""
    await asyncio.to_thread(
        command, site, tool("langflow-ha"), "secrets", "rotate", "langflow-secret-key"
    )
    await started([await runs.send(kind, seconds=90) for kind in DETACHED * 2])
    for name in names:
        on(name, "touch /etc/langflow/drained")
    try:
        await asyncio.sleep(3)
        queued = runs.new("background", seconds=1)
        path, body = runs.request(queued)
        await user.call(runs.api, "POST", path, json=body | {"globals": {"COLOUR": "blue"}})
        await runs.webhook(seconds=1)
        await play(
            "rotate_langflow_key.yml",
            langflow_key_script=KEY_SCRIPT,
            rotate_secrets_accept=["pause"],
        )
        assert not queued.starts
    finally:
        for name in names:
            on(name, "rm -f /etc/langflow/drained")
    await eventually(lambda: all(run.ends for run in runs.all), "all runs have ended")
    assert {len(run.starts) for run in runs.all} == {1}
