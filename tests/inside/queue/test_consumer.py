import asyncio
import os
import time
from dataclasses import replace
from functools import wraps
from uuid import uuid4

import pytest
from langflow_ha.inside.config.settings import Settings
from langflow_ha.inside.queue import consumer, failures, outages, tasks
from langflow_ha.inside.queue.model import CURRENT, USER_CANCELLED, Run, claimed
from langflow_ha.inside.queue.node import QueueControl, read_control
from langflow_ha.inside.state import WEBHOOK_REQUEST, lost

from tests.support.real_postgresql import query
from tests.support.run_queue import FLOW, Process, add, eventually, read, take_claim


@pytest.fixture(autouse=True)
def quick(monkeypatch):
    for name in ("POLL_SECONDS", "TICK_SECONDS", "QUIET_SECONDS"):
        monkeypatch.setattr(consumer, name, 0.02)
    monkeypatch.setattr(outages, "RETRY_SECONDS", 0)


def in_loop(test):
    return wraps(test)(lambda **fixtures: asyncio.run(test(**fixtures)))


async def executing(url, directory, **changes):
    job, process = add(url), Process(url, directory, **changes)
    await eventually(lambda: process.started)
    return job, process


@in_loop
async def test_a_stop_finishes_its_runs_and_leaves_the_queue(job_database, tmp_path, capsys):
    jobs = [add(job_database) for _ in range(4)]
    first = Process(job_database, tmp_path)
    await eventually(lambda: len(first.started) == 2)
    stopping = asyncio.create_task(first.consumer.stop())
    await asyncio.sleep(0.2)
    assert not stopping.done()
    assert jobs[0] in capsys.readouterr().err
    first.go.set()
    await stopping
    assert [read(job_database, job) for job in jobs] == ["completed"] * 2 + ["queued"] * 2
    second = Process(job_database, tmp_path / "second")
    await eventually(lambda: second.started == jobs[2:])


@in_loop
async def test_a_run_past_the_stop_timeout_is_left_to_be_listed_as_lost(job_database, tmp_path):
    job, process = await executing(job_database, tmp_path, stop_seconds=0.1)
    await process.consumer.stop()
    await eventually(lambda: not process.consumer.runs)
    assert (list(process.cancelled), read(job_database, job)) == ([job], "in_progress")


@in_loop
async def test_a_drained_process_reports_its_runs_and_claims_none(job_database, tmp_path):
    job, process = await executing(job_database, tmp_path)
    (tmp_path / "drained").touch()
    await eventually(lambda: process.report()["draining"])
    waiting = add(job_database)
    assert [run["job"] for run in process.report()["runs"]] == [job]
    process.go.set()
    await eventually(lambda: not process.report()["runs"])
    assert read(job_database, waiting) == "queued"
    (tmp_path / "drained").unlink()
    await eventually(lambda: waiting in process.started)


@in_loop
async def test_heartbeats_go_on_while_a_component_blocks_the_loop(job_database, tmp_path):
    await executing(job_database, tmp_path)
    seen, deadline = set(), time.monotonic() + 30
    while len(seen) < 3 and time.monotonic() < deadline:
        seen.add(query(job_database, "SELECT renewed FROM langflow_ha_run")[0])
    assert len(seen) == 3


@in_loop
async def test_a_run_that_was_declared_lost_is_stopped(job_database, tmp_path):
    job, process = await executing(job_database, tmp_path)
    take_claim(job_database, job, "failed")
    await eventually(lambda: process.cancelled == {job: ()})


@in_loop
async def test_an_attached_run_is_stopped_only_when_declared_lost(job_database, tmp_path):
    job, process = add(job_database, status="in_progress"), Process(job_database, tmp_path)

    async def request():
        with process.consumer.attached(job, ""):
            await process.go.wait()

    task = asyncio.create_task(request())
    await eventually(lambda: process.store._installed)
    await eventually(
        lambda: query(job_database, "SELECT 1 FROM langflow_ha_run WHERE renewed IS NOT NULL")
    )
    await asyncio.sleep(0.2)
    assert not task.done()
    lose = """UPDATE job SET status = 'failed', error = '{"type": "worker_lost"}'"""
    query(job_database, lose)
    await eventually(task.cancelled)


@in_loop
async def test_a_user_stops_a_run_through_another_node(job_database, tmp_path):
    job, process = await executing(job_database, tmp_path)
    query(job_database, "UPDATE job SET status = 'cancelled'")
    await eventually(lambda: not process.consumer.runs)
    assert (process.cancelled, read(job_database, job)) == ({job: (USER_CANCELLED,)}, "cancelled")


@in_loop
async def test_a_database_outage_stops_runs_only_on_a_node_that_is_cut_off(job_database, tmp_path):
    job, process = await executing(job_database, tmp_path)
    query(job_database, "ALTER TABLE langflow_ha_run RENAME renewed TO away")
    await asyncio.sleep(0.4)
    assert not process.cancelled
    (tmp_path / "orders.json").write_text('{"claim": false, "fence": true}')
    await eventually(lambda: job in process.cancelled)


