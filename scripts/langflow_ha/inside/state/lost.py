"""The statements that find, settle, list and retry lost runs. `j` is a row of `job`, and `r` its copy.

Each change is a single statement, so a client that freezes holds no lock.
"""

# ruff: noqa: S608 - only constants are interpolated

from langflow_ha.inside.state import WEBHOOK_REQUEST
from langflow_ha.inside.state.flows import RESTRICTION
from langflow_ha.inside.state.queue import DISABLED
from langflow_ha.inside.state.schema import UNFINISHED

MAX_RUNS = 5000

# LangFlow stores None as JSON null.
_META = "coalesce(nullif(j.job_metadata::jsonb, 'null'), '{}')"
_STORED = f"({_META} ?| ARRAY['langflow_ha', 'request'] AND j.type IS NOT DISTINCT FROM 'workflow')"
_HISTORY = f"coalesce({_META} #> '{{langflow_ha,history}}', '[]')"
# Processes of earlier releases write their heartbeats into the job's row.
_GUARD = "r.status, r.process, concat(r.heartbeat, extract(epoch FROM r.renewed)), r.claim"
_HARMLESS = "r.harmless_claim IS NOT DISTINCT FROM r.claim"
_OWNED = "(r.status = 'in_progress' OR r.kind IS NULL)"
_ATTEMPT_KEYS = """ARRAY['owner', 'heartbeat_at', 'langflow_ha_pid', 'langflow_ha_run_by', 'langflow_ha_accepted_by',
  'pending_request_id', 'pre_pause_outputs', 'input_deadline_at']"""
_STOPPED = (
    "EXISTS (SELECT FROM execution_signals s WHERE s.job_id = j.job_id AND s.signal_type = 'stop')"
)
_ERROR = """'{"type": "worker_lost"}'::jsonb"""
# A restored backup can have the trigger of 95301390, which otherwise protects a run with a recent heartbeat.
_OVERRULE = "set_config('langflow_ha.sees_heartbeats', 'on', true)"
# The jobs in `restarted` begin anew. An Agent would otherwise continue the lost attempt's conversation, and the chat
# would have its messages twice.
_FORGET_ATTEMPT = f"""
no_checkpoints AS (
  DELETE FROM job_checkpoints WHERE job_id IN (SELECT job_id FROM restarted) AND kind <> '{WEBHOOK_REQUEST}'
), no_decisions AS (
  DELETE FROM execution_signals WHERE job_id IN (SELECT job_id FROM restarted) AND signal_type = 'resume'
), no_messages AS (
  DELETE FROM message WHERE run_id IN (SELECT job_id FROM restarted)
)"""


def settling(orphans: str) -> str:
    """Return the CTEs that end in `settled`. `orphans` selects job, event, owner, node, why and backoff for each `j`."""
    return f"""
WITH orphan AS (
  SELECT {_OVERRULE}, {_STORED} AS stored, {orphans}
), settled AS (
  UPDATE job j SET
    status = (CASE o.event WHEN 'lost' THEN 'failed' ELSE 'queued' END)::job_status_enum,
    error = CASE o.event WHEN 'lost' THEN CASE j.error::jsonb ->> 'type' WHEN 'worker_lost' THEN j.error::jsonb ELSE {_ERROR} END END,
    finished_timestamp = CASE o.event WHEN 'lost' THEN now() END,
    job_metadata = CASE WHEN NOT o.stored THEN j.job_metadata::jsonb ELSE
      ({_META} - {_ATTEMPT_KEYS}) || jsonb_build_object('langflow_ha', jsonb_strip_nulls(
        coalesce({_META} -> 'langflow_ha', jsonb_build_object('kind', 'background', 'pool', ''))
        || jsonb_build_object(
          'claim', NULL,
          'not_before', CASE o.event WHEN 'repeated' THEN extract(epoch FROM now()) + o.backoff END,
          'history', {_HISTORY} || jsonb_build_object('event', o.event, 'at', now(), 'node', o.node, 'why', o.why))))
      END
  FROM orphan o WHERE j.job_id = o.job
  RETURNING j.job_id, j.error, o.event
), announced AS (
  INSERT INTO job_events (id, job_id, seq, event_type, payload, created_at)
  SELECT gen_random_uuid(), s.job_id, (SELECT coalesce(max(seq), 0) + 1 FROM job_events e WHERE e.job_id = s.job_id),
    'run_failed', s.error, now()
  FROM settled s WHERE s.event = 'lost'
)"""


