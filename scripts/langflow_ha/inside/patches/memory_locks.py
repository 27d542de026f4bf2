"""Release the lock of a chat that a memory base has taken in.

The lock belongs to a connection. LangFlow takes it through a session whose commit returns that connection to the pool,
and then releases it on another one. A session of its own, which never commits, keeps its connection, also in PgBouncer.
"""

from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

HOLDER = "langflow_ha_lock_holder"


async def through(holder: Any, call: Call) -> None:
    """After an error the connection may have the lock, so it must not return to the pool."""
    try:
        await call(db=holder)
    except BaseException:
        await holder.invalidate()
        raise


async def lock(call: Call, db: Any) -> None:
    """Take the lock through a session of its own."""
    holder = import_module("sqlalchemy.ext.asyncio").AsyncSession(db.bind)
    await through(holder, call)
    db.info[HOLDER] = holder


async def unlock(call: Call, db: Any) -> None:
    """Release the lock through the session that has it."""
    async with db.info.pop(HOLDER) as holder:
        await through(holder, call)


PATCHES = [
    Patch(
        target="langflow.services.memory_base.task",
        wraps={"_pg_advisory_lock": lock, "_pg_advisory_unlock": unlock},
        kind="correctness",
        reason="After a chat's first ingestion, later ones would wait for its lock until they time out.",
    )
]
