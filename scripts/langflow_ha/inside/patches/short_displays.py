"""Shorten the copies of an output that are only shown, before they are formatted on the event loop.

The editor and the build records cut them to the same size afterwards. The next component gets the whole output.
"""

from functools import partial
from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage.services import settings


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


def _is_table(value: object) -> bool:
    return isinstance(value, import_module("pandas").DataFrame)


def _first_rows(table: Any) -> Any:
    """With one row too many, the editor still says that there are more."""
    limit = settings().max_items_length + 1
    return table.head(limit) if len(table) > limit else table


def show(call: Call, self: Any) -> Any:
    """The last component's copy is a run's answer, and stays whole."""
    shown = call()
    passed_on = _is_table(shown) and (vertex := self.get_vertex()) and vertex.outgoing_edges
    return _first_rows(shown) if passed_on else shown


def trace(call: Call, obj: Any) -> Any:
    """A trace has each table twice, as an output and as an input."""
    if not isinstance(obj, dict):
        return call()
    return call(obj={name: _first_rows(v) if _is_table(v) else v for name, v in obj.items()})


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
        wraps={"Component.extract_data": show},
        needs=(
            "lfx.custom.custom_component.custom_component:CustomComponent.get_vertex",
            "lfx.graph.vertex.base:Vertex.outgoing_edges",
        ),
    ),
    _patch(target="langflow.services.tracing.native", wraps={"serialize": trace}),
]
