"""The daemon's statements and its trigger, on a real PostgreSQL."""

import json
import random
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import psycopg2
import pytest
from langflow_ha.inside.state import flows, lost
from langflow_ha.node.background_runs.database import Database
from langflow_ha.node.background_runs.model import Action, Jobs, Orphan

from tests.support.background_runs import make
from tests.support.job_table import PROCESS, Table
from tests.support.real_postgresql import query


@pytest.fixture
def table(job_database):
    return Table(job_database)


def test_a_lost_run_fails_once_with_an_event_and_a_history(table):
    job = table.claimed()
    table.sql("INSERT INTO job_events VALUES (%s, %s, 4, 'token', NULL, now())", job, job)
    seen = table.poll().runs
    assert [table.settle(runs=seen), table.settle(runs=seen)] == [["lost"], []]
    row = table.row(job)
    assert (row["status"], row["error"]) == ("failed", {"type": "worker_lost"})
    entry = {"event": "lost", "at": row["finished_timestamp"], "node": "n2", "why": "it's gone"}
    assert row["job_metadata"] == {
        "langflow_ha": {"kind": "webhook", "pool": "worker", "history": [entry]}
    }
    assert table.sql("SELECT seq FROM job_events WHERE event_type = 'run_failed'") == [(5,)]


@pytest.mark.parametrize(
    "change",
    [
        "status = 'completed'",
        """job_metadata = job_metadata || '{"heartbeat_at": "later"}'""",
        """job_metadata = job_metadata || '{"langflow_ha": {"claim": "other"}}'""",
    ],
)
def test_a_row_that_changed_after_the_poll_is_left_alone(table, change):
    job = table.claimed()
    seen = table.poll().runs
    table.sql(f"UPDATE job SET {change}")
    before = table.row(job)
    assert table.settle(runs=seen) == [] and table.row(job) == before


def test_a_stale_verdict_is_dropped(table):
    table.claimed()
    (run,) = table.poll().runs
    table.database.order([Orphan(run, "n2", "", Action.FAIL)], table.now)
    assert table.poll().runs == (run,)


def test_a_locked_row_does_not_hold_up_the_others(table):
    locked, _ = table.claimed(), table.claimed()
    with closing(psycopg2.connect(table.url)) as other:
        other.cursor().execute("SELECT 1 FROM job WHERE job_id = %s FOR UPDATE", (locked,))
        assert table.settle() == ["lost"]


def test_repeats_are_delayed_and_counted_until_a_stop_request(table):
    job = table.claimed()
    for repeats in (1, 2):
        began = time.time()
        assert table.settle(Action.REPEAT) == ["repeated"]
        row = table.row(job)
        assert (row["status"], row["error"], row["finished_timestamp"]) == ("queued", None, None)
        assert began <= row["job_metadata"]["langflow_ha"]["not_before"] - 500 <= time.time()
        table.claim()
        assert table.poll().runs[0].repeats == repeats
    assert table.sql("SELECT 1 FROM job_events") == []
    table.stop(job)
    assert table.settle(Action.REPEAT) == ["lost"]


def test_a_run_that_was_queued_outside_the_shared_queue_is_listed_with_its_request(table):
    job = table.add("queued", {"request": {"input": None}})
    assert table.settle() == ["lost"] and table.poll().lost == 1
    metadata = table.row(job)["job_metadata"]
    assert (metadata["langflow_ha"]["pool"], metadata["request"]) == ("", {"input": None})


def test_a_process_that_claims_runs_is_not_locked_out(table):
    job = table.add("in_progress", {"request": {}})
    table.settle(Action.REPEAT)
    table.claim()
    table.sql("UPDATE job SET status = 'completed'")
    assert table.row(job)["status"] == "completed"


@pytest.mark.parametrize("status", ["queued", "in_progress"])
def test_an_attached_run_has_an_owner_from_its_insert_and_is_not_listed(table, status):
    job = table.add(status, None)
    (run,) = table.poll().runs
    assert (run.owner, run.stored) == (PROCESS, False)
    table.settle()
    assert table.row(job)["status"] == "failed" and table.poll().lost == 0


