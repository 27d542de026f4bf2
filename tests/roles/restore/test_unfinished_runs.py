"""After a restore, the backup's unfinished runs wait for an operator."""

import json

from langflow_ha.inside.state import lost, restore

from tests.support.real_postgresql import psql, query


def mark(url):
    return psql(url, restore.SCRIPT)


def test_unfinished_runs_are_listed_as_lost(job_database):
    query(job_database, "INSERT INTO flow VALUES (gen_random_uuid(), 'f')")
    for status, metadata in [
        ("queued", {"request": {}}),
        ("in_progress", {"langflow_ha": {"kind": "webhook", "claim": "c", "history": [{}]}}),
        ("in_progress", None),
        ("suspended", {"request": {}}),
        ("completed", {"request": {}}),
    ]:
        query(
            job_database,
            "INSERT INTO job (job_id, flow_id, status, created_timestamp, type, job_metadata)"
            " SELECT gen_random_uuid(), id, %s, now(), 'workflow', %s FROM flow",
            (status, json.dumps(metadata)),
        )
    assert [mark(job_database), mark(job_database)] == ["3", "0"]
    listed = [(run["kind"], len(run["history"])) for (run,) in query(job_database, lost.listing())]
    assert listed == [("background", 1), ("webhook", 2)]
    assert not query(
        job_database, "SELECT 1 FROM job WHERE job_metadata -> 'langflow_ha' ? 'claim'"
    )
    assert query(job_database, "SELECT event_type FROM job_events") == [("run_failed",)] * 3


def test_due_trigger_events_become_dead_letters(job_database):
    query(
        job_database,
        "DROP TABLE job, job_events; CREATE TABLE trigger_event (state text, available_at timestamptz,"
        " error text, lease_owner text, lease_expires_at timestamptz, updated_at timestamptz);"
        "INSERT INTO trigger_event VALUES ('pending', now()), ('completed', now()), ('pending', 'infinity')",
    )
    mark(job_database)
    states = query(job_database, "SELECT state FROM trigger_event ORDER BY 1")
    assert states == [("completed",), ("dead",), ("pending",)]
