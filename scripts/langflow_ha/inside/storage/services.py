"""Access to LangFlow's services, which are imported late."""

import asyncio
from collections.abc import Coroutine
from hashlib import sha256
from importlib import import_module
from typing import Any

LOCK_SECONDS = 60
POLL_SECONDS = 0.05


def settings() -> Any:
    """Return LangFlow's settings."""
    return import_module("lfx.services.deps").get_settings_service().settings


def storage() -> Any:
    """Return the storage service."""
    return import_module("lfx.services.deps").get_storage_service()


def uses_bucket() -> bool:
    """Tell whether uploads are in object storage."""
    return bool(settings().storage_type == "s3")


def wait(work: Coroutine[Any, Any, Any]) -> Any:
    """Run a coroutine from synchronous code."""
    return import_module("lfx.utils.async_helpers").run_until_complete(work)


def lock_key(name: str) -> int:
    """Return the number of a PostgreSQL advisory lock."""
    return int.from_bytes(sha256(name.encode()).digest()[:8], signed=True)


async def query(session: Any, statement: str, **values: object) -> Any:
    """Execute SQL with bound values."""
    return await session.exec(import_module("sqlalchemy").text(statement), params=values)


async def lock(session: Any, key: int, file: str) -> None:
    """Lock a file until the transaction ends. This polls, because admission control counts slow statements."""
    for _ in range(int(LOCK_SECONDS / POLL_SECONDS)):
        if (await query(session, "SELECT pg_try_advisory_xact_lock(:key)", key=key)).scalar():
            return
        await asyncio.sleep(POLL_SECONDS)
    raise TimeoutError(f"Others are still writing {file!r}. Try again.")


async def take_turn(session: Any, key: str, subject: str) -> None:
    """Do as `lock` for a request, which gets 503 if the wait is too long."""
    try:
        await lock(session, lock_key(key), subject)
    except TimeoutError as error:
        refusal = import_module("fastapi").HTTPException(503, str(error), {"Retry-After": "1"})
        raise refusal from error
