"""The queries for finished runs. A run is a job with a trace of the same ID, or in the playground only a trace."""

# ruff: noqa: S608 - only constants are interpolated

_JOBS = """
SELECT job_id AS id, flow_id, user_id, created_timestamp AS started, finished_timestamp AS ended, status::text, error,
  coalesce(job_metadata #>> '{langflow_ha,kind}', 'attached') AS kind,
  nullif(split_part(job_metadata ->> 'langflow_ha_run_by', '/', 3), '') AS node
FROM job WHERE type = 'workflow'
"""
# A trace also counts an error that an Agent has handled, but only in the span of its tool.
_ERROR = "SELECT name, error FROM span WHERE trace_id = {}.id AND parent_span_id IS NULL AND error IS NOT NULL"
_TRACES = f"""
SELECT * FROM (
  SELECT t.id, t.flow_id, NULL::uuid AS user_id, t.start_time AS started, t.end_time AS ended,
    CASE WHEN EXISTS ({_ERROR.format("t")}) THEN 'failed' ELSE 'completed' END AS status, NULL::jsonb, 'playground', NULL
  FROM trace t WHERE {{}} AND NOT EXISTS (SELECT FROM job WHERE job_id = t.id)) t
"""
# A failure has the kit's fields, or in a background or trigger run LangFlow's error event.
_DESCRIBED = f"""
SELECT r.started, r.ended, f.name AS flow, o.username AS owner, u.username AS user, r.kind, r.node, r.status,
  coalesce(r.error ->> 'component', r.error #>> '{{data,sender}}', s.name) AS component,
  coalesce(r.error ->> 'detail', r.error #>> '{{data,text}}', r.error #>> '{{data,error}}', s.error, r.error ->> 'type') AS reason,
  r.id::text
FROM r LEFT JOIN flow f ON f.id = r.flow_id LEFT JOIN "user" o ON o.id = f.user_id LEFT JOIN "user" u ON u.id = r.user_id
  LEFT JOIN LATERAL ({_ERROR.format("r")} ORDER BY start_time LIMIT 1) s ON true
ORDER BY r.started DESC
"""
FAILED = f"""
WITH r AS (
  SELECT * FROM (
    {_JOBS} AND status IN ('failed', 'timed_out')
    UNION ALL {_TRACES.format("t.status = 'error'")} WHERE status = 'failed') failed
  WHERE coalesce(ended, started) >= %(since)s AND (%(flow)s IS NULL OR flow_id = %(flow)s)
    AND (%(owner)s IS NULL OR flow_id IN (SELECT id FROM flow WHERE user_id = %(owner)s))
  ORDER BY started DESC LIMIT %(limit)s)
{_DESCRIBED}
"""
ONE = f"WITH r AS ({_JOBS} AND job_id = %(id)s UNION ALL {_TRACES.format('t.id = %(id)s')}) {_DESCRIBED}"
