"""Runs that can still start keep their request overrides across a rotation of LangFlow's key."""

import json

from cryptography.fernet import Fernet
from langflow_ha.inside.state.reencrypt import reencrypt

from tests.support.real_postgresql import query


def test_unfinished_and_lost_runs_get_the_new_key_once(job_database):
    previous, new = (Fernet(Fernet.generate_key()) for _ in range(2))
    token = previous.encrypt(b"tweaks").decode()
    for status, error, overrides in [
        *((status, None, token) for status in ("queued", "in_progress", "suspended")),
        ("failed", '{"type": "worker_lost"}', token),
        ("completed", None, token),
        ("queued", None, "dämaged"),
        ("queued", None, None),
    ]:
        query(
            job_database,
            "INSERT INTO job (job_id, flow_id, created_timestamp, status, error, job_metadata)"
            " VALUES (gen_random_uuid(), gen_random_uuid(), now(), %s, %s, %s)",
            (status, error, json.dumps({"request": 1, "request_overrides": overrides})),
        )
    assert [reencrypt(job_database, previous, new) for _ in range(2)] == [4, 0]
    rows = query(job_database, "SELECT job_metadata FROM job ORDER BY created_timestamp LIMIT 4")
    assert {(row["request"], new.decrypt(row["request_overrides"])) for (row,) in rows} == {
        (1, b"tweaks")
    }
