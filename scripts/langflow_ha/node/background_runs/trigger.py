"""The kit's trigger on LangFlow's `job` table. Its definition names no column, so it blocks no migration.

It records in `job_metadata` which process a row depends on, from the connection's `application_name`. That covers
a run until its first heartbeat, and the runs of processes that predate the shared queue.

Such a process starts a run without checking its status. So the trigger refuses its updates of a row that was taken
from it, and the error keeps the run from starting twice. It makes no other statement fail.
"""

from __future__ import annotations

NAME = "langflow_ha_job"
"""Name of the trigger and of its function."""
VERSION = 3
"""Increase this with every change to the function, so that an outdated one is replaced."""

# The lock is needed because concurrent CREATE OR REPLACE statements fail. The comment stays at 1 because daemons of
# earlier releases put their own function back if it differs.
INSTALL = f"""
SELECT pg_advisory_xact_lock(hashtext('{NAME}'));
CREATE OR REPLACE FUNCTION {NAME}() RETURNS trigger LANGUAGE plpgsql AS $body$
-- version {VERSION}
DECLARE
  process text := current_setting('application_name');
  meta jsonb;
BEGIN
  meta := coalesce(nullif(NEW.job_metadata::jsonb, 'null'), '{{}}');
  IF OLD.job_metadata::jsonb #>> '{{langflow_ha,taken_from}}' = process THEN
    IF OLD.status <> 'queued' OR meta #>> '{{langflow_ha,claim}}' IS NULL THEN
      RAISE object_in_use USING MESSAGE = 'job ' || OLD.job_id || ' no longer belongs to this process';
    END IF;
    -- A process that claims runs needs no such fence.
    meta := meta #- '{{langflow_ha,taken_from}}';
  END IF;
  IF process NOT LIKE 'langflow/%' THEN
    RETURN NEW;
  ELSIF NEW.status = 'in_progress' AND OLD.status IS DISTINCT FROM NEW.status THEN
    IF meta ->> 'langflow_ha_run_by' <> process THEN
      meta := meta - 'langflow_ha_pid';
    END IF;
    -- The watchdog of an older process fails a background run that has no heartbeat yet.
    IF meta ? 'request' THEN
      meta := meta || jsonb_build_object('heartbeat_at',
        to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"+00:00"'));
    END IF;
    NEW.job_metadata := meta || jsonb_build_object('langflow_ha_run_by', process);
  ELSIF NEW.status = 'in_progress' AND NOT meta ? 'langflow_ha_run_by'
    AND OLD.job_metadata::jsonb ? 'langflow_ha_run_by' THEN
    -- LangFlow's first heartbeat can write back the metadata that it read before the start.
    NEW.job_metadata := meta || jsonb_build_object('langflow_ha_run_by', OLD.job_metadata::jsonb -> 'langflow_ha_run_by');
  ELSIF NEW.status = 'queued' AND NOT meta ? 'langflow_ha'
    AND (TG_OP = 'INSERT' OR meta ->> 'owner' <> coalesce(OLD.job_metadata::jsonb ->> 'owner', '')) THEN
    NEW.job_metadata := meta || jsonb_build_object('langflow_ha_accepted_by', process);
  END IF;
  RETURN NEW;
EXCEPTION
  WHEN object_in_use THEN RAISE;
  WHEN OTHERS THEN RETURN NEW;
END $body$;
CREATE OR REPLACE TRIGGER {NAME} BEFORE INSERT OR UPDATE ON job FOR EACH ROW EXECUTE FUNCTION {NAME}();
COMMENT ON TRIGGER {NAME} ON job IS '1';
"""  # noqa: S608 - constants
INSTALLED_VERSION = f"""
SELECT substring(prosrc FROM '-- version ([0-9]+)')::int FROM pg_proc
WHERE oid = (SELECT tgfoid FROM pg_trigger WHERE tgname = '{NAME}' AND tgrelid = to_regclass('job'))
"""  # noqa: S608 - constants
