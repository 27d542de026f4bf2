"""The kit's tables and triggers in LangFlow's database. No definition names a column of LangFlow's, so none blocks a migration.

LangFlow refuses to start with a further column or index on its own tables, but ignores other tables.
"""

# ruff: noqa: S608 - only constants are interpolated

from collections.abc import Mapping
from typing import Any

from langflow_ha.inside.state import (
    accepted,
    access,
    commands,
    deleted,
    documents,
    logins,
    shares,
    usage,
)

NAME = "langflow_ha_job"
LARGE_BYTES = 128 * 1024
UNFINISHED = "('queued', 'in_progress')"
LANE = "kind, pool, user_id, flow_id, large"
"""The queued runs that agree in these columns form a lane, and leave it in their order."""

# One row for each unfinished job. `kind` is NULL outside the shared queue. All but the last three columns are copies.
_RUNS = f"""
CREATE TABLE IF NOT EXISTS langflow_ha_run (
  job_id uuid PRIMARY KEY, status text NOT NULL, created timestamptz NOT NULL,
  kind text, pool text NOT NULL, user_id uuid NOT NULL, flow_id uuid NOT NULL, large boolean NOT NULL,
  bytes bigint NOT NULL, home text, head_start float8 NOT NULL, not_before float8, stored boolean NOT NULL,
  repeats int NOT NULL, claim text NOT NULL, process text NOT NULL, pid int NOT NULL, heartbeat text NOT NULL,
  renewed timestamptz, renewed_by int, harmless_claim text
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000);
CREATE INDEX IF NOT EXISTS langflow_ha_run_lanes ON langflow_ha_run ({LANE}, created)
  WHERE status = 'queued' AND kind IS NOT NULL;
CREATE INDEX IF NOT EXISTS langflow_ha_run_owned ON langflow_ha_run (created)
  WHERE status = 'in_progress' OR kind IS NULL;
"""
# One row for each flow that has been isolated or paused. `isolated_by` is 'incident', 'operator' or NULL. The other
# columns describe its last incident: `cause` is blocked, cpu, memory or crash, and `ended` says that a run was ended.
_FLOWS = """
CREATE TABLE IF NOT EXISTS langflow_ha_flow (
  flow_id uuid PRIMARY KEY, isolated_by text, paused boolean NOT NULL DEFAULT false,
  incident text, incident_at timestamptz, cause text, component text, ended boolean NOT NULL DEFAULT false,
  clean_runs int NOT NULL DEFAULT 0, quiet_seconds int NOT NULL DEFAULT 0
);
"""
# Who owned each deleted flow, and so the files that it has left.
_FORMER_OWNERS = """
CREATE TABLE IF NOT EXISTS langflow_ha_former_owner (flow_id uuid PRIMARY KEY, user_id uuid NOT NULL);
"""
# The last output of each component, for when it is frozen. `key` is a hash of the user and the component's ID.
_OUTPUTS = """
CREATE TABLE IF NOT EXISTS langflow_ha_output (
  flow_id uuid, key bytea, value bytea, built timestamptz NOT NULL, used timestamptz NOT NULL, PRIMARY KEY (flow_id, key)
) WITH (fillfactor = 70, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000);
"""
MIGRATIONS = {
    4: _RUNS + _FLOWS,
    5: "",
    6: _FORMER_OWNERS,
    7: logins.TABLE,
    8: _OUTPUTS,
    9: access.TABLE,
    10: accepted.TABLES,
    11: "",
    12: documents.TABLE,
    13: shares.TABLES,
    14: usage.TABLE + commands.TABLE,
    15: deleted.TABLE,
}
"""The changes of the tables, by version. Versions 1 to 3 had only a trigger.

Never edit a released one. Each must be safe to repeat, and must leave what the processes of the previous release use. A
change of a function needs a new version too, which may be empty.
"""
VERSION = max(MIGRATIONS)

