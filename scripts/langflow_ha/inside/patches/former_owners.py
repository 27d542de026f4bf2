"""Keep a deleted flow's files from the next user who creates a flow with its ID.

LangFlow stores them under that ID and never deletes them, which a restore of the flow relies on. Exports and the links
of public flows show the ID.
"""

from types import ModuleType
from typing import Any
from uuid import UUID

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import services

RECORD = """
INSERT INTO langflow_ha_former_owner SELECT id, user_id FROM flow WHERE id = :flow AND user_id IS NOT NULL
ON CONFLICT (flow_id) DO UPDATE SET user_id = excluded.user_id
"""
HAS_TABLE = "SELECT to_regclass('langflow_ha_former_owner') IS NOT NULL"
WAS_ANOTHERS = "SELECT 1 FROM langflow_ha_former_owner WHERE flow_id = :flow AND user_id <> :user"
FOLDERS = ("{}", "flow-{}")
"""Of a flow's files, before and since LangFlow 1.13.1."""


async def record_owner(call: Call, session: Any, flow_id: UUID) -> Any:
    """Use the transaction of the deletion."""
    await services.query(session, RECORD, flow=flow_id)
    return await call()


def apply(module: ModuleType) -> None:
    """Check each new row, whichever route creates it."""
    from fastapi import HTTPException
    from sqlalchemy import event, text
    from sqlalchemy.util import await_only

    def refuse_anothers_files(_mapper: object, connection: Any, flow: Any) -> None:
        # A start creates flows before the kit's tables.
        if not flow.user_id or not connection.execute(text(HAS_TABLE)).scalar():
            return
        if connection.execute(text(WAS_ANOTHERS), {"flow": flow.id, "user": flow.user_id}).first():
            listings = (services.storage().list_files(name.format(flow.id)) for name in FOLDERS)
            if any(map(await_only, listings)):
                detail = f"The ID {flow.id} holds the files of another user's deleted flow. Leave out the flow's id."
                raise HTTPException(400, detail)

    event.listen(module.Flow, "before_insert", refuse_anothers_files)


PATCHES = [
    Patch(
        target="langflow.api.utils.flow_utils",
        wraps={"cascade_delete_flow": record_owner},
        kind="security",
        reason="Nothing would tell whose files a deleted flow has left.",
    ),
    Patch(
        target="langflow.services.database.models.flow.model",
        needs=("Flow", "langflow.services.storage.service:StorageService.list_files"),
        kind="security",
        reason="Whoever imports a deleted flow would get the files that were attached to its chats.",
        apply=apply,
    ),
]
