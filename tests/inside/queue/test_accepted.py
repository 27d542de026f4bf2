"""The stored flows of waiting runs, on a real PostgreSQL."""

import json
from contextlib import closing
from uuid import uuid4

import psycopg2
import pytest
from langflow_ha.inside.state import accepted, lost

from tests.support.background_runs import REPEATABLE
from tests.support.job_table import Table
from tests.support.real_postgresql import migrate, query

QUEUED = {"langflow_ha": {"kind": "webhook"}}
EVENTS = """
CREATE TABLE flow_version (id uuid, flow_id uuid, data json);
CREATE TABLE trigger (id uuid, flow_id uuid, flow_version_id uuid);
CREATE TABLE trigger_event (id uuid, trigger_id uuid, state text, job_id uuid, replay_of_event_id uuid);
INSERT INTO trigger SELECT id, id FROM flow
"""
ADD = """
INSERT INTO job (job_id, flow_id, status, created_timestamp, job_metadata, dedupe_key)
VALUES (gen_random_uuid(), %s, 'queued', now(), %s, %s) RETURNING job_id::text
"""


@pytest.fixture
def table(job_database):
    table = Table(job_database)
    save(table, "first")
    return table


def save(table, name):
    table.sql("UPDATE flow SET data = %s", json.dumps({"name": name}))


def flow_of(table, job):
    rows = table.sql(accepted.READ.replace(":job", "%s"), job)
    return json.loads(rows[0][0])["name"] if rows else None


def stored(table):
    table.poll()
    rows = table.sql("SELECT data FROM langflow_ha_graph ORDER BY id")
    return [json.loads(data)["name"] for (data,) in rows]


def end(table, job, status, error=None):
    change = "UPDATE job SET status = %s, error = %s WHERE job_id = %s"
    table.sql(change, status, json.dumps({"type": error}), job)


def test_a_flow_is_stored_once_and_until_its_last_run_has_ended(table):
    jobs = [table.add("queued", QUEUED) for _ in range(2)]
    save(table, "second \0")
    jobs.append(table.add("queued", QUEUED))
    assert [flow_of(table, job) for job in jobs] == ["first", "first", "second \0"]
    end(table, jobs[0], "completed")
    assert stored(table) == ["first", "second \0"]
    end(table, jobs[1], "cancelled")
    table.sql("DELETE FROM job WHERE job_id = %s", jobs[2])
    assert stored(table) == table.sql("SELECT * FROM langflow_ha_accepted") == []


@pytest.mark.parametrize("ending", ["dismissal", "deletion"])
def test_a_lost_run_keeps_its_flow_until(table, ending):
    job = table.add("queued", QUEUED)
    for status in ("suspended", "failed"):
        end(table, job, status, "worker_lost")
        assert stored(table) == ["first"]
    statement = lost.DISMISS if ending == "dismissal" else "DELETE FROM flow"
    query(table.url, statement, {"jobs": [job], "event": "dismissed"})
    assert stored(table) == []


def test_only_a_queued_run_of_the_saved_flow_stores_it(table):
    table.add("queued", None)
    table.add("queued", QUEUED | {"request": {"data": {"name": "its own"}}})
    assert stored(table) == []


def test_a_frozen_sender_delays_no_other_and_the_cleanup_leaves_its_flow(table):
    with closing(psycopg2.connect(table.url)) as frozen, frozen.cursor() as cursor:
        cursor.execute(ADD, (REPEATABLE, json.dumps(QUEUED), None))
        hurried = f"SET lock_timeout = '5s'; {ADD}"
        ((other,),) = table.sql(hurried, REPEATABLE, json.dumps(QUEUED), None)
        frozen.rollback()
        end(table, other, "completed")
        cursor.execute(ADD, (REPEATABLE, json.dumps(QUEUED), None))
        assert stored(table) == ["first"]
        frozen.commit()
        assert flow_of(table, cursor.fetchone()[0]) == "first"


@pytest.mark.parametrize("pinned", [False, True])
def test_after_an_upgrade_to_triggers_an_event_hands_its_flow_to_its_run(table, pinned):
    table.sql(EVENTS)
    assert [migrate(table.url), migrate(table.url)] == [True, False]
    table.sql("""INSERT INTO flow_version SELECT id, id, '{"name": "pinned"}' FROM flow""")
    table.sql("UPDATE trigger SET flow_version_id = id WHERE %s", pinned)
    event, expected = str(uuid4()), "pinned" if pinned else "first"
    table.sql("INSERT INTO trigger_event VALUES (%s, %s, 'pending')", event, REPEATABLE)
    save(table, "second")
    assert stored(table) == [expected]
    # Any user can choose a run's idempotency key.
    requests = ({"request": request} for request in ({"execution_family": "trigger_push"}, {}))
    jobs = [table.sql(ADD, REPEATABLE, json.dumps(QUEUED | r), f"trg:{event}") for r in requests]
    assert [flow_of(table, job) for ((job,),) in jobs] == [expected, "second"]
    table.sql("UPDATE trigger_event SET state = 'dispatched'; UPDATE job SET status = 'completed'")
    assert stored(table) == []


def test_retention_leaves_what_forbids_a_retry(table):
    table.sql(EVENTS)
    job, again, _ = (table.add("completed", QUEUED) for _ in range(3))
    end(table, job, "failed", "worker_lost")
    table.sql("UPDATE job SET user_id = flow_id, dedupe_key = 'a' WHERE job_id IN %s", (job, again))
    add = "INSERT INTO trigger_event (id, job_id, replay_of_event_id) VALUES (%s, %s, %s)"
    for row in ((job, job, None), (again, None, job), (str(uuid4()), again, None)):
        table.sql(add, *row)
    for kept in (lost.KEPT_JOBS, lost.KEPT_EVENTS):
        assert {str(id_) for (id_,) in table.sql(kept)} == {job, again}


def test_the_run_of_a_disabled_users_trigger_is_not_stuck(table):
    table.add("queued", QUEUED | {"request": {"execution_family": "trigger_push"}})
    table.sql("""INSERT INTO "user" SELECT id, 'ann' FROM flow""")
    table.sql("UPDATE job SET user_id = flow_id, created_timestamp = now() - interval '1 day'")
    assert table.poll().oldest > 3600
    table.sql('UPDATE "user" SET is_active = false')
    assert table.poll().oldest == 0