# The error's own message can quote a user's request.
_WARN = "RAISE WARNING 'the trigger % failed for the job % with SQLSTATE %', TG_NAME, id, SQLSTATE"
_COPIES = f"status, created, {LANE}, bytes, home, head_start, not_before, stored, repeats, claim, process, pid, heartbeat"
# A trigger, so that the copy also follows LangFlow's own statements and those of the previous release. It fails none of
# them: REPAIR makes up for a copy that failed, and UNTRACKED counts those that fail again.
_COPY = f"""
CREATE OR REPLACE FUNCTION langflow_ha_copy() RETURNS trigger LANGUAGE plpgsql AS $body$
DECLARE
  id text;
  meta jsonb;
  kit jsonb;
BEGIN
  id := coalesce(NEW.job_id, OLD.job_id);
  IF NEW.status IN {UNFINISHED} THEN
    meta := coalesce(nullif(NEW.job_metadata::jsonb #> '{{}}', 'null'), '{{}}');
    kit := meta -> 'langflow_ha';
    INSERT INTO langflow_ha_run AS r (job_id, {_COPIES}) VALUES (
      NEW.job_id, NEW.status, NEW.created_timestamp,
      CASE WHEN meta ? 'langflow_ha' THEN coalesce(kit ->> 'kind', '') END, coalesce(kit ->> 'pool', ''),
      coalesce(NEW.user_id, '00000000-0000-0000-0000-000000000000'), NEW.flow_id,
      coalesce((kit ->> 'bytes')::bigint, 0) >= {LARGE_BYTES}, coalesce((kit ->> 'bytes')::bigint, 0),
      kit ->> 'home', coalesce((kit ->> 'head_start')::float8, 0), (kit ->> 'not_before')::float8,
      meta ?| ARRAY['langflow_ha', 'request'] AND NEW.type IS NOT DISTINCT FROM 'workflow',
      jsonb_array_length(jsonb_path_query_array(coalesce(kit -> 'history', '[]'), '$[*] ? (@.event == "repeated")')),
      coalesce(kit ->> 'claim', ''),
      coalesce(meta ->> CASE NEW.status WHEN 'queued' THEN 'langflow_ha_accepted_by' ELSE 'langflow_ha_run_by' END, ''),
      coalesce(substring(meta ->> 'langflow_ha_pid' FROM '^[0-9]{{1,9}}$')::int, 0),
      coalesce(meta ->> 'heartbeat_at', ''))
    ON CONFLICT (job_id) DO UPDATE SET ({_COPIES}) = (excluded.{_COPIES.replace(", ", ", excluded.")}),
      renewed = CASE WHEN (r.status, r.claim) = (excluded.status, excluded.claim) THEN r.renewed END,
      renewed_by = CASE WHEN (r.status, r.claim) = (excluded.status, excluded.claim) THEN r.renewed_by END;
  ELSIF OLD.status IN {UNFINISHED} THEN
    DELETE FROM langflow_ha_run WHERE job_id = OLD.job_id;
  END IF;
  RETURN NULL;
EXCEPTION WHEN OTHERS THEN
  {_WARN};
  RETURN NULL;
END $body$;
CREATE OR REPLACE TRIGGER langflow_ha_copy AFTER INSERT OR UPDATE OR DELETE ON job
  FOR EACH ROW EXECUTE FUNCTION langflow_ha_copy();
"""
# This trigger records in `job_metadata` which process a row depends on, from the connection's `application_name`.
# It makes no statement fail. 95301390 puts its own functions back if the version in the first line is below its own.
_OWNER = f"""
CREATE OR REPLACE FUNCTION {NAME}() RETURNS trigger LANGUAGE plpgsql AS $body$
-- version {VERSION}
DECLARE
  process text := current_setting('application_name');
  id text;
  meta jsonb;
BEGIN
  id := NEW.job_id;
  meta := coalesce(nullif(NEW.job_metadata::jsonb, 'null'), '{{}}');
  IF process NOT LIKE 'langflow/%' THEN
    RETURN NEW;
  ELSIF NEW.status = 'in_progress' AND OLD.status IS DISTINCT FROM NEW.status THEN
    IF meta ->> 'langflow_ha_run_by' <> process THEN
      meta := meta - 'langflow_ha_pid';
    END IF;
    NEW.job_metadata := meta || jsonb_build_object('langflow_ha_run_by', process);
  ELSIF TG_OP = 'INSERT' AND NEW.status = 'queued' AND NOT meta ? 'langflow_ha' THEN
    NEW.job_metadata := meta || jsonb_build_object('langflow_ha_accepted_by', process);
  END IF;
  RETURN NEW;
EXCEPTION WHEN OTHERS THEN
  {_WARN};
  RETURN NEW;
END $body$;
CREATE OR REPLACE TRIGGER {NAME} BEFORE INSERT OR UPDATE ON job FOR EACH ROW EXECUTE FUNCTION {NAME}();
"""

