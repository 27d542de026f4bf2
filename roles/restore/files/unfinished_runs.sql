-- Runs that were unfinished at the restore point have probably run since, so only an operator may start them again.
-- The rows get the form in which langflow-ha-runs records a lost run. Prints their number.

-- The standbys are not cloned yet.
SET synchronous_commit = local;
SET statement_timeout = '600s';
SELECT to_regclass('job_events') IS NOT NULL AS has_jobs, to_regclass('trigger_event') IS NOT NULL AS has_triggers \gset

\if :has_jobs
WITH lost AS (
  UPDATE job SET
    status = 'failed', error = '{"type": "worker_lost"}', finished_timestamp = now(),
    job_metadata = CASE WHEN job_metadata::jsonb ?| ARRAY['langflow_ha', 'request'] AND type = 'workflow' THEN
      jsonb_set(
        ('{"langflow_ha": {"kind": "background", "pool": ""}}' || job_metadata::jsonb) #- '{langflow_ha,claim}',
        '{langflow_ha,history}',
        coalesce(job_metadata::jsonb #> '{langflow_ha,history}', '[]') || jsonb_build_object(
          'event', 'lost', 'at', now(), 'node', '', 'why', status || ' in a restored backup, and may have run since'))
      ELSE job_metadata::jsonb END
  WHERE status IN ('queued', 'in_progress')
  RETURNING job_id, error
), announced AS (
  INSERT INTO job_events (id, job_id, seq, event_type, payload, created_at)
  SELECT gen_random_uuid(), job_id, (SELECT coalesce(max(seq), 0) + 1 FROM job_events e WHERE e.job_id = lost.job_id),
    'run_failed', error, now()
  FROM lost
)
SELECT count(*) FROM lost;
\endif

-- These events have no job yet. LangFlow can replay a dead one.
\if :has_triggers
UPDATE trigger_event
SET state = 'dead', error = 'restored_from_backup', lease_owner = NULL, lease_expires_at = NULL, updated_at = now()
WHERE state IN ('pending', 'claimed') AND available_at <= now();
\endif
