"""Leave out of LangFlow's answers what a colleague must not see."""

from dataclasses import replace
from typing import Any
from uuid import UUID

from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.sharing.reach import widen, widened


def redacted(flow: Any, user: UUID) -> Any:
    """Return a flow without the secrets that its owner has typed into it, unless it is the user's."""
    from langflow.api.v1.flows import _flow_read_for_caller

    return _flow_read_for_caller(flow, user)


async def project(call: Call, session: Any, project_id: UUID, current_user: Any) -> Any:
    """A project's `auth_settings` can have the credentials of its MCP server."""
    shared = await widen(session, current_user.id, "project", project_id)
    found = await call()
    if shared:
        getattr(found, "folder", found).auth_settings = None
    return found


async def projects(call: Call) -> Any:
    """The same for the list."""
    for listed in (found := await call()):
        if not listed.is_owner:
            listed.auth_settings = None
    return found


async def fork(call: Call, flow: Any, current_user: Any) -> Any:
    """A copy is made from what its maker sees."""
    return await call(flow=redacted(flow, current_user.id))


async def messages(
    call: Call, session: Any, current_user: Any, flow_id: UUID | None, end_user_id: str | None
) -> Any:
    """A colleague sees only their own chats."""
    shared = flow_id and await widen(session, current_user.id, "flow", flow_id)
    return await call(end_user_id=str(current_user.id) if shared else end_user_id)


async def chats(
    call: Call,
    session: Any,
    current_user: Any,
    flow_id: UUID | None,
    limit: int | None,
    offset: int | None,
) -> Any:
    """The same for the chats' names."""
    from langflow.api.v1.monitor import MessageTable, _paged_session_ids_stmt, select

    if not (flow_id and await widen(session, current_user.id, "flow", flow_id)):
        return await call()
    own = select(MessageTable.session_id).filter_by(flow_id=flow_id, user_id=current_user.id)
    return list(await session.exec(_paged_session_ids_stmt(own, limit=limit, offset=offset)))


def playground(call: Call, parsed: Any, flow: Any, current_user: Any) -> Any:
    """LangFlow sends a colleague neither the chat nor the components' outputs. Only the latter can have a secret."""
    checked = call()
    if not widened() or parsed.mode != "stream":
        return checked
    has_secrets = redacted(flow, current_user.id).data != flow.data
    return replace(
        checked,
        emit_v1_side_channel=parsed.emit_v1_side_channel,
        expose_graph_state=parsed.expose_graph_state and not has_secrets,
    )


async def live_feed(call: Call, auth: Any) -> Any:
    """A webhook's feed shows the owner's runs."""
    from fastapi import HTTPException

    if auth.flow.user_id != auth.user.id:
        raise HTTPException(404, "Only a flow's owner can watch its webhooks.")
    return await call()
