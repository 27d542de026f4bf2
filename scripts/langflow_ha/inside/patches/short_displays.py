"""Shorten the copies of an output that are only shown, before they are formatted on the event loop.

The editor and the build records cut them to the same size afterwards. The next component gets the whole output.
"""

from functools import partial
from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage.services import settings

TRACED_CHARACTERS = 1_000_000


def beginning(value: Any, room: int) -> tuple[Any, int]:
    """Return the part of a value that YAML writes first, and the room that is left. It fills `room` characters or is whole."""
    if isinstance(value, str):
        return value if len(value) <= room else f"{value[:room]}...", room - len(value) - 1
    if type(value) not in (dict, list):
        return value, room - 1
    kept = {}
    for key in sorted(value, key=str) if isinstance(value, dict) else range(len(value)):
        if room < 0:
            break
        kept[key], room = beginning(value[key], room - 1)
    return kept if isinstance(value, dict) else list(kept.values()), room


def describe(call: Call, self: Any) -> Any:
    """LangFlow writes a chat's message or a webhook's records as YAML, which takes seconds for each MB."""
    whole, room = self.artifacts, settings().max_text_length
    if isinstance(whole, dict):
        self.artifacts = beginning(whole, room)[0]
    elif isinstance(data := getattr(whole, "data", None), list):
        self.artifacts = beginning(data, room)[0]
    try:
        return call()
    finally:
        self.artifacts = whole


def _is_data(value: object) -> bool:
    return type(value) is import_module("lfx.schema.data").Data


def _first_rows(value: Any, depth: int = 6) -> Any:
    """Return a copy with the start of each table and list. The depth also ends a circular value."""
    limit = settings().max_items_length
    if isinstance(value, import_module("pandas").DataFrame) and len(value) > limit + 1:
        # With one row too many, the editor still says that there are more.
        return value.head(limit + 1)
    if type(value) is list and len(value) > limit:
        return [*value[: limit - 1], f"... [truncated {len(value) - limit + 1} items]"]
    if type(value) is dict and depth:
        return {name: _first_rows(part, depth - 1) for name, part in value.items()}
    if _is_data(value):
        return value.model_copy(update={"data": _first_rows(value.data, depth)})
    return value


def _passes_on(component: Any) -> bool:
    """The last component's copy is a run's answer, and stays whole."""
    return bool((vertex := component.get_vertex()) and vertex.outgoing_edges)


def show(call: Call, self: Any) -> Any:
    """The editor shows this copy."""
    return _first_rows(call()) if _passes_on(self) else call()


def build_artifact(call: Call, self: Any, result: Any) -> Any:
    """LangFlow writes the status, or else the result, as indented text."""
    vertex = self.get_vertex()
    # LangFlow discards that text for Chat Input and Chat Output, so any short one will do.
    if vertex and vertex.vertex_type in import_module("lfx.graph.schema").CHAT_COMPONENTS:
        self.repr_value = vertex.display_name
    if not _is_data(result) or not _passes_on(self):
        return call()
    self.status = _first_rows(self.status)
    return call(result=_first_rows(result))


def trace(call: Call, obj: Any, max_length: int | None) -> Any:
    """A trace has each value twice, as an output and as an input."""
    return call(obj=_first_rows(obj), max_length=max_length or TRACED_CHARACTERS)


async def log_transaction(call: Call, outputs: Any) -> Any:
    """LangFlow masks secrets in all rows before it cuts them."""
    return await call(outputs=_first_rows(outputs))


async def log_build(call: Call, data: Any) -> Any:
    """The record of a failure is a dictionary."""
    if not hasattr(data, "model_copy"):
        return await call()
    parts = {name: _first_rows(getattr(data, name)) for name in ("results", "outputs", "artifacts")}
    return await call(data=data.model_copy(update=parts))


_patch = partial(
    Patch, kind="speed", reason="A long text or a large table would stop the worker for seconds."
)
SETTINGS = "lfx.services.deps:get_settings_service"
PATCHES = [
    _patch(
        target="lfx.graph.vertex.vertex_types",
        wraps={"InterfaceVertex.built_object_repr": describe},
        needs=("lfx.graph.vertex.base:Vertex.artifacts", SETTINGS),
    ),
    _patch(
        target="lfx.custom.custom_component.component",
        wraps={"Component.extract_data": show, "Component._build_artifact": build_artifact},
        needs=(
            "lfx.custom.custom_component.custom_component:CustomComponent.get_vertex",
            "lfx.custom.custom_component.custom_component:CustomComponent.repr_value",
            "lfx.graph.schema:CHAT_COMPONENTS",
            "lfx.graph.vertex.base:Vertex.outgoing_edges",
            "lfx.schema.data:Data",
        ),
    ),
    _patch(target="langflow.services.tracing.native", wraps={"serialize": trace}),
    _patch(target="lfx.graph.vertex.base", wraps={"log_transaction": log_transaction}),
    _patch(target="lfx.graph.graph.base", wraps={"log_vertex_build": log_build}),
]
