"""The psql script that follows a restore. It prints the number of runs that it recorded as lost.

Runs that were unfinished at the restore point have probably run since, so only an operator may start them again.
"""

# ruff: noqa: S608 - only constants are interpolated

from langflow_ha.inside.state.lost import settling
from langflow_ha.inside.state.schema import UNFINISHED

_ALL = f"""j.job_id AS job, 'lost' AS event, '' AS owner, '' AS node, 0 AS backoff,
    j.status || ' in a restored backup, and may have run since' AS why
  FROM job j WHERE j.status IN {UNFINISHED}"""

SCRIPT = rf"""
-- The standbys are not cloned yet.
SET synchronous_commit = local;
SET statement_timeout = '600s';
SELECT to_regclass('job_events') IS NOT NULL AS has_jobs, to_regclass('trigger_event') IS NOT NULL AS has_triggers \gset

\if :has_jobs
{settling(_ALL)}
SELECT count(*) FROM settled;
\endif

-- These events have no job yet. LangFlow can replay a dead one.
\if :has_triggers
UPDATE trigger_event
SET state = 'dead', error = 'restored_from_backup', lease_owner = NULL, lease_expires_at = NULL, updated_at = now()
WHERE state IN ('pending', 'claimed') AND available_at <= now();
\endif
"""