# --- the daemon ---

# The runs that depend on one process: those that execute, and those that wait outside the shared queue.
OWNED = f"""
SELECT r.job_id::text, r.flow_id::text, {_GUARD}, coalesce(r.renewed_by, r.pid), r.stored, r.repeats,
  {_HARMLESS}
FROM langflow_ha_run r WHERE {_OWNED} ORDER BY r.status, r.created LIMIT {MAX_RUNS}
"""
# This waits for what a heartbeat of any release waits for, and changes no row: the updates need the tables' locks, and
# the WAL record makes the commit wait for the synchronous standby.
WRITE = """
UPDATE job SET status = status WHERE false;
UPDATE langflow_ha_run SET renewed = renewed WHERE false;
SELECT pg_logical_emit_message(true, 'langflow-ha-runs', '')
"""
_UNCHANGED = f"""o.job, o.owner, o.node, o.why, o.backoff,
    CASE WHEN o.action = 'repeated' AND {_STOPPED} THEN 'lost' ELSE o.action END AS event
  FROM jsonb_to_recordset(%s) AS o(
    job uuid, status text, owner text, heartbeat text, claim text, harmless boolean,
    node text, why text, action text, backoff float8)
  JOIN job j ON j.job_id = o.job JOIN langflow_ha_run r ON r.job_id = o.job
  WHERE ({_GUARD}, {_HARMLESS}) = (o.status, o.owner, o.heartbeat, o.claim, o.harmless)
    AND j.status::text = o.status AND {_OWNED}
  FOR UPDATE OF j, r SKIP LOCKED"""
SETTLE = f"""{settling(_UNCHANGED)},
restarted AS (SELECT job_id FROM settled WHERE event = 'repeated'), {_FORGET_ATTEMPT}
SELECT job_id::text, event FROM settled
"""

# --- lost runs that wait for an operator ---

_LOST = f"""j.status = 'failed' AND j.error::jsonb ->> 'type' = 'worker_lost' AND {_META} ? 'langflow_ha'
  AND {_HISTORY} -> -1 ->> 'event' IS DISTINCT FROM 'dismissed' AND j.flow_id IN (SELECT id FROM flow)"""
_NOTED = f"""jsonb_set({_META} - {_ATTEMPT_KEYS} #- '{{langflow_ha,claim}}', '{{langflow_ha,history}}',
  {_HISTORY} || jsonb_build_object('event', %(event)s, 'at', now(), 'node', '', 'why', 'by an operator'))"""
# LangFlow 1.12 has no triggers.
HAS_TRIGGERS = "SELECT to_regclass('trigger_event') IS NOT NULL"
_TRIGGER_BLOCKS = f"""
  WHEN NOT coalesce({_META} -> 'request' ? 'execution_family', false) THEN ''
  WHEN EXISTS (
    SELECT FROM trigger_event e JOIN trigger_event replay ON replay.replay_of_event_id = e.id WHERE e.job_id = j.job_id
  ) THEN 'its owner replayed its event'
  WHEN NOT EXISTS (
    SELECT FROM trigger_event e JOIN trigger t ON t.id = e.trigger_id
    WHERE e.job_id = j.job_id AND t.state NOT IN ('paused', 'expired', 'dead')
  ) THEN 'its trigger is off or was deleted'"""
# A dispatched event counts against its trigger's concurrency limit, and LangFlow closes it when the run ends.
_REOPEN_EVENT = """, dispatched AS (
  UPDATE trigger_event SET state = 'dispatched', error = NULL, updated_at = now()
  WHERE job_id IN (SELECT job_id FROM restarted) AND state = 'failed'
)"""


def _blocked(triggers: bool) -> str:
    # A failed run frees its idempotency key, so its client may have sent it again.
    return f"""CASE
  WHEN {_STOPPED} THEN 'its user asked to stop it'
  WHEN EXISTS (
    SELECT FROM job d WHERE d.dedupe_key = j.dedupe_key AND d.user_id IS NOT DISTINCT FROM j.user_id
      AND d.created_timestamp > j.created_timestamp) THEN 'it was sent again with the same idempotency key'
  {_TRIGGER_BLOCKS * triggers}
  ELSE '' END"""


