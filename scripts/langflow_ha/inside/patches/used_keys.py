"""Store when an API key was last used, to the minute.

LangFlow's own tracking is off, because it locks the key's row in every request.
"""

import time
from typing import Any
from uuid import UUID

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.storage.services import query

# The request waits neither for another's lock nor for a standby.
STORE = """
UPDATE apikey SET last_used_at = now() WHERE id = (SELECT id FROM apikey WHERE id = :key FOR NO KEY UPDATE SKIP LOCKED)
RETURNING set_config('synchronous_commit', 'off', true)
"""
_stored: dict[UUID, float] = {}


async def store_use(call: Call) -> Any:
    """A key that is valid stays so if the time cannot be stored."""
    from langflow.services.deps import session_scope
    from sqlalchemy.exc import SQLAlchemyError

    found, minute = await call(), time.monotonic() // 60
    if found and (key := found.api_key_id) and _stored.get(key) != minute:
        _stored[key] = minute
        try:
            async with session_scope() as session:
                await query(session, STORE, key=key)
        except SQLAlchemyError as error:
            log(f"a key's last use was not stored: {type(error).__name__}", "API keys")
    return found


PATCHES = [
    Patch(
        target="langflow.services.database.models.api_key.crud",
        wraps={"authenticate_api_key": store_use},
        needs=("ApiKeyAuthResult.api_key_id",),
        kind="convenience",
        reason="Every API key would look as if it had never been used.",
    )
]
