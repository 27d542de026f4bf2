"""The psql script that keeps a copy of production's database from acting by itself. It prints what it has stopped, as JSON."""

SCRIPT = r"""
SET statement_timeout = '600s';
BEGIN;
SELECT to_regclass('trigger') IS NOT NULL AS has_triggers, to_regclass('connection') IS NOT NULL AS has_connections,
  0 AS triggers, 0 AS connections \gset

WITH ended AS (
  UPDATE job SET status = 'cancelled', finished_timestamp = now()
  WHERE status IN ('queued', 'in_progress', 'suspended') OR error::jsonb ->> 'type' = 'worker_lost' RETURNING 1)
SELECT count(*) AS runs FROM ended \gset
UPDATE job SET error = NULL WHERE error::jsonb ->> 'type' = 'worker_lost';

-- The copy would otherwise renew and revoke production's subscriptions at the providers.
\if :has_triggers
WITH paused AS (UPDATE trigger SET state = 'paused' WHERE state NOT IN ('paused', 'dead') RETURNING 1)
SELECT count(*) AS triggers FROM paused \gset
DELETE FROM trigger_event WHERE state IN ('pending', 'claimed');
DELETE FROM trigger_subscription;
DELETE FROM trigger_cleanup;
\endif

-- Renewing an OAuth token can make production's copy of it invalid.
\if :has_connections
WITH removed AS (DELETE FROM connection_secret RETURNING connection_id), marked AS (
  UPDATE connection SET status = 'error', status_reason = 'credential-missing' WHERE id IN (TABLE removed) RETURNING 1)
SELECT count(*) AS connections FROM marked \gset
\endif
COMMIT;
SELECT json_build_object('runs', :runs, 'triggers', :triggers, 'connections', :connections);
"""
