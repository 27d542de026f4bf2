"""Wait before a transaction while the primary is about to stop, so that a switchover interrupts none.

Patroni holds the lock from just before it stops PostgreSQL (`node/patroni/patroni_drain.py`). The wait replaces the
pool's test of a connection, so it adds no round trip, and the pool reconnects when the stop ends it.
"""

import asyncio
import threading
import time
from collections.abc import Callable
from contextlib import closing
from contextvars import ContextVar
from typing import Any

GATE = 7_812_738_666_512_280_684
PASS = f"SELECT pg_catalog.pg_advisory_xact_lock_shared({GATE})"
# Patroni sees from the key that this connection is in use.
SKIP = f"SELECT {GATE}"
# A refused connection has no SQLSTATE.
STOPPING = ("is shutting down", "administrator command")
STOP_SECONDS, RETRY_SECONDS = 4.0, 0.2
_TAKEN: ContextVar[tuple[dict[str, bool], ...]] = ContextVar("taken", default=())
"""The connections that this task, or the one that started it, has taken."""


def _holds_up_others() -> bool:
    """The switchover waits for a task's first connection, and a helper thread may block the loop of all tasks."""
    in_helper = threading.current_thread() is not threading.main_thread()
    return in_helper or any(use["open"] for use in _TAKEN.get())


def _test(connection: Any) -> None:
    autocommit, connection.autocommit = connection.autocommit, True
    with closing(connection.cursor()) as cursor:
        cursor.execute(SKIP if _holds_up_others() else PASS)
    connection.autocommit = autocommit


class Stop:
    """Remembers for some seconds that the primary was told to stop."""

    def __init__(self) -> None:
        self._until = 0.0

    def note(self, error: Exception) -> None:
        if any(sign in str(error) for sign in STOPPING):
            self._until = time.monotonic() + STOP_SECONDS

    def is_recent(self) -> bool:
        return time.monotonic() < self._until


STOP = Stop()


class Reconnects:
    """Repeats the connects that fail just after the primary was told to stop.

    The backend proxy makes connections wait only from its next check. Until then the stopping primary refuses or cuts them.
    """

    def __init__(self, connect: Callable[..., Any], refused: type[Exception]) -> None:
        self._connect, self._refused = connect, refused

    def __call__(self, *arguments: Any, **options: Any) -> Any:
        from sqlalchemy.util import await_only

        latest = time.monotonic() + STOP_SECONDS
        while True:
            try:
                return self._connect(*arguments, **options)
            except self._refused as error:
                STOP.note(error)
                if time.monotonic() > latest or not STOP.is_recent():
                    raise
            await_only(asyncio.sleep(RETRY_SECONDS))


def install(engine: Any) -> None:
    """Test each connection of a SQLAlchemy engine at the gate, also a new one. Use it instead of `pool_pre_ping`."""
    from sqlalchemy import event
    from sqlalchemy.exc import InvalidatePoolError

    refused = engine.dialect.loaded_dbapi.OperationalError
    engine.dialect.connect = Reconnects(engine.dialect.connect, refused)

    def taken(connection: Any, record: Any, _proxy: Any) -> None:
        try:
            _test(connection)
        except refused as error:
            STOP.note(error)
            raise InvalidatePoolError(str(error)) from error
        record.info["use"] = use = {"open": True}
        _TAKEN.set((*(earlier for earlier in _TAKEN.get() if earlier["open"]), use))

    def returned(_connection: Any, record: Any, *_error: object) -> None:
        record.info.get("use", {})["open"] = False

    event.listen(engine, "checkout", taken)
    event.listen(engine, "checkin", returned)
    event.listen(engine, "invalidate", returned)
