"""Refuse a flow whose ID is a user's. LangFlow stores the files of both under the bare ID."""

from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch


def apply(module: ModuleType) -> None:
    """Check each new row, whichever route creates it."""
    from fastapi import HTTPException
    from sqlalchemy import event

    def refuse_a_users_id(_mapper: object, connection: Any, flow: Any) -> None:
        users = module.Flow.metadata.tables["user"]
        if connection.execute(users.select().where(users.c.id == flow.id)).first():
            raise HTTPException(400, "A flow cannot have the ID of a user. Leave out its id.")

    event.listen(module.Flow, "before_insert", refuse_a_users_id)


PATCHES = [
    Patch(
        target="langflow.services.database.models.flow.model",
        needs=("Flow", "langflow.services.database.models.user.model:User.id"),
        kind="security",
        reason="A user could read and delete another user's files through a flow with that user's ID.",
        apply=apply,
        until=("1.13.1",),
    )
]
