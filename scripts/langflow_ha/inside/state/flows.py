"""The statements on isolated and paused flows. `m` is a row of `langflow_ha_flow`. See docs/containment.md."""

# ruff: noqa: S608 - only constants are interpolated

from langflow_ha.inside.state import WEBHOOK_REQUEST

ISOLATED, PAUSED = "isolated", "paused"
RESTRICTION = (
    f"CASE WHEN m.paused THEN '{PAUSED}' WHEN m.isolated_by IS NOT NULL THEN '{ISOLATED}' END"
)

# --- LangFlow's workers ---

RESTRICTED = (
    f"SELECT flow_id::text, {RESTRICTION} FROM langflow_ha_flow m WHERE {RESTRICTION} IS NOT NULL"
)
# Several workers may report the same incident. A flow that is isolated again within a day stays so four times as long.
INCIDENT = """
INSERT INTO langflow_ha_flow AS m (flow_id, isolated_by, incident, incident_at, cause, component, ended, quiet_seconds)
VALUES (%(flow)s, 'incident', %(id)s, now(), %(cause)s, %(component)s, %(ended)s, CASE WHEN %(ended)s THEN 3600 ELSE 20 END)
ON CONFLICT (flow_id) DO UPDATE SET
  isolated_by = coalesce(m.isolated_by, 'incident'), incident = excluded.incident, incident_at = now(),
  cause = excluded.cause, component = excluded.component, clean_runs = 0,
  ended = excluded.ended OR m.ended AND m.isolated_by IS NOT NULL,
  quiet_seconds = least(3600, greatest(excluded.quiet_seconds, CASE
    WHEN m.isolated_by IS NOT NULL THEN m.quiet_seconds
    WHEN m.incident_at > now() - interval '1 day' THEN 4 * m.quiet_seconds END))
WHERE m.incident IS DISTINCT FROM excluded.incident
"""
# langflow-ha-runs may have seen the killed worker first, and have listed the run as lost or queued it again.
END_RUN = f"""
WITH ended AS (
  UPDATE job SET status = 'failed', error = %(error)s::jsonb, finished_timestamp = now(),
    job_metadata = CASE jsonb_typeof(job_metadata) WHEN 'object' THEN job_metadata #- '{{langflow_ha,claim}}' END
  WHERE job_id = %(job)s AND status IN ('queued', 'in_progress', 'failed') AND error IS DISTINCT FROM %(error)s::jsonb
  RETURNING job_id, error
), forgotten AS (
  DELETE FROM job_checkpoints WHERE job_id IN (SELECT job_id FROM ended) AND kind = '{WEBHOOK_REQUEST}'
)
INSERT INTO job_events (id, job_id, seq, event_type, payload, created_at)
SELECT gen_random_uuid(), job_id, (SELECT coalesce(max(seq), 0) + 1 FROM job_events e WHERE e.job_id = ended.job_id),
  'run_failed', error, now()
FROM ended ON CONFLICT DO NOTHING
"""
# Says why the jobs of a dead worker are lost. langflow-ha-runs settles them, before or after this.
EXPLAIN_LOSS = """
WITH explained AS (
  UPDATE job j SET error = jsonb_build_object('type', 'worker_lost', 'detail', why.value)
  FROM jsonb_each_text(%(jobs)s) AS why
  WHERE j.job_id = why.key::uuid AND (j.error ->> 'type' = 'worker_lost' AND j.status = 'failed'
    OR j.status = 'in_progress' OR j.status = 'queued' AND NOT j.job_metadata ? 'langflow_ha')
  RETURNING j.job_id, j.error
)
UPDATE job_events e SET payload = x.error FROM explained x WHERE e.job_id = x.job_id AND e.event_type = 'run_failed'
"""
# A copy has the same value in each field of each component. What the editor adds to a template has no type.
_FIELDS = "jsonb_path_query_array({}.data::jsonb, '$.nodes[*].data.node.template.* ? (exists(@.type)).value')"
COPIES = f"""
SELECT other.id::text FROM flow other, flow original
WHERE original.id = %(flow)s AND other.id = ANY (%(flows)s::uuid[]) AND other.id <> original.id
  AND {_FIELDS.format("other")} = {_FIELDS.format("original")}
"""
# The third run in a row without an incident releases a flow, if it was edited since or has been quiet for long enough.
CLEAN_RUN = """
UPDATE langflow_ha_flow m SET clean_runs = clean_runs + 1, isolated_by = CASE
  WHEN clean_runs >= 2 AND (
    incident_at + quiet_seconds * interval '1 s' < now()
    OR (SELECT updated_at AT TIME ZONE 'UTC' FROM flow WHERE id = m.flow_id) > incident_at) THEN NULL
  ELSE isolated_by END
WHERE flow_id = %(flow)s AND isolated_by = 'incident'
"""