FUNCTIONS = (
    _COPY
    + _OWNER
    + logins.TRIGGER
    + access.TRIGGERS
    + accepted.TRIGGERS
    + shares.TRIGGERS
    + usage.TRIGGER
    + deleted.TRIGGERS
)
_TABLES = "schema run flow former_owner logout output access graph accepted document share coauthored directory_admin usage command deleted"
_HAS_TABLES = " AND ".join(f"to_regclass('langflow_ha_{n}') IS NOT NULL" for n in _TABLES.split())
# Concurrent CREATE OR REPLACE statements fail. Every writer locks `job` before the kit's tables, and so does this.
_PREPARE = f"""
SELECT pg_advisory_xact_lock(hashtext('{NAME}'));
LOCK job IN SHARE ROW EXCLUSIVE MODE;
CREATE TABLE IF NOT EXISTS langflow_ha_schema (version int PRIMARY KEY, applied timestamptz NOT NULL DEFAULT now());
DELETE FROM langflow_ha_schema WHERE NOT ({_HAS_TABLES});
"""
STATE = "SELECT pg_is_in_recovery(), to_regclass('job') IS NOT NULL"
"""Whether the server is a standby, and whether LangFlow has created its tables."""
# A process of the previous release that waited for the lock installs its functions after ours.
_INTACT = f"""
SELECT {_HAS_TABLES} AND {accepted.INSTALLED}
  AND count(*) = 3 AND max(substring(prosrc FROM '-- version ([0-9]+)')::int) >= {VERSION}
FROM pg_trigger JOIN pg_proc p ON p.oid = tgfoid
WHERE tgrelid = to_regclass('job') AND tgname IN ('{NAME}', 'langflow_ha_copy', 'langflow_ha_accept_run')
"""


def migrate(cursor: Any, migrations: Mapping[int, str] = MIGRATIONS) -> bool:
    """Apply the missing migrations and the functions in one transaction, and tell whether that was needed."""
    cursor.execute(_INTACT)
    if cursor.fetchone()[0]:
        cursor.execute("SELECT version FROM langflow_ha_schema")
        if migrations.keys() <= {version for (version,) in cursor.fetchall()}:
            return False
    steps = (
        f"""DO $step$ BEGIN
        INSERT INTO langflow_ha_schema VALUES ({version}) ON CONFLICT DO NOTHING;
        IF FOUND THEN {statements} END IF; END $step$;"""
        for version, statements in sorted(migrations.items())
    )
    cursor.execute(_PREPARE + "".join(steps) + FUNCTIONS)
    return True


_UNTRACKED = f"""job j WHERE status IN {UNFINISHED}
  AND NOT EXISTS (SELECT FROM langflow_ha_run r WHERE r.job_id = j.job_id AND r.status = j.status::text)"""
# No process claims or watches a job without its copy. Returns their number, and the longest wait of a queued one.
UNTRACKED = f"""
SELECT count(*), coalesce(extract(epoch FROM now() - min(created_timestamp) FILTER (WHERE status = 'queued')), 0)::float8
FROM {_UNTRACKED}
"""
# Copies the jobs that are older than the trigger, some at a time, and returns them.
REPAIR = f"""
WITH ended AS (
  DELETE FROM langflow_ha_run WHERE job_id = ANY (ARRAY(
    SELECT job_id FROM langflow_ha_run r
    WHERE NOT EXISTS (SELECT FROM job j WHERE j.job_id = r.job_id AND j.status IN {UNFINISHED})
    FOR UPDATE SKIP LOCKED)))
UPDATE job SET status = status WHERE job_id = ANY (ARRAY(
  SELECT job_id FROM {_UNTRACKED}
  ORDER BY status DESC, created_timestamp LIMIT 100 FOR NO KEY UPDATE SKIP LOCKED))
RETURNING job_id
"""