def test_the_shared_queue_is_only_counted(table):
    metadata = {"request": {}, "langflow_ha": {"kind": "background"}}
    assert table.row(table.add("queued", metadata))["job_metadata"] == metadata
    jobs = table.poll()
    assert (jobs.runs, jobs.queued, jobs.writable) == ((), 1, False)


def test_the_old_trigger_is_replaced_and_blocks_no_migration(table):
    body = "RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'"
    table.sql(f"CREATE OR REPLACE FUNCTION langflow_ha_job() {body}")
    table.poll()
    assert table.row(table.claimed())["job_metadata"]["langflow_ha_run_by"] == PROCESS
    table.sql("ALTER TABLE job DROP job_metadata; UPDATE job SET status = 'failed'; DROP TABLE job")
    assert table.poll() == Jobs()


def test_a_poll_fails_while_the_table_is_locked_against_writes(table):
    table.claimed()
    with closing(psycopg2.connect(table.url)) as other:
        other.cursor().execute("LOCK job IN SHARE MODE")
        with pytest.raises(OSError, match="timeout"):
            Database(table.url, make().limits, table.clock).poll()


def test_the_poll_reconnects_after_an_error(table):
    table.claimed()
    clients = "pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
    table.sql(f"SELECT pg_terminate_backend(pid, 60000) FROM {clients}")
    with pytest.raises(ConnectionError):
        table.poll()
    assert table.poll().writable


def test_a_poll_waits_for_the_synchronous_standby(table):
    table.claimed()
    with closing(psycopg2.connect(table.url)) as admin, ThreadPoolExecutor() as pool:
        admin.autocommit = True

        def require(standby):
            admin.cursor().execute("ALTER SYSTEM SET synchronous_standby_names = %s", (standby,))
            admin.cursor().execute("SELECT pg_reload_conf()")

        require("absent")
        try:
            poll, deadline = pool.submit(table.poll), time.monotonic() + 30
            while not table.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep'"):
                assert time.monotonic() < deadline, "no poll waited for the standby"
                poll = pool.submit(table.poll) if poll.done() else poll
        finally:
            require("")
        assert poll.result().writable


@pytest.mark.parametrize("statement", [lost.OWNED, lost.COUNTS], ids=["owned", "counts"])
def test_a_poll_reads_no_request(table, statement):
    """A request contains its whole flow. These fill 125 pages each."""
    for status in ("queued", "in_progress"):
        table.add(status, {"request": random.Random(0).randbytes(500_000).hex()})
    (((explained,),),) = table.sql(f"EXPLAIN (ANALYZE, BUFFERS, FORMAT JSON) {statement}")
    assert explained["Plan"]["Shared Hit Blocks"] + explained["Plan"]["Shared Read Blocks"] < 20


def test_the_copy_of_the_unfinished_jobs_is_repaired(table):
    table.sql("ALTER TABLE job DISABLE TRIGGER langflow_ha_copy")
    jobs = {table.claimed() for _ in range(3)}
    table.sql("ALTER TABLE job ENABLE TRIGGER langflow_ha_copy")
    assert {run.job for run in table.poll().runs} == jobs
    table.sql("TRUNCATE job")
    assert table.poll().runs == ()


def test_a_heartbeat_after_the_poll_saves_a_run_and_an_earlier_one_does_not(table):
    table.claimed()
    seen = table.poll().runs
    table.sql("UPDATE langflow_ha_run SET renewed = now()")
    assert [table.settle(runs=seen), table.settle()] == [[], ["lost"]]


@pytest.mark.parametrize("settled_first", [False, True])
def test_a_lost_run_keeps_the_reason_for_its_workers_end(table, settled_first):
    job = table.claimed()
    if settled_first:
        table.settle()
    query(table.url, flows.EXPLAIN_LOSS, {"jobs": json.dumps({job: "frozen"})})
    table.settle()
    error = {"type": "worker_lost", "detail": "frozen"}
    assert (table.row(job)["error"], table.poll().lost) == (error, 1)
    assert table.sql("SELECT payload FROM job_events") == [(error,)]