# --- langflow-ha-runs and the operator ---

INSTALLED = "SELECT to_regclass('langflow_ha_flow') IS NOT NULL"
EXISTS = "SELECT FROM flow WHERE id = %(flow)s"
# A released flow stays for an hour after its incident, for the alert. Its state is ''.
LISTING = f"""
SELECT json_build_object(
  'flow', m.flow_id, 'flow_name', left(f.name, 64), 'owner', coalesce(left(u.username, 64), ''),
  'state', coalesce({RESTRICTION}, ''), 'isolated_by', coalesce(m.isolated_by, ''),
  'cause', coalesce(m.cause, ''), 'component', coalesce(left(m.component, 64), ''), 'ended', m.ended,
  'incident_at', extract(epoch FROM m.incident_at)::bigint)
FROM langflow_ha_flow m JOIN flow f ON f.id = m.flow_id LEFT JOIN "user" u ON u.id = f.user_id
WHERE {RESTRICTION} IS NOT NULL OR m.incident_at > now() - interval '1 hour'
ORDER BY m.paused OR m.isolated_by IS NOT DISTINCT FROM 'operator' DESC, m.incident_at DESC, m.flow_id
"""
# Not at once, because a deleted flow's runs may still execute.
FORGET_DELETED = """
DELETE FROM langflow_ha_flow m
WHERE NOT EXISTS (SELECT FROM flow WHERE id = m.flow_id) AND (incident_at > now() - interval '1 hour') IS NOT TRUE
RETURNING flow_id
"""
ISOLATE = """
INSERT INTO langflow_ha_flow (flow_id, isolated_by) VALUES (%(flow)s, 'operator')
ON CONFLICT (flow_id) DO UPDATE SET isolated_by = 'operator'
"""
PAUSE = """
INSERT INTO langflow_ha_flow (flow_id, paused) VALUES (%(flow)s, true) ON CONFLICT (flow_id) DO UPDATE SET paused = true
"""
RELEASE = "UPDATE langflow_ha_flow SET isolated_by = NULL, paused = false, clean_runs = 0 WHERE flow_id = %(flow)s"
# Cancels one batch of the runs that were queued by `before`, and counts it. The event ends the clients' event streams.
CANCEL = f"""
WITH cancelled AS (
  UPDATE job SET status = 'cancelled', finished_timestamp = now() WHERE job_id = ANY (ARRAY(
    SELECT j.job_id FROM langflow_ha_run r JOIN job j USING (job_id)
    WHERE r.flow_id = %(flow)s AND r.status = 'queued' AND r.kind IS NOT NULL AND r.created <= %(before)s
      AND j.status = 'queued'
    LIMIT %(batch)s FOR NO KEY UPDATE OF j))
  RETURNING job_id
), forgotten AS (
  DELETE FROM job_checkpoints WHERE job_id IN (SELECT job_id FROM cancelled) AND kind = '{WEBHOOK_REQUEST}'
), announced AS (
  INSERT INTO job_events (id, job_id, seq, event_type, payload, created_at)
  SELECT gen_random_uuid(), job_id, (SELECT coalesce(max(seq), 0) + 1 FROM job_events e WHERE e.job_id = c.job_id),
    'run_cancelled', '{{"type": "cancelled"}}', now()
  FROM cancelled c ON CONFLICT DO NOTHING
)
SELECT count(*) FROM cancelled
"""
