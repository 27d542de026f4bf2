"""The statements on LangFlow's job tables, in which `j` is a row of `job`.

Each change is a single statement, so a client that freezes holds no lock.
"""

# ruff: noqa: S608 - only constants are interpolated

from __future__ import annotations

from langflow_ha.node.background_runs import trigger

MAX_RUNS = 5000

# LangFlow stores None as JSON null.
_META = "coalesce(nullif(j.job_metadata::jsonb, 'null'), '{}')"
_STORED = f"({_META} ?| ARRAY['langflow_ha', 'request'] AND j.type IS NOT DISTINCT FROM 'workflow')"
_HISTORY = f"coalesce({_META} #> '{{langflow_ha,history}}', '[]')"
_GUARD = f"""j.status::text,
  coalesce({_META} ->> CASE j.status WHEN 'queued' THEN 'langflow_ha_accepted_by' ELSE 'langflow_ha_run_by' END, ''),
  coalesce({_META} ->> 'heartbeat_at', ''), coalesce({_META} #>> '{{langflow_ha,claim}}', '')"""
_UNSHARED = f"(j.status = 'queued' AND NOT {_META} ? 'langflow_ha')"
_OWNER_KEYS = "ARRAY['owner', 'heartbeat_at', 'langflow_ha_pid', 'langflow_ha_run_by', 'langflow_ha_accepted_by']"
_STOPPED = (
    "EXISTS (SELECT FROM execution_signals s WHERE s.job_id = j.job_id AND s.signal_type = 'stop')"
)
_ERROR = """'{"type": "worker_lost"}'::jsonb"""

# --- the daemon ---

READY = f"SELECT pg_is_in_recovery(), to_regclass('job') IS NOT NULL, ({trigger.INSTALLED_VERSION})"
# The metadata contains the request, which can be large. Without this copy, each use would decompress it again.
_UNPACKED = """(
  SELECT job_id, flow_id, status, type, created_timestamp, job_metadata::jsonb #> '{}' AS job_metadata
  FROM job WHERE status = '%s' OFFSET 0) j"""
_RUNS = f"""
SELECT j.job_id::text, j.flow_id::text, {_GUARD},
  coalesce(substring({_META} ->> 'langflow_ha_pid' FROM '^[0-9]{{1,9}}$')::int, 0), {_STORED},
  jsonb_array_length(jsonb_path_query_array({_HISTORY}, '$[*] ? (@.event == "repeated")'))
FROM"""
EXECUTING = f"{_RUNS} {_UNPACKED % 'in_progress'} ORDER BY j.created_timestamp LIMIT {MAX_RUNS}"
UNSHARED = f"{_RUNS} {_UNPACKED % 'queued'} WHERE {_UNSHARED} ORDER BY j.created_timestamp LIMIT {MAX_RUNS}"
# This waits for what a heartbeat waits for, and changes no row: the update needs the table's lock, and the WAL
# record makes the commit wait for the synchronous standby.
WRITE = """
UPDATE job SET status = status WHERE false;
SELECT pg_logical_emit_message(true, 'langflow-ha-runs', '')
"""
SETTLE = f"""
WITH orphan AS (
  SELECT o.*, {_STORED} AS stored,
    CASE WHEN o.action = 'repeated' AND {_STOPPED} THEN 'lost' ELSE o.action END AS event
  FROM jsonb_to_recordset(%s) AS o(
    job uuid, status text, owner text, heartbeat text, claim text, node text, why text, action text, backoff float8)
  JOIN job j ON j.job_id = o.job
  WHERE ({_GUARD}) = (o.status, o.owner, o.heartbeat, o.claim) AND (j.status = 'in_progress' OR {_UNSHARED})
  FOR UPDATE OF j SKIP LOCKED
), settled AS (
  UPDATE job j SET
    status = (CASE o.event WHEN 'lost' THEN 'failed' ELSE 'queued' END)::job_status_enum,
    error = CASE o.event WHEN 'lost' THEN {_ERROR} END,
    finished_timestamp = CASE o.event WHEN 'lost' THEN now() END,
    job_metadata = CASE WHEN NOT o.stored THEN j.job_metadata::jsonb ELSE
      ({_META} - {_OWNER_KEYS}) || jsonb_build_object('langflow_ha', jsonb_strip_nulls(
        coalesce({_META} -> 'langflow_ha',
          jsonb_build_object('kind', 'background', 'pool', '', 'taken_from', nullif(o.owner, '')))
        || jsonb_build_object(
          'claim', NULL,
          'not_before', CASE o.event WHEN 'repeated' THEN extract(epoch FROM now()) + o.backoff END,
          'history', {_HISTORY} || jsonb_build_object('event', o.event, 'at', now(), 'node', o.node, 'why', o.why))))
      END
  FROM orphan o WHERE j.job_id = o.job
  RETURNING j.job_id, o.event
), announced AS (
  INSERT INTO job_events (id, job_id, seq, event_type, payload, created_at)
  SELECT gen_random_uuid(), s.job_id, (SELECT coalesce(max(seq), 0) + 1 FROM job_events e WHERE e.job_id = s.job_id),
    'run_failed', {_ERROR}, now()
  FROM settled s WHERE s.event = 'lost'
)
SELECT job_id::text, event FROM settled
"""

