"""Wait before a transaction while the primary is about to stop, so that a switchover interrupts none.

Patroni holds the lock from just before it stops PostgreSQL (`roles/postgresql/files/patroni_drain.py`). The wait replaces the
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
STOP_SECONDS, RETRY_SECONDS = 3.0, 0.2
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


def _outlasting_a_stop(connect: Callable[..., Any], refused: type[Exception]) -> Callable[..., Any]:
    """The backend proxy makes connections wait only from its next check. Until then they reach the stopping primary."""
    from sqlalchemy.util import await_only

    def wrapper(*arguments: Any, **options: Any) -> Any:
        began, stopping = time.monotonic(), False
        while True:
            try:
                return connect(*arguments, **options)
            except refused as error:
                stopping = stopping or any(sign in str(error) for sign in STOPPING)
                if not stopping or time.monotonic() > began + STOP_SECONDS:
                    raise
            await_only(asyncio.sleep(RETRY_SECONDS))

    return wrapper


def install(engine: Any) -> None:
    """Test each connection of a SQLAlchemy engine at the gate, also a new one. Use it instead of `pool_pre_ping`."""
    from sqlalchemy import event
    from sqlalchemy.exc import InvalidatePoolError

    refused = engine.dialect.loaded_dbapi.OperationalError

    def taken(connection: Any, record: Any, _proxy: Any) -> None:
        try:
            _test(connection)
        except refused as error:
            raise InvalidatePoolError(str(error)) from error
        record.info["use"] = use = {"open": True}
        _TAKEN.set((*(earlier for earlier in _TAKEN.get() if earlier["open"]), use))

    def returned(_connection: Any, record: Any, *_error: object) -> None:
        record.info.get("use", {})["open"] = False

    engine.dialect.connect = _outlasting_a_stop(engine.dialect.connect, refused)
    event.listen(engine, "checkout", taken)
    event.listen(engine, "checkin", returned)
    event.listen(engine, "invalidate", returned)
