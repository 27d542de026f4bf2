"""Let an executing run wait out a database failover. Sending it again would repeat its side effects."""

import asyncio
import time
from collections.abc import Awaitable, Callable
from functools import wraps
from importlib import import_module
from typing import Any

from langflow_ha.inside.config.settings import settings
from langflow_ha.inside.queue.failures import causes
from langflow_ha.inside.queue.model import CURRENT

Call = Callable[..., Awaitable[Any]]
OUTAGE_SECONDS, RETRY_SECONDS = 300.0, 1.0


def may_wait(began: float) -> bool:
    """Tell whether the current task works for a run that has time left."""
    run = CURRENT.get()
    if run is None or run.abandoned:
        return False
    # A client waits for an attached run.
    seconds = OUTAGE_SECONDS if run.claim else settings().database_wait_seconds
    return time.monotonic() < began + seconds


def is_disconnect(error: BaseException | None) -> bool:
    """Tell whether SQLAlchemy reported a broken connection. LangFlow often wraps that error."""
    return any(getattr(cause, "connection_invalidated", False) for cause in causes(error))


def repeated(call: Call) -> Call:
    """Repeat a call whose connection broke. It must do nothing but use the database."""

    @wraps(call)
    async def repeat(*arguments: Any, **options: Any) -> Any:
        began = time.monotonic()
        while True:
            try:
                if "session" not in options or not CURRENT.get():
                    return await call(*arguments, **options)
                # The caller's session could not be used again after an error.
                async with import_module("lfx.services.deps").session_scope() as session:
                    return await call(*arguments, **options | {"session": session})
            except Exception as error:
                if not (is_disconnect(error) and may_wait(began)):
                    raise
            await asyncio.sleep(RETRY_SECONDS)

    return repeat


def wait_for_connections(engine: Any) -> None:
    """Keep asking for a connection while the database is away or the pool is full."""
    from sqlalchemy.exc import TimeoutError as PoolTimeoutError
    from sqlalchemy.util import await_only

    connect = engine.raw_connection

    def raw_connection() -> Any:
        began = time.monotonic()
        while True:
            try:
                return connect()
            except (PoolTimeoutError, engine.dialect.loaded_dbapi.OperationalError):
                if not may_wait(began):
                    raise
            await_only(asyncio.sleep(RETRY_SECONDS))

    engine.raw_connection = raw_connection
