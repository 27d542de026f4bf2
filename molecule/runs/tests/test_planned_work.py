"""Planned work loses no run and no answer. The scenario `cluster` has the rolling restart without cookies."""

import asyncio
import json
from functools import partial

import pytest
from lab_runs import HELD_S, all_finish_once, eventually, release, started
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab import service

pytestmark = pytest.mark.anyio


async def test_a_rolling_restart_finishes_the_runs_of_a_client_with_cookies(
    runs, playbook, on, names, code
):
    changed = json.dumps({"langflow_extra_environment": {"ROLLING_RESTART": code}})
    runs.every(4, partial(runs.webhook, cookies=True))
    runs.every(4, partial(runs.background, cookies=True))
    await asyncio.to_thread(playbook, "site.yml", "--tags=langflow", f"--extra-vars={changed}")
    await all_finish_once(runs)
    for name in names:
        on(name, f"grep -qz {code} /proc/$(systemctl show -P MainPID langflow)/environ")


async def test_a_vip_switchover_loses_no_answer(runs, summary, status, playbook):
    runs.every(2, partial(runs.sync, seconds=20))
    runs.every(2, partial(runs.stream, seconds=20))
    await asyncio.to_thread(playbook, "switchover.yml", "--extra-vars=switchover_what=vip")
    await all_finish_once(runs)
    assert status()["summary"]["vip_owners"] != summary["vip_owners"]


async def test_a_database_switchover_fails_no_run(runs, summary, status, playbook):
    """Some runs span the whole switchover, and others start or end in it."""
    await started([await runs.send(kind, seconds=HELD_S) for kind in ("webhook", "background") * 3])
    runs.every(2, partial(runs.webhook, seconds=5))
    runs.every(2, partial(runs.background, seconds=5))
    await asyncio.to_thread(playbook, "switchover.yml", "--extra-vars=switchover_what=primary")
    release(runs)
    await all_finish_once(runs)
    assert status()["summary"]["postgresql_primaries"] != summary["postgresql_primaries"]


async def test_attached_runs_that_end_as_the_primary_stops_are_answered(
    runs, summary, on, playbook
):
    """PostgreSQL refuses logins for a moment before the backend proxies make connections wait."""
    (primary,) = summary["postgresql_primaries"]
    kinds = ("sync", "stream") * 10
    answers = asyncio.gather(*(runs.send(kind, seconds=HELD_S) for kind in kinds))
    await eventually(lambda: sum(bool(run.starts) for run in runs.all) == len(kinds), "all started")
    switchover = asyncio.create_task(
        asyncio.to_thread(playbook, "switchover.yml", "--extra-vars=switchover_what=primary")
    )
    demotion = "timeout 120 journalctl -f -n 0 -u patroni | grep -q 'Demoting self'"
    await asyncio.to_thread(on, primary, demotion)
    for run in runs.all:
        runs.callbacks.release(run.token)
        await asyncio.sleep(0.1)
    await asyncio.gather(switchover, answers)
    await all_finish_once(runs)


async def test_systemctl_restart_waits_for_runs_of_more_than_30_seconds(runs, on, names):
    """LangFlow's own launcher kills its workers 30 s after the signal."""
    await started(
        [
            await runs.send(kind, node=max(names), seconds=HELD_S)
            for kind in ("webhook", "background") * 2
        ]
    )
    (node,) = runs.all[0].ran_on
    await asyncio.to_thread(on, node, "systemctl restart --no-block langflow")
    await asyncio.sleep(40)
    state = await asyncio.to_thread(on, node, "systemctl show -P ActiveState langflow")
    release(runs)
    await all_finish_once(runs)
    assert state.strip() == "deactivating"
    await asyncio.to_thread(on, node, "systemctl start langflow")


async def test_a_shutdown_of_the_host_waits_for_its_runs(lab, runs, summary, on, names):
    node = max(names - {*summary["vip_owners"], *summary["postgresql_primaries"]})
    kinds = ("webhook", "background") * 2
    await started([await runs.send(kind, node=node, seconds=HELD_S) for kind in kinds])
    assert [node] in [run.ran_on for run in runs.all]
    (host,) = service.select(lab, [node], every=False)
    await asyncio.to_thread(on, node, "systemctl poweroff", check=False)
    try:
        await asyncio.sleep(30)
        release(runs)
        await all_finish_once(runs)
    finally:
        await asyncio.to_thread(Engine().run, "wait", host.container)
        service.power_on([host])
