"""Read the queued runs from LangFlow's `job` table, with the process that accepted each.

The kit's trigger adds two fields that LangFlow 1.13 omits to a background run's free-form `job_metadata`:

- On INSERT, the accepting process. LangFlow records an owner only when the run starts. The trigger copies the connection's
  `application_name`, which `langflow.service` sets to `langflow/<invocation ID>/<node>`.
- On the change from `queued` to `in_progress`, a first heartbeat. LangFlow writes its own in a separate transaction
  (langflow/services/background_execution/runner.py, `run`), and an executing run without one counts as lost. Any node's watchdog that
  checked between the two transactions would fail a run that had just started.

The trigger never makes a statement fail. Its definition names no column, so it blocks no migration.
"""

from __future__ import annotations

from typing import Any

from langflow_ha.node.background_runs.model import Queued
from langflow_ha.node.runtime.database import Connection

NAME = "langflow_ha_job"
"""Name of the trigger and of its function."""
KEY = "langflow_ha_accepted_by"
VERSION = "1"
"""Increase this with every change to `_MARK`, so that an outdated trigger is replaced."""
MOST_RUNS = 5000

_MARK = f"""
CREATE OR REPLACE FUNCTION {NAME}() RETURNS trigger LANGUAGE plpgsql AS $body$
BEGIN
  IF NOT coalesce(NEW.job_metadata::jsonb ? 'request', false) THEN
    RETURN NEW;
  END IF;
  IF TG_OP = 'INSERT' AND NEW.status = 'queued' THEN
    NEW.job_metadata := NEW.job_metadata::jsonb
      || jsonb_build_object('{KEY}', current_setting('application_name'));
  ELSIF TG_OP = 'UPDATE' AND OLD.status = 'queued' AND NEW.status = 'in_progress' THEN
    NEW.job_metadata := NEW.job_metadata::jsonb || jsonb_build_object('heartbeat_at',
      to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"+00:00"'));
  END IF;
  RETURN NEW;
EXCEPTION WHEN OTHERS THEN
  RETURN NEW;
END $body$;
CREATE OR REPLACE TRIGGER {NAME} BEFORE INSERT OR UPDATE ON job FOR EACH ROW EXECUTE FUNCTION {NAME}();
COMMENT ON TRIGGER {NAME} ON job IS '{VERSION}';
"""
# Serialize the installation: concurrent CREATE OR REPLACE statements fail on one of the nodes.
_ONE_AT_A_TIME = f"SELECT pg_advisory_xact_lock(hashtext('{NAME}'))"
_MARKED = f"""
SELECT pg_is_in_recovery(), to_regclass('job') IS NOT NULL,
  (SELECT obj_description(oid, 'pg_trigger') FROM pg_trigger
   WHERE tgname = '{NAME}' AND tgrelid = to_regclass('job'))
"""  # noqa: S608 - constants
_QUEUED = f"""
SELECT job_id::text, coalesce(user_id::text, ''), coalesce(job_metadata::jsonb ->> '{KEY}', ''),
  job_metadata::jsonb ? 'owner'
FROM job
WHERE status = 'queued' AND type = 'workflow' AND job_metadata::jsonb ? 'request'
ORDER BY created_timestamp LIMIT {MOST_RUNS}
"""  # noqa: S608 - constants


class Database:
    """Reads the queue and keeps the trigger installed. Not thread-safe."""

    def __init__(self, url: str, timeout: float) -> None:
        self._connection = Connection(url, timeout)

    def queued(self) -> tuple[Queued, ...]:
        """Return the queued background runs, oldest first, and install the trigger if it is missing or outdated.

        Raises OSError with the server's message.
        """
        with self._connection.cursor() as cursor:
            cursor.execute(_MARKED)
            standby, table_exists, mark = cursor.fetchone()
            if standby:
                raise OSError("it is a standby")
            if not table_exists:
                return ()
            if mark != VERSION:
                self._mark(cursor)
            cursor.execute(_QUEUED)
            return tuple(Queued(*row) for row in cursor.fetchall())

    def _mark(self, cursor: Any) -> None:
        cursor.execute("BEGIN")
        cursor.execute(_ONE_AT_A_TIME)
        cursor.execute(_MARK)
        cursor.execute("COMMIT")
