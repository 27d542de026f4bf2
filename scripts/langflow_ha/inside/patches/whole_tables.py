"""Give an agent's model all of a table that a tool returns."""

from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def as_csv(call: Call, content: Any) -> Any:
    """LangChain would send what pandas prints on a terminal. That does say when a table is empty."""
    if isinstance(content, import_module("pandas").DataFrame) and not content.empty:
        return content.to_csv()
    return call()


PATCHES = [
    Patch(
        target="langchain_core.tools.base",
        wraps={"_stringify": as_csv},
        kind="convenience",
        reason="A model would miss the middle columns of a tool's table, and get only 10 of more than 60 rows.",
    )
]