def test_the_control_file_of_a_dead_daemon_is_ignored(tmp_path):
    settings = replace(Settings.read({}), control=tmp_path / "orders.json", drain_markers=())
    settings.control.write_text('{"claim": false, "fence": true}')
    assert read_control(settings) == QueueControl(drained=False, claim=False, fence=True)
    os.utime(settings.control, (0, 0))
    assert read_control(settings) == QueueControl(drained=False, claim=True, fence=False)


@in_loop
async def test_users_take_turns_and_none_waits_for_a_slot_that_another_holds(
    job_database, tmp_path
):
    first, second = str(uuid4()), str(uuid4())
    many = [add(job_database, 90 - n, user=first) for n in range(5)]
    process = Process(job_database, tmp_path)
    await eventually(lambda: process.started == many[:2])
    few = [add(job_database, 9 - n, user=second) for n in range(2)]
    await eventually(lambda: process.started == [*many[:2], few[0]])
    process.go.set()
    await eventually(lambda: len(process.started) == 7)
    assert process.started.index(few[1]) < process.started.index(many[3])


@pytest.mark.parametrize(
    ("run", "disconnect", "calls"),
    [(Run("", ""), True, 2), (Run("", ""), False, 1), (None, True, 1)],
)
@in_loop
async def test_only_a_run_repeats_a_call_after_a_disconnect(run, disconnect, calls):
    cause, made = OSError(), []

    async def call():
        made.append(True)
        cause.connection_invalidated = disconnect and len(made) == 1
        raise KeyError from cause

    CURRENT.set(run)
    with pytest.raises(KeyError):
        await outages.repeated(call)()
    assert len(made) == calls


@in_loop
async def test_an_attached_run_waits_briefly_for_the_database_and_has_no_claim():
    with consumer.Consumer(None, Settings.read({})).attached("job", "flow"):
        assert outages.may_wait(time.monotonic() - 5)
        assert not outages.may_wait(time.monotonic() - 20)
        assert claimed("job") is None
    assert not outages.may_wait(time.monotonic())


@in_loop
async def test_a_job_inside_a_claimed_run_waits_as_long_as_that_run():
    CURRENT.set(outer := Run("outer", "", claim="claim"))
    with consumer.Consumer(None, Settings.read({})).attached("inner", "flow"):
        assert outages.may_wait(time.monotonic() - 200)
        assert claimed("outer") is outer


@pytest.mark.parametrize(
    ("method", "task"), [("lanes", "consumer"), ("renew", "heartbeats"), ("statuses", "statuses")]
)
@in_loop
async def test_a_task_that_fails_is_reported_and_goes_on(
    job_database, tmp_path, capsys, monkeypatch, method, task
):
    monkeypatch.setattr(tasks, "failures", set())
    monkeypatch.setattr(tasks, "RESTART_SECONDS", 0.02)
    job, process = await executing(job_database, tmp_path)
    setattr(process.store, method, None)
    take_claim(job_database, job, "failed")
    await eventually(lambda: (task, "TypeError") in tasks.failures)
    delattr(process.store, method)
    later = add(job_database)
    await eventually(lambda: later in process.started and job in process.cancelled)
    assert capsys.readouterr().err.count(f"the task {task} has failed: Traceback") == 1


class OperationalError(Exception):
    __module__ = "sqlalchemy.exc"


@pytest.mark.parametrize(
    ("error", "owns", "status", "stored"),
    [
        (
            ValueError("a\0b"),
            True,
            "failed",
            {"type": "run_failed", "detail": "ValueError: a\ufffdb"},
        ),
        (ValueError("the owner's secret"), False, "failed", failures.HIDDEN),
        (OperationalError(), True, "in_progress", None),
    ],
    ids=["own flow", "shared flow", "outage"],
)
@in_loop
async def test_an_executors_error_is_the_jobs_reason(
    job_database, tmp_path, monkeypatch, error, owns, status, stored
):
    async def execute(self, run):
        self.started.append(run.job)
        raise error

    monkeypatch.setattr(Process, "execute", execute)
    user = str(uuid4())
    owner = user if owns else str(uuid4())
    query(job_database, "INSERT INTO flow VALUES (%s, '', NULL, %s)", (FLOW, owner))
    job, process = add(job_database, user=user), Process(job_database, tmp_path)
    await eventually(lambda: process.started and not process.consumer.runs)
    assert (read(job_database, job), read(job_database, job, "error")) == (status, stored)


@in_loop
async def test_a_run_that_was_ended_for_others_is_lost_with_its_reason(job_database, tmp_path):
    query(job_database, "INSERT INTO flow VALUES (%s, '')", (FLOW,))
    job, process = await executing(job_database, tmp_path)
    body = "INSERT INTO job_checkpoints VALUES (%s, %s, %s, 'body', now(), now())"
    query(job_database, body, (job, job, WEBHOOK_REQUEST))
    await eventually(lambda: query(job_database, "SELECT renewed FROM langflow_ha_run")[0][0])
    process.consumer.interrupt(job, "it froze")
    await process.store.finish(process.consumer.runs[0], "failed")
    assert [run["reason"] for (run,) in query(job_database, lost.listing())] == ["it froze"]
    assert query(job_database, "SELECT blob FROM job_checkpoints") == [("body",)]
