"""Let requests that could take the same name wait for each other. LangFlow looks for the name first, and stores it later."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import services

# A variable may keep its name, because earlier releases could store one twice.
TAKEN = """
SELECT count(*) > 0 AND count(*) FILTER (WHERE id = :id) = 0 FROM variable WHERE user_id = :user AND name = :name
"""


async def _take(session: Any, user: object, name: str, variable: object = None) -> None:
    from fastapi import HTTPException

    await services.take_turn(session, f"variable/{user}/{name}", name)
    if (await services.query(session, TAKEN, id=variable, user=user, name=name)).scalar():
        raise HTTPException(400, "Variable name already exists")


async def create_variable(call: Call, user_id: object, name: str, session: Any) -> Any:
    """The table has no unique index."""
    await _take(session, user_id, name)
    return await call()


async def rename_variable(
    call: Call, user_id: object, variable_id: object, variable: Any, session: Any
) -> Any:
    """LangFlow does not look for the new name at all."""
    if variable.name:
        await _take(session, user_id, variable.name, variable_id)
    return await call()


async def create_project(call: Call, session: Any, project: Any, current_user: Any) -> Any:
    """LangFlow numbers the later projects of a name, so any two of a user's can collide."""
    await services.take_turn(session, f"project/{current_user.id}", project.name)
    return await call()


PATCHES = [
    Patch(
        target="langflow.services.variable.service",
        wraps={
            "DatabaseVariableService.create_variable": create_variable,
            "DatabaseVariableService.update_variable_fields": rename_variable,
        },
        kind="correctness",
        reason="A variable could exist twice, and a flow would get either value.",
    ),
    Patch(
        target="langflow.api.v1.projects",
        wraps={"create_project": create_project},
        kind="correctness",
        reason="Of two projects of one name that arrive together, one would be refused.",
    ),
]
