"""Build flows from a release's stock components, as the editor saves them."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from typing import Any

from langflow_ha.controller.models.script import CHAT_MODEL, EMBEDDING_MODEL
from langflow_ha.controller.models.server import OPENAI_COMPATIBLE
from langflow_ha.dev.rig.gates import HOLD_SECONDS, Gate
from langflow_ha.drills.runs.flow import edge

Json = dict[str, Any]
MODEL = [{"name": CHAT_MODEL, "provider": OPENAI_COMPATIBLE, "metadata": {}}]
EMBEDDINGS = [MODEL[0] | {"name": EMBEDDING_MODEL}]


class Canvas:
    """The nodes and edges of one flow."""

    def __init__(self, components: Mapping[str, Json]) -> None:
        self._components = components
        self.data: Json = {"nodes": [], "edges": []}

    def add(self, kind: str, **values: Any) -> Json:
        """Add a component. A value that is a node, or a node and the name of an output, becomes an edge."""
        id_ = f"{kind}-{len(self.data['nodes'])}"
        component = copy.deepcopy(self._components[kind])
        data = {"id": id_, "type": kind, "node": component}
        node = {"id": id_, "type": "genericNode", "position": {"x": 0, "y": 0}, "data": data}
        for name, value in values.items():
            field = component["template"][name]
            field |= {"advanced": False, "show": True}
            source, output = value if isinstance(value, tuple) else (value, "")
            if any(source is other for other in self.data["nodes"]):
                self.data["edges"].append(edge(source, node, name, output))
            else:
                field |= {"value": value, "load_from_db": False}
        self.data["nodes"].append(node)
        return node

    def request(self, gate: Gate, body: Json) -> Json:
        """Add an API Request that posts a node's data to a gate, and waits for it."""
        settings = {"url_input": gate.url, "method": "POST", "timeout": HOLD_SECONDS}
        return self.add("APIRequest", body=body, **settings)

    def own_code(self, body: str, source: Json, *, on_event_loop: bool = False) -> Json:
        """Add a component that executes one line of Python on `text`. Only a superuser can run it."""
        code = f"""
from lfx.custom.custom_component.component import Component
from lfx.io import MessageTextInput, Output
from lfx.schema.data import Data

class CustomComponent(Component):
    display_name = "Own Code"
    inputs = [MessageTextInput(name="input_value")]
    outputs = [Output(name="output", method="build_output")]

    {"async " * on_event_loop}def build_output(self) -> Data:
        text = self.input_value
        {body}
        return Data(data={{"text": text}})
"""
        node = self.add("CustomComponent", code=code, input_value=source)
        node["data"]["node"]["display_name"] = "Own Code"
        return node
