"""Let LangFlow's transactions end before a switchover stops the primary, and hold back new ones.

LangFlow passes a shared advisory lock whenever it takes a connection (`inside/database/switchover_gate.py`). Those that wait there
when PostgreSQL stops have done nothing yet, so they connect to the new primary and go on.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable
from contextlib import ExitStack, closing
from typing import Any

GATE = 7_812_738_666_512_280_684
"""The lock's key, which LangFlow's side has too."""
ATTEMPTS, ATTEMPT_SECONDS, REST_SECONDS, STEP_SECONDS = 5, 0.6, 1.5, 0.02
"""If a transaction does not end in time, the others go on for a while, so that no pause gets long."""
DATABASES = "SELECT datname FROM pg_database WHERE datallowconn AND NOT datistemplate AND datname <> 'postgres'"
OLD_SECONDS = 5
"""An older transaction, such as a backup's, would not end soon."""
# An idle session that has just passed the gate is about to begin.
UNDER_WAY = f"""
SELECT count(*) FROM pg_stat_activity
WHERE backend_type = 'client backend' AND datname <> 'postgres' AND pid <> ALL (%s)
  AND wait_event IS DISTINCT FROM 'advisory'
  AND (state <> 'idle' OR query LIKE '%%{GATE}%%')
  AND coalesce(xact_start, state_change) > now() - make_interval(secs => %s)
"""  # noqa: S608 - a constant
Connect = Callable[..., Any]
"""Opens a connection to `dbname`, with autocommit. Its search path is pg_catalog alone, so no owner's code runs."""
_log = logging.getLogger("patroni.ha")


def _rows(connection: Any, statement: str, *values: object) -> list[Any]:
    with connection.cursor() as cursor:
        cursor.execute(statement, values or None)
        return list(cursor.fetchall())


def _ended(admin: Any, own: list[int]) -> bool:
    deadline = time.monotonic() + ATTEMPT_SECONDS
    while _rows(admin, UNDER_WAY, own, OLD_SECONDS)[0][0]:
        if time.monotonic() > deadline:
            return False
        time.sleep(STEP_SECONDS)
    return True


def drain(connect: Connect, held: ExitStack) -> None:
    """Close the gates until `held` ends, and return when no transaction is under way, or after the last attempt."""
    with closing(connect(dbname="postgres")) as admin:
        names = [name for (name,) in _rows(admin, DATABASES)]
        gates = [held.enter_context(closing(connect(dbname=name))) for name in names]
        own = [_rows(gate, "SELECT pg_backend_pid()")[0][0] for gate in gates]
        for attempt in range(1, ATTEMPTS + 1):
            for gate in gates:
                _rows(gate, f"SELECT pg_advisory_lock({GATE})")
            _log.info("Holding back new transactions, attempt %s", attempt)
            if _ended(admin, own):
                _log.info("No transaction is under way")
                return
            if attempt < ATTEMPTS:
                for gate in gates:
                    _rows(gate, "SELECT pg_advisory_unlock_all()")
                time.sleep(REST_SECONDS)
        _log.warning("Transactions are still under way; the switchover ends them")


def draining(stop: Callable[..., Any], connect: Connect) -> Callable[..., Any]:
    """Return a `Postgresql.stop` that drains first if it is for a switchover."""

    def wrapper(postgresql: Any, *arguments: Any, **options: Any) -> Any:
        # A failing primary, a restart and the end of Patroni each lack one of these.
        if not all(map(options.get, ("checkpoint", "before_shutdown", "on_shutdown"))):
            return stop(postgresql, *arguments, **options)
        with ExitStack() as held:
            postgresql.checkpoint(timeout=options.get("stop_timeout"))
            try:
                drain(
                    lambda **which: connect(**postgresql.connection_pool.conn_kwargs | which), held
                )
            except Exception:  # The switchover was decided, and must go on.
                _log.exception("Could not wait for the transactions under way")
            return stop(postgresql, *arguments, **options | {"checkpoint": False})

    return wrapper
