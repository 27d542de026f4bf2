"""The statements of the processes that accept and execute runs. None reads more rows when the backlog grows."""

# ruff: noqa: S608 - only constants are interpolated

from langflow_ha.inside.state import WEBHOOK_REQUEST
from langflow_ha.inside.state.flows import RESTRICTION
from langflow_ha.inside.state.schema import LANE, UNFINISHED

DISABLED = 'SELECT id FROM "user" WHERE NOT is_active'
_WAITING = "langflow_ha_run WHERE status = 'queued' AND kind IS NOT NULL"
_UNCLAIMED = "((job_metadata - 'langflow_ha_pid' - 'langflow_ha_run_by') #- '{langflow_ha,claim}')"
_IS_LOST = "coalesce(error ->> 'type' = 'worker_lost', false)"
_TOKEN = "job_metadata #>> '{langflow_ha,claim}'"  # noqa: S105 - not a password

# The recursion jumps through the index from one lane to the next. A pool that executes nothing while its runs wait has
# no working member.
LANES = f"""
WITH RECURSIVE lane AS (
  (SELECT {LANE}, created FROM {_WAITING} ORDER BY {LANE}, created LIMIT 1)
  UNION ALL
  SELECT next.* FROM lane, LATERAL (
    SELECT {LANE}, created FROM {_WAITING} AND ({LANE}) > (lane.{LANE.replace(", ", ", lane.")})
    ORDER BY {LANE}, created LIMIT 1) AS next)
SELECT kind, pool, user_id::text, flow_id::text, large,
  created < now() - interval '15 s' AND pool NOT IN (SELECT pool FROM langflow_ha_run WHERE status = 'in_progress'),
  (SELECT {RESTRICTION} FROM langflow_ha_flow m WHERE m.flow_id = lane.flow_id)
FROM lane ORDER BY created
"""
# Takes the oldest due run of the first lane that has one. The job's row is locked first, as by every other writer.
# A run has had no side effects before its first component, unless it resumes. A trigger's run waits while its user is
# disabled, and any other starts only to fail.
CLAIM = f"""
WITH next AS MATERIALIZED (
  SELECT oldest.* FROM jsonb_to_recordset(%(lanes)s) AS lane (kind text, pool text, "user" uuid, flow uuid, large boolean),
  LATERAL (
    SELECT r.job_id, r.kind, r.user_id, r.bytes, locked.harmless FROM langflow_ha_run r, LATERAL (
      SELECT %(harmless)s AND NOT job_metadata ? 'pending_request_id' AS harmless
      FROM job j WHERE j.job_id = r.job_id AND j.status = 'queued'
        AND (EXISTS ({DISABLED} AND id = r.user_id) AND job_metadata -> 'request' ? 'execution_family') IS NOT TRUE
      FOR NO KEY UPDATE SKIP LOCKED) AS locked
    WHERE r.status = 'queued'
      AND (r.kind, r.pool, r.user_id, r.flow_id, r.large) = (lane.kind, lane.pool, lane.user, lane.flow, lane.large)
      AND r.job_id <> ALL (%(held)s::uuid[]) AND (%(job)s::uuid IS NULL OR r.job_id = %(job)s::uuid)
      AND coalesce(r.not_before, 0) <= extract(epoch FROM now())
      AND (r.home = %(home)s OR r.created + r.head_start * interval '1 s' <= now())
    ORDER BY r.created LIMIT 1) AS oldest
  LIMIT 1),
noted AS (UPDATE langflow_ha_run SET harmless_claim = %(claim)s WHERE job_id = (SELECT job_id FROM next WHERE harmless))
UPDATE job SET status = 'in_progress', job_metadata = job_metadata || jsonb_build_object(
  'owner', %(home)s, 'langflow_ha_pid', %(pid)s, 'langflow_ha_run_by', current_setting('application_name'),
  'heartbeat_at', to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"+00:00"'),
  'langflow_ha', (job_metadata -> 'langflow_ha') || jsonb_build_object('claim', %(claim)s, 'pool', %(pool)s))
FROM next WHERE job.job_id = next.job_id
RETURNING job.job_id::text, flow_id::text, next.kind, {_TOKEN}, next.bytes, next.user_id::text, next.harmless
"""
NOTE_EFFECTS = "UPDATE langflow_ha_run SET harmless_claim = NULL WHERE job_id = %(job)s AND claim = %(claim)s RETURNING 1"
RELEASE = f"""
UPDATE job SET status = 'queued', job_metadata = {_UNCLAIMED}
WHERE job_id = ANY (ARRAY(SELECT job_id FROM langflow_ha_run WHERE status = 'in_progress' AND claim = ANY (%(claims)s)))
  AND status = 'in_progress' AND {_TOKEN} = ANY (%(claims)s)
"""
_MINE = "unnest(%(jobs)s::uuid[], %(claims)s::text[]) AS mine (job_id, claim)"
# Returns the runs that still execute. One locked row must not delay the heartbeats of the others.
RENEW = f"""
WITH held AS (SELECT job_id, claim FROM {_MINE} JOIN langflow_ha_run USING (job_id, claim) WHERE status = 'in_progress'),
renewed AS (
  UPDATE langflow_ha_run SET renewed = clock_timestamp(), renewed_by = %(pid)s WHERE job_id = ANY (ARRAY(
    SELECT job_id FROM langflow_ha_run r JOIN held USING (job_id, claim) FOR NO KEY UPDATE OF r SKIP LOCKED)))
SELECT job_id::text FROM held
"""
# For other workers of this start of LangFlow, whose interpreter is held.
RENEW_FOR = """
UPDATE langflow_ha_run SET renewed = clock_timestamp() WHERE job_id = ANY (ARRAY(
  SELECT job_id FROM langflow_ha_run
  WHERE status = 'in_progress' AND process = current_setting('application_name')
    AND coalesce(renewed_by, pid) = ANY (%(pids)s) FOR NO KEY UPDATE SKIP LOCKED))
"""
# Returns the runs that were not declared lost. A run with a client attached has the claim ''.
STATUSES = f"""
SELECT job_id::text, status::text FROM {_MINE} LEFT JOIN job USING (job_id)
WHERE {_TOKEN} = claim OR claim = '' AND error ->> 'type' IS DISTINCT FROM 'worker_lost'
"""
# A user's stop stands.
FINISH = f"""
WITH finished AS (
  UPDATE job SET status = CASE status WHEN 'cancelled' THEN status ELSE %(status)s END, finished_timestamp = now(),
    error = coalesce(%(error)s::jsonb, CASE WHEN NOT {_IS_LOST} THEN error END)
  WHERE job_id = %(job)s AND {_TOKEN} = %(claim)s RETURNING job_id, {_IS_LOST} AS lost)
DELETE FROM job_checkpoints c USING finished WHERE c.job_id = finished.job_id AND kind = '{WEBHOOK_REQUEST}' AND NOT lost
"""
# Gives an unfinished job its first error. LangFlow shows an ingestion's from the metadata.
EXPLAIN = f"""
UPDATE job j SET
  error = CASE WHEN type = 'ingestion' OR user_id = (SELECT user_id FROM flow WHERE id = j.flow_id)
    THEN %(error)s::jsonb ELSE %(hidden)s::jsonb END,
  job_metadata = CASE WHEN type = 'ingestion' AND job_metadata ->> 'error_message' IS NULL
    THEN coalesce(nullif(job_metadata, 'null'), '{{}}') || jsonb_build_object('error_message', %(error)s::jsonb -> 'detail')
    ELSE job_metadata END
WHERE job_id = %(job)s AND status IN {UNFINISHED} AND nullif(error, 'null') IS NULL AND {_TOKEN} IS NOT DISTINCT FROM %(claim)s
"""
# For a job that has no claim, and whose task has failed before LangFlow could write its status.
FAIL = f"UPDATE job SET status = 'failed', finished_timestamp = now() WHERE job_id = %(job)s AND status IN {UNFINISHED}"
SUSPEND = f"""
UPDATE job SET job_metadata = {_UNCLAIMED} WHERE job_id = %(job)s AND status = 'suspended' AND {_TOKEN} = %(claim)s
"""
RESUME = f"""
UPDATE job SET status = 'queued', job_metadata = {_UNCLAIMED} || jsonb_build_object(
  'langflow_ha', coalesce({_UNCLAIMED} -> 'langflow_ha', '{{}}') || %(mark)s::jsonb)
WHERE job_id = %(job)s AND status = 'in_progress' AND job_metadata ->> 'owner' = %(resumer)s
"""
# Returns whether the row is new. The update on conflict makes a repeated transaction wait for the synchronous standby,
# as the first one did.
ADD_WEBHOOK = """
INSERT INTO job (job_id, flow_id, user_id, status, type, created_timestamp, job_metadata)
VALUES (%(job)s, %(flow)s, %(user)s, 'queued', 'workflow', now(), %(metadata)s)
ON CONFLICT (job_id) DO UPDATE SET flow_id = job.flow_id RETURNING xmax = 0
"""
# PostgreSQL logs statements and their parameters, but never the data of a binary COPY.
ADD_REQUEST = "COPY job_checkpoints (id, job_id, kind, created_at, updated_at, blob) FROM STDIN (FORMAT binary)"
# The exception: this counts the whole backlog, so its result is reused.
BACKLOG = f"SELECT kind, user_id::text, count(*) FROM {_WAITING} GROUP BY 1, 2"
