"""Let one node at a time replace the templates, which every start does. LangFlow's lock covers only one node."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import services


async def in_turn(call: Call, session: Any) -> Any:
    """Lock at the first step of the transaction that replaces the templates."""
    await services.lock(session, services.lock_key("templates"), "templates")
    return await call()


PATCHES = [
    Patch(
        target="langflow.initial_setup.setup",
        wraps={"get_or_create_starter_folder": in_turn},
        kind="correctness",
        reason="After two nodes have started together, every template would exist twice.",
    )
]