# --- lost runs that wait for an operator ---

_LOST = f"""j.status = 'failed' AND j.error::jsonb ->> 'type' = 'worker_lost' AND {_META} ? 'langflow_ha'
  AND {_HISTORY} -> -1 ->> 'event' IS DISTINCT FROM 'dismissed' AND j.flow_id IN (SELECT id FROM flow)"""
# A failed run frees its idempotency key, so its client may have sent it again.
_BLOCKED = f"""CASE
  WHEN {_STOPPED} THEN 'its user asked to stop it'
  WHEN EXISTS (
    SELECT FROM job d WHERE d.dedupe_key = j.dedupe_key AND d.user_id IS NOT DISTINCT FROM j.user_id
      AND d.created_timestamp > j.created_timestamp) THEN 'it was sent again with the same idempotency key'
  ELSE '' END"""
_NOTED = f"""jsonb_set({_META} - {_OWNER_KEYS} #- '{{langflow_ha,claim}}', '{{langflow_ha,history}}',
  {_HISTORY} || jsonb_build_object('event', %(event)s, 'at', now(), 'node', '', 'why', 'by an operator'))"""

COUNTS = f"""
SELECT count(*), (SELECT count(*) FROM job j WHERE {_LOST}), greatest(0, extract(epoch FROM now()) - min(
  coalesce(({_META} #>> '{{langflow_ha,not_before}}')::float8, extract(epoch FROM j.created_timestamp))))
FROM {_UNPACKED % "queued"} WHERE {_STORED}
"""
LIST = f"""
SELECT json_build_object(
  'job', j.job_id, 'flow', j.flow_id, 'flow_name', (SELECT name FROM flow WHERE id = j.flow_id),
  'kind', {_META} #>> '{{langflow_ha,kind}}', 'accepted_at', j.created_timestamp, 'lost_at', j.finished_timestamp,
  'blocked', {_BLOCKED}, 'history', {_HISTORY})
FROM job j WHERE {_LOST} ORDER BY j.finished_timestamp, j.created_timestamp
"""
# A client that replays the events would take `run_failed` for the end of the run.
RETRY = f"""
WITH retried AS (
  UPDATE job j SET status = 'queued', error = NULL, finished_timestamp = NULL,
    job_metadata = jsonb_set({_NOTED}, '{{langflow_ha,not_before}}', to_jsonb(extract(epoch FROM now())))
  WHERE j.job_id = ANY(%(jobs)s::uuid[]) AND {_LOST} AND {_BLOCKED} = ''
  RETURNING j.job_id
), reopened AS (
  DELETE FROM job_events WHERE job_id IN (SELECT job_id FROM retried) AND event_type = 'run_failed'
)
SELECT job_id::text FROM retried
"""
DISMISS = f"""
UPDATE job j SET job_metadata = {_NOTED} WHERE j.job_id = ANY(%(jobs)s::uuid[]) AND {_LOST} RETURNING j.job_id::text
"""
