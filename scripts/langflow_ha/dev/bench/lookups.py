"""How long the operator's look-ups take on a large site, and what they cost its users meanwhile."""

from __future__ import annotations

import json
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta
from statistics import median

from langflow_ha.dev.bench import sharing
from langflow_ha.dev.bench.on_rig import Bench, timed
from langflow_ha.dev.bench.targets import Target
from langflow_ha.node import archive

LIMIT_S, ROUNDS, RATIO = 3.0, 3, 1.2
# A million runs in 30 days, each with a job and a trace. One in 20 has failed, and has its component's span. Each flow
# has used a model on each day, and was edited ten times. The triggers and the checks of references are off meanwhile.
POPULATE = """
SET session_replication_role = replica;
CREATE TEMP TABLE f AS SELECT row_number() OVER () - 1 AS n, id, user_id, name FROM flow WHERE name LIKE 'flow-%';
CREATE TEMP TABLE r AS SELECT gen_random_uuid() AS id, f.id AS flow, f.user_id, i % 20 = 7 AS failed,
  now() - (1000000 - i) * interval '2.592 s' AS at
FROM generate_series(1, 1000000) i JOIN f ON f.n = i % 9973 ORDER BY i;
INSERT INTO job (job_id, flow_id, user_id, type, status, created_timestamp, finished_timestamp, job_metadata, error)
SELECT r.id, flow, r.user_id, j.type, CASE WHEN failed THEN 'failed' ELSE j.status END, at, at, j.job_metadata,
  CASE WHEN failed THEN '{"component": "API Request", "detail": "Invalid URL"}'::jsonb END
FROM r, (SELECT * FROM job WHERE status = 'completed' LIMIT 1) j;
INSERT INTO trace (id, flow_id, name, status, start_time, end_time, total_latency_ms, total_tokens, session_id)
SELECT r.id, flow, t.name, CASE WHEN failed THEN 'error' ELSE t.status END, at, at, 100, 0, flow FROM r, (TABLE trace LIMIT 1) t;
INSERT INTO span (id, trace_id, name, span_type, span_kind, status, start_time, latency_ms, inputs, error)
SELECT gen_random_uuid(), r.id, 'API Request', s.span_type, s.span_kind, 'error', at, 50, s.inputs, 'Invalid URL'
FROM r, (TABLE span LIMIT 1) s WHERE failed;
INSERT INTO langflow_ha_usage SELECT current_date - d, user_id, id, 'model-' || n % 5, 1, 3, 900, 100 FROM f, generate_series(0, 29) d;
INSERT INTO audit_events SELECT (json_populate_record(a.e, json_build_object('id', gen_random_uuid(), 'resource_id', f.id,
  'resource_name', f.name, 'user_id', f.user_id, 'timestamp', now() - i * interval '70 h'))).*
FROM f, generate_series(1, 10) i, (SELECT e FROM audit_events e WHERE resource_type = 'flow' LIMIT 1) a;
INSERT INTO apikey (id, name, api_key, api_key_hash, user_id, is_active, total_uses)
SELECT gen_random_uuid(), 'key', id, id, user_id, true, 0 FROM f WHERE n % 5 = 0;
INSERT INTO file (id, user_id, name, path, size, created_at, updated_at) SELECT id, user_id, name, name, n, now(), now() FROM f;
INSERT INTO langflow_ha_deleted SELECT 'flow', gen_random_uuid(), now(), user_id, folder_id, name, to_json(flow) FROM flow
WHERE name = 'flow-1';
ANALYZE
"""


def _requests(run: str) -> dict[str, dict[str, object]]:
    """Return what each command sends, for the longest period that it would be asked for."""
    month = (datetime.now(UTC) - timedelta(days=30)).isoformat()
    failed = {"verb": "failed-runs", "flow": "", "owner": "", "since": month, "limit": 100}
    audit = {"verb": "audit", "about": "", "user": "", "since": month, "limit": 100}
    return {
        "flows list": {"verb": "list-flows", "text": "", "owner": ""},
        "flows deleted": {
            "verb": "list-deleted",
            "subject": "flow",
            "text": "",
            "owner": "",
            "limit": 100,
        },
        "runs list --failed": failed,
        "runs list --failed --flow": failed | {"flow": "flow-3", "owner": "person-7"},
        "runs show": {"verb": "show-run", "run": run},
        "audit": audit,
        "audit NAME": audit | {"about": "flow-3"},
        **{
            f"usage --by {by}": {"verb": "usage", "by": by, "user": "", "since": month}
            for by in ("user", "team", "flow", "model")
        },
        "keys list": {"verb": "list-keys"},
        "users show": {"verb": "show-user", "name": "person-7"},
        "shares list": {"verb": "list-shares"},
        "status --disk": {"verb": "space", "limit": 8},
    }


def measure(bench: Bench) -> list[Target]:
    """Each time includes the start of the node's program, but not the controller's start or SSH."""
    rig, sql = bench.rig, bench.rig.database.sql

    def run_flow() -> float:
        return timed(lambda: bench.user.run(bench.echo).raise_for_status())[0]

    run_flow()
    sharing.populate(bench)
    rig.outcomes(bench.echo)
    sql(POPULATE, url=f"{rig.database.admin_url.rpartition('/')[0]}/langflow")
    (program := rig.directory / "langflow-ha-node").write_bytes(archive.pack())
    ((run,),) = sql("SELECT job_id::text FROM job WHERE status = 'failed' LIMIT 1")

    def look_up(request: dict[str, object]) -> float:
        argv = [str(rig.venv / "bin/python"), "-I", str(program), "tickets"]
        text = json.dumps(request).encode()
        environment = {"LANGFLOW_DATABASE_URL": rig.database.url}
        seconds, printed = timed(lambda: subprocess.check_output(argv, input=text, env=environment))
        if not json.loads(printed).get("rows"):
            raise RuntimeError(f"{request} found nothing: {printed[:200]!r}")
        return seconds

    requests = _requests(run)
    times = {name: median(look_up(each) for _ in range(ROUNDS)) for name, each in requests.items()}
    slowest, typical = max(times, key=times.__getitem__), median(times.values())
    alone, beside, done = [], [], threading.Event()

    def keep_looking() -> None:
        while not done.is_set():
            look_up(requests[slowest])

    for _ in range(ROUNDS):
        alone += [run_flow() for _ in range(20)]
        done.clear()
        with ThreadPoolExecutor() as pool:
            looking = pool.submit(keep_looking)
            try:
                beside += [run_flow() for _ in range(20)]
            finally:
                done.set()
            looking.result()
    ratio = median(beside) / median(alone)
    return [
        Target(
            f"among 1,000 users, 10,000 flows and a million runs, each of {len(times)} look-ups takes at most {LIMIT_S:g} s",
            f"slowest: `{slowest}`, {times[slowest]:.1f} s; median {typical:.1f} s",
            times[slowest] <= LIMIT_S,
        ),
        Target(
            f"while that look-up repeats, a user's run takes at most {RATIO} times as long",
            f"{median(beside) * 1000:.0f} ms; ratio {ratio:.2f}",
            ratio <= RATIO,
            f"alone: {median(alone) * 1000:.0f} ms",
        ),
    ]
