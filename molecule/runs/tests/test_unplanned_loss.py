"""Queued runs outlive a node. Executing runs are listed, and start again only on command or if their flow allows it."""

import asyncio
import json
import time
from collections import Counter

import pytest
from lab_fixtures import until
from lab_runs import HELD_S, eventually, final_state, listed, release, runs_command, started
from langflow_ha.dev.lab import service

pytestmark = pytest.mark.anyio


async def test_only_a_repeatable_flow_starts_again_by_itself(site, runs, playbook, on, names):
    repeatable = json.dumps({"background_runs_repeatable_flows": [runs.flow_ids["chat"]]})
    await asyncio.to_thread(playbook, "site.yml", "--tags=health", f"--extra-vars={repeatable}")
    node = max(names)
    for kind in ("background", "webhook") * 3:
        await started([await runs.send(kind, node=node, seconds=HELD_S)])
    repeated = [run for run in runs.all if run.ran_on == [node] and run.kind == "background"]
    lost = [run for run in runs.all if run.ran_on == [node] and run.kind == "webhook"]
    assert repeated, f"no background run executes on {node}"
    assert lost, f"no webhook executes on {node}"

    await asyncio.to_thread(on, node, "systemctl kill --signal=KILL langflow")
    release(runs)

    await eventually(lambda: all(run.ends for run in repeated), "the repeated runs have ended")
    assert {await final_state(runs, run) for run in repeated} == {"completed"}
    assert [row["kind"] for row in await listed(site, runs, len(lost))] == ["webhook"] * len(lost)
    assert {(len(run.starts), len(run.ends)) for run in repeated} == {(2, 1)}
    assert {(len(run.starts), len(run.ends)) for run in lost} == {(1, 0)}


async def test_after_a_power_loss_queued_runs_finish_and_executing_runs_can_be_retried(
    lab, site, runs, summary, status, names, setting
):
    slots = len(names) * setting("LANGFLOW_BACKGROUND_MAX_CONCURRENCY")
    assert slots < 30, "no run would be queued; lower langflow_background_concurrency"
    node = max(names - set(summary["postgresql_primaries"]))
    background = [await runs.background(node=node, seconds=HELD_S) for _ in range(30)]
    await started([await runs.webhook(node=name, seconds=HELD_S) for name in sorted(names) * 10])
    assert [run.note for run in background if not run.accepted] == []
    await eventually(lambda: sum(len(r.starts) for r in background) == slots, "all slots are taken")
    queued = [run for run in background if not run.starts]
    lost = [run for run in runs.all if run.ran_on == [node]]
    others = [run for run in runs.all if run not in lost]
    assert {run.kind for run in lost} == {"background", "webhook"}

    victim, fault_at = service.select(lab, [node], every=False), time.time()
    await asyncio.to_thread(service.power_off, victim)
    try:
        release(runs)
        await eventually(lambda: all(run.ends for run in others), "the other runs have ended")
        last = max(run.starts[0] for run in queued) - fault_at
        print(f"{len(queued)} queued runs finished; the last started after {last:.1f} s")

        rows = await listed(site, runs, len(lost))
        kinds, jobs = Counter(row["kind"] for row in rows), {row["job"] for row in rows}
        print(f"listed as lost: {dict(kinds)}")
        assert kinds == Counter(run.kind for run in lost)
        assert {await final_state(runs, run) for run in lost if run.job} == {"failed"}
        assert {(len(run.starts), len(run.ends)) for run in lost} == {(1, 0)}

        retried = await asyncio.to_thread(runs_command, site, "retry", *jobs)
        assert set(retried["done"]) == jobs
        await eventually(lambda: all(run.ends for run in lost), "the retried runs have ended")
        assert {await final_state(runs, run) for run in background} == {"completed"}
    finally:
        await asyncio.to_thread(service.power_on, victim)

    def is_back():
        return node in status()["summary"]["langflow_ready"]

    await asyncio.to_thread(until, is_back, f"{node} is back", 900)
    assert await listed(site, runs, 0) == []
    assert {(len(run.starts), len(run.ends)) for run in lost} == {(2, 1)}
    assert {(len(run.starts), len(run.ends)) for run in others} == {(1, 1)}
