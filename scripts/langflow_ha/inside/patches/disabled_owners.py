"""Stop the public flows of a disabled user."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def require_active_owner(call: Call, flow: Any) -> Any:
    """A visitor gets the same answer as for a private flow."""
    from fastapi import HTTPException
    from langflow.services.authorization.public_access import PUBLIC_FLOW_NOT_FOUND_DETAIL
    from langflow.services.database.models.user.model import User
    from langflow.services.deps import session_scope

    visitor = await call()
    async with session_scope() as session:
        owner = flow.user_id and await session.get(User, flow.user_id)
        if owner and not owner.is_active:
            raise HTTPException(404, PUBLIC_FLOW_NOT_FOUND_DETAIL)
    return visitor


PATCHES = [
    Patch(
        target="langflow.services.authorization.public_access",
        wraps={"authorize_public_flow_access": require_active_owner},
        needs=("PUBLIC_FLOW_NOT_FOUND_DETAIL",),
        kind="security",
        reason="A disabled user's public flow would go on answering.",
    )
]
