r"""Pass a caller's text on as it was sent. LangFlow turns each `\n` in a field into a line break, for those who type."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

MARK = "langflow_ha_literal"
"""A key of the field, because the flow is copied and its groups are expanded before it is built."""


def mark(call: Call, node: dict[str, Any], node_tweaks: dict[str, Any]) -> Any:
    """A tweak that repeats the saved value, as the editor's API examples do, still means what its author typed."""
    template = node.get("data", {}).get("node", {}).get("template")
    fields = [template.get(name) for name in node_tweaks] if isinstance(template, dict) else []
    saved = [(field, field.get("value")) for field in fields if isinstance(field, dict)]
    refused = call()
    for field, value in saved:
        if field.get("type") == "str" and field.get("value") != value:
            field[MARK] = True
    return refused


def restore(call: Call, self: Any) -> Any:
    """The fields for a webhook's body and a trigger's event hold JSON, also if it was pasted in the editor."""
    values, from_variables = call()
    for name, field in self.template_dict.items():
        is_json = name == "event_payload" or (name, self.vertex.data["type"]) == ("data", "Webhook")
        if name in values and (is_json or field.get(MARK)):
            values[name] = _as_sent(field.get("value"), values[name])
    return values, from_variables


def _as_sent(sent: object, converted: object) -> object:
    if isinstance(sent, list) and isinstance(converted, list):
        return list(map(_as_sent, sent, converted))
    return sent if isinstance(sent, str) and isinstance(converted, str) else converted


REASON = r"A webhook with a line break in its JSON would lose all fields, and a tweak such as C:\new its backslash."
PATCHES = [
    Patch(
        target="lfx.processing.process",
        wraps={"apply_tweaks": mark},
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target="lfx.graph.vertex.param_handler",
        wraps={"ParameterHandler.process_field_parameters": restore},
        needs=(
            "ParameterHandler.template_dict",
            "ParameterHandler.vertex",
            "lfx.graph.vertex.base:Vertex.data",
        ),
        kind="correctness",
        reason=REASON,
    ),
]
