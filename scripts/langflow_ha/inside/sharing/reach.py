"""Let a request see other users' rows once it has named one that is shared with its user.

LangFlow has one switch for that. Left on, it would give an endpoint's name to whoever took it first, and answer 403
where a user now gets 404. So it is off in each request until `widen` turns it on, and the policy then decides.
"""

from collections.abc import Iterable
from contextvars import ContextVar
from typing import Any
from uuid import UUID

from langflow_ha.inside.config.settings import settings
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.sharing.levels import Grants, Place
from langflow_ha.inside.state import shares
from langflow_ha.inside.storage.services import query

_KINDS = {"flow": "flow", "folder": "project"}
"""By table."""
_widened = ContextVar("langflow_ha_widened", default=False)
_closed = ContextVar("langflow_ha_closed", default=False)


def widened() -> bool:
    """Tell whether LangFlow's queries may return other users' rows."""
    return _widened.get() and not _closed.get()


async def grants(session: Any, user: UUID) -> Grants:
    """Read what is shared with a user."""
    return Grants(
        user, await query(session, shares.GRANTS, user=user) if settings().sharing else ()
    )


async def places(session: Any, kind: str, ids: Iterable[UUID]) -> list[Place]:
    """Read the flows or projects that exist."""
    return [Place(kind, *row) for row in await query(session, shares.PLACES[kind], ids=list(ids))]


async def widen(session: Any, user: UUID, kind: str, id_: UUID) -> bool:
    """Widen the request if a flow or project is shared with its user, and tell whether it is."""
    others = [place for place in await places(session, kind, [id_]) if place.owner != user]
    if shared := bool(others and (await grants(session, user)).shares(others[0])):
        _widened.set(True)
    return shared


async def fetch(call: Call, session: Any, model: Any, resource_id: UUID, owner_id: UUID) -> Any:
    """Most routes find their flow or project here. An owner's request costs no further query."""
    if (found := await call()) is None and (kind := _KINDS.get(model.__tablename__)):
        return await call() if await widen(session, owner_id, kind, resource_id) else None
    return found


async def fetch_to_run(
    call: Call, flow_id_or_name: str, user_id: Any, widen_for_shares: bool
) -> Any:
    """An endpoint's name always means the caller's own flow."""
    from fastapi import HTTPException
    from langflow.services.deps import session_scope

    try:
        return await call(widen_for_shares=False)
    except HTTPException as missing:
        try:
            user, flow = UUID(str(user_id)), UUID(flow_id_or_name)
        except ValueError:
            raise missing from None
        async with session_scope() as session:
            shared = widen_for_shares and await widen(session, user, "flow", flow)
        if not shared:
            raise
    return await call()


async def fetch_several(call: Call, flow_ids: list[UUID], user: Any, db: Any) -> Any:
    """Flows that the user cannot see are left out, like missing ones."""
    granted, found = await grants(db, user.id), await places(db, "flow", flow_ids)
    if not any(map(granted.shares, found)):
        return await call()
    _widened.set(True)
    return await call(flow_ids=[p.id for p in found if p.owner == user.id or granted.shares(p)])


async def own_only(call: Call) -> Any:
    """Keep a route for the owner, whatever is shared."""
    token = _closed.set(True)
    try:
        return await call()
    finally:
        _closed.reset(token)
