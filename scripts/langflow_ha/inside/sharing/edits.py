"""Check a colleague's save, and record that the flow is co-authored and what each author has lent it."""

import json
from collections.abc import Collection
from typing import Any, NoReturn
from uuid import UUID

from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.sharing import graphs
from langflow_ha.inside.sharing.views import redacted
from langflow_ha.inside.state import shares
from langflow_ha.inside.storage.services import query

OWNERS_FIELDS = ("access_type", "endpoint_name", "mcp_enabled", "a2a_enabled", "locked", "fs_path")
"""They say who reaches or changes a flow."""


def _refuse(detail: str) -> NoReturn:
    """Not 403, on which the editor renews its login."""
    from fastapi import HTTPException

    raise HTTPException(400, detail)


async def _with_trusted_code(session: Any, graph: Any, author: UUID) -> Any:
    """The owner may be an administrator, whose runs execute any code."""
    from langflow.services.database.models.user.model import User
    from lfx.utils.flow_validation import (
        CustomComponentValidationError,
        prepare_flow_build_for_user,
    )

    is_superuser = (await session.get(User, author)).is_superuser
    try:
        return await prepare_flow_build_for_user(graph, is_superuser=is_superuser) or graph
    except CustomComponentValidationError as error:
        _refuse(f"You cannot save this in another user's flow. {error}")


def _check_edit(before: Any, after: Any, owner: str, lent: Collection[str]) -> None:
    """`lent` includes what the editor is putting in."""
    from langflow.services.triggers.reconciliation import find_trigger_nodes

    def foreign(graph: Any) -> set[str]:
        return graphs.unlent(graph, owner, lent) | graphs.used(graph, owner).difference(lent)

    if foreign(after) - foreign(before):
        _refuse("You can put only your own files and knowledge bases into another user's flow.")
    if find_trigger_nodes(after) != find_trigger_nodes(before):
        _refuse("Only the flow's owner can add, change or remove its triggers.")


async def _record(session: Any, flow: Any, before: Any, author: UUID) -> None:
    """This is part of the save's transaction, so no run sees the graph without the record."""
    owner, names = str(flow.user_id), {"flow": flow.id, "owner": flow.user_id}
    if (lent := (await query(session, shares.LENT, **names)).scalar()) is None:
        if author == flow.user_id:
            return
        lent = dict.fromkeys(graphs.used(before, owner), owner)
        # A frozen component would give again what it made of the owner's variables.
        await query(session, shares.FORGET_OUTPUTS, flow=flow.id)
    bases = set((await query(session, shares.BASES, user=author)).scalars())
    own = (graphs.used(graph, str(author), bases) for graph in (before, flow.data))
    lent = graphs.lent_after(lent, str(author), *own)
    if author != flow.user_id:
        _check_edit(before, flow.data, owner, lent)
        flow.data = await _with_trusted_code(session, flow.data, author)
    await query(session, shares.LEND, lent=json.dumps(lent), **names)


async def _save(call: Call, session: Any, stored: Any, change: Any, author: UUID) -> Any:
    before, fields = stored.data, {name: getattr(stored, name) or None for name in OWNERS_FIELDS}
    is_owner, layout = author == stored.user_id, None
    # Opening a flow or moving its boxes makes nobody an author.
    if not is_owner and before and change.data:
        layout = graphs.rearranged(redacted(stored, author).data, change.data)
        change.data = layout or change.data
    saved = await call()
    changed = [name for name, was in fields.items() if (getattr(stored, name) or None) != was]
    if changed and not is_owner:
        _refuse(f"Only the flow's owner can change its {' and '.join(changed)}.")
    if not layout and stored.data != before:
        await _record(session, stored, before, author)
    return saved if is_owner else redacted(stored, author)


async def patch(call: Call, session: Any, db_flow: Any, flow: Any, user_id: UUID) -> Any:
    """The editor saves here."""
    return await _save(call, session, db_flow, flow, user_id)


async def put(call: Call, session: Any, existing_flow: Any, flow: Any, current_user: Any) -> Any:
    """Imports and flows as code save here."""
    return await _save(call, session, existing_flow, flow, current_user.id)


async def create(call: Call, session: Any, user_id: UUID) -> Any:
    """A new flow belongs to its project's owner, who alone may publish it."""
    from langflow.services.database.models.flow.model import Flow

    saved = await call()
    if saved.user_id == user_id:
        return saved
    stored = await session.get(Flow, saved.id)
    for name in OWNERS_FIELDS:
        setattr(stored, name, Flow.model_fields[name].default)
    await _record(session, stored, None, user_id)
    return redacted(stored, user_id)
