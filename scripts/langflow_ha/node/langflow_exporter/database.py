"""LangFlow's tables `trace` (a row per finished run) and `job` (background runs).

`trace` has no index by time, and the kit adds none: LangFlow compares indexes with its models at every start and
refuses to run when they differ. Each poll therefore scans the table, and its cost grows with the table. `decide.py` spaces polls
accordingly, and the statement timeout grows with the table. The connection is read-only.
"""

from __future__ import annotations

from datetime import UTC, datetime

from langflow_ha.node.langflow_exporter import users
from langflow_ha.node.langflow_exporter.model import Pending, Poll, Question, Run
from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.database import Connection

MOST_PENDING = 20_000
"""Two states for each of 10,000 flows."""
BYTES_PER_TIMEOUT = 16 * 2**20
"""Each this many bytes of `trace` add one more timeout, so that only a stalled scan is cancelled."""
NAME = 64
"""Maximum length of a flow's name in the metrics."""

# Old releases wrote the status in capitals, and times without a time zone. The time is an untyped literal, which takes the column's type, so
# that no row needs a conversion.
_RUNS = f"""
SELECT t.id::text, t.flow_id::text, coalesce(left(f.name, {NAME}), ''), extract(epoch FROM t.end_time)::float8,
  t.total_latency_ms / 1000.0::float8, lower(t.status::text) = 'ok', coalesce(t.total_tokens, 0)
FROM trace t LEFT JOIN flow f ON f.id = t.flow_id
WHERE t.end_time >= %s
ORDER BY t.end_time LIMIT %s
"""  # noqa: S608 - constants
# Only runs with a stored request wait in the queue. Other runs are `queued` briefly, or until langflow-ha-runs fails
# them. A retried run has waited since its `not_before`.
PENDING = f"""
SELECT j.flow_id::text, coalesce(left(f.name, {NAME}), ''),
  CASE j.status::text WHEN 'queued' THEN 'queued' ELSE 'running' END, count(*),
  greatest(0, extract(epoch FROM clock_timestamp() - min(coalesce(
    to_timestamp((j.job_metadata::jsonb #>> '{{langflow_ha,not_before}}')::float8), j.created_timestamp))))::float8
FROM job j LEFT JOIN flow f ON f.id = j.flow_id
WHERE j.status IN ('queued', 'in_progress') AND j.type = 'workflow'
  AND (j.status <> 'queued' OR j.job_metadata::jsonb ?| ARRAY['request', 'langflow_ha'])
GROUP BY 1, 2, 3 ORDER BY 4 DESC LIMIT {MOST_PENDING}
"""  # noqa: S608 - constants
_THERE = """
SELECT to_regclass('trace') IS NOT NULL AND to_regclass('job') IS NOT NULL,
  extract(epoch FROM clock_timestamp())::float8, coalesce(pg_relation_size(to_regclass('trace')), 0)
"""


class Database:
    """Queries on the two tables, for use by a single thread."""

    def __init__(self, url: str, timeout: float, most_runs: int, clock: Clock) -> None:
        self._connection = Connection(
            url,
            timeout,
            timezone="UTC",
            # One process and no compilation, so that a poll's duration bounds its CPU time.
            max_parallel_workers_per_gather="0",
            jit="off",
        )
        self._timeout = timeout
        self._most_runs = most_runs
        self._clock = clock

    def look(self, question: Question) -> Poll:
        """Poll the database, and return an error in the result instead of raising it."""
        started = self._clock()
        try:
            with self._connection.cursor() as cursor:
                started = self._clock()  # connecting does not count as query time
                # Not at the login, where libpq would take an external database for a standby.
                cursor.execute("SET default_transaction_read_only = on")
                cursor.execute(_THERE)
                table_exists, now, size = cursor.fetchone()
                timeout = self._timeout * (1 + size // BYTES_PER_TIMEOUT)
                cursor.execute("SET statement_timeout = %s", (round(1000 * timeout),))
                runs: tuple[Run, ...] = ()
                pending: tuple[Pending, ...] = ()
                if table_exists and question.since is not None:
                    since = datetime.fromtimestamp(question.since, UTC).isoformat()
                    cursor.execute(_RUNS, (since, self._most_runs))
                    runs = tuple(Run(*row) for row in cursor.fetchall())
                if table_exists:
                    cursor.execute(PENDING)
                    pending = tuple(Pending(*row) for row in cursor.fetchall())
                of_users = users.read(cursor, now) if table_exists and question.users else None
        except ConnectionError as error:
            # Waiting for a connection puts no load on the database, so it does not delay the next poll.
            return Poll(self._clock(), 0.0, error=str(error))
        except OSError as error:
            return Poll(started, self._clock() - started, error=str(error))
        full = len(runs) >= self._most_runs
        return Poll(started, self._clock() - started, "", now, runs, full, pending, of_users)