def listing(triggers: bool = False) -> str:
    """Return the query for the lost runs, with the reason if one cannot be retried."""
    return f"""
SELECT json_build_object(
  'job', j.job_id, 'flow', j.flow_id, 'flow_name', (SELECT name FROM flow WHERE id = j.flow_id),
  'kind', {_META} #>> '{{langflow_ha,kind}}', 'accepted_at', j.created_timestamp, 'lost_at', j.finished_timestamp,
  'blocked', {_blocked(triggers)}, 'history', {_HISTORY}, 'reason', coalesce(j.error::jsonb ->> 'detail', ''))
FROM job j WHERE {_LOST} ORDER BY j.finished_timestamp, j.created_timestamp
"""


def retrying(triggers: bool) -> str:
    """Return the statement that queues lost runs. A client that replays the events would take `run_failed` for the end."""
    return f"""
WITH restarted AS (
  UPDATE job j SET status = 'queued', error = NULL, finished_timestamp = NULL,
    job_metadata = jsonb_set({_NOTED}, '{{langflow_ha,not_before}}', to_jsonb(extract(epoch FROM now())))
  WHERE j.job_id = ANY(%(jobs)s::uuid[]) AND {_LOST} AND {_blocked(triggers)} = ''
  RETURNING j.job_id
), reopened AS (
  DELETE FROM job_events WHERE job_id IN (SELECT job_id FROM restarted) AND event_type = 'run_failed'
), {_FORGET_ATTEMPT}{_REOPEN_EVENT * triggers}
SELECT job_id::text FROM restarted
"""


DISMISS = f"""
WITH dismissed AS (
  UPDATE job j SET job_metadata = {_NOTED} WHERE j.job_id = ANY(%(jobs)s::uuid[]) AND {_LOST} RETURNING j.job_id
), forgotten AS (DELETE FROM job_checkpoints WHERE job_id IN (SELECT job_id FROM dismissed))
SELECT job_id::text FROM dismissed
"""
# The runs of isolated and paused flows wait on purpose, and so do those of disabled users' triggers.
COUNTS = f"""
SELECT count(*), (SELECT count(*) FROM job j WHERE {_LOST}),
  greatest(0, extract(epoch FROM now()) - min(coalesce(not_before, extract(epoch FROM created)))
    FILTER (WHERE flow_id NOT IN (SELECT flow_id FROM langflow_ha_flow m WHERE {RESTRICTION} IS NOT NULL)
      AND user_id NOT IN ({DISABLED})))
FROM langflow_ha_run WHERE status = 'queued' AND stored
"""
# The bodies that nothing can use again: those of runs that were cancelled in the queue, or lost with a flow that was
# deleted since, or that failed under an earlier release.
FORGET_BODIES = f"""
DELETE FROM job_checkpoints WHERE id = ANY (ARRAY(
  SELECT c.id FROM job_checkpoints c JOIN job j USING (job_id)
  WHERE c.kind = '{WEBHOOK_REQUEST}' AND j.status NOT IN {UNFINISHED} AND ({_LOST}) IS NOT TRUE
  LIMIT 100 FOR UPDATE OF c SKIP LOCKED))
RETURNING id
"""
# A lost run's flow is kept for its retry, and so is that of a suspended run, which may be lost later.
FORGET_ACCEPTED = f"""
DELETE FROM langflow_ha_accepted WHERE id = ANY (ARRAY(
  SELECT a.id FROM langflow_ha_accepted a
  WHERE NOT a.event AND NOT EXISTS (SELECT FROM langflow_ha_run r WHERE r.job_id = a.id) AND NOT EXISTS (
    SELECT FROM job j WHERE j.job_id = a.id
      AND (j.status IN {UNFINISHED} OR j.status = 'suspended' AND j.flow_id IN (SELECT id FROM flow) OR {_LOST}))
  LIMIT 1000 FOR UPDATE OF a SKIP LOCKED))
RETURNING id
"""

# --- LangFlow's retention ---

# It must leave the lost runs, and also the later job or event that forbids a retry.
KEPT_JOBS = f"""
WITH lost AS (SELECT j.job_id, j.dedupe_key, j.user_id FROM job j WHERE {_LOST})
SELECT job_id FROM lost UNION ALL SELECT d.job_id FROM lost JOIN job d USING (dedupe_key, user_id)
"""
KEPT_EVENTS = f"""
WITH lost AS (SELECT e.id FROM trigger_event e JOIN job j USING (job_id) WHERE {_LOST})
SELECT id FROM lost UNION ALL SELECT replay.id FROM lost JOIN trigger_event replay ON replay.replay_of_event_id = lost.id
"""
