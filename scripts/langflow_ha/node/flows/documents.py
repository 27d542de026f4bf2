"""Pure functions that normalise flow documents, find their secret fields and compare them."""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from langflow_ha.node.flows.model import Document

KEPT = (
    *("id", "name", "description", "data", "is_component", "endpoint_name", "tags", "icon"),
    *("icon_bg_color", "locked", "mcp_enabled", "action_name", "action_description"),
)
"""Keys that define a flow. The others are metadata: user, project and timestamps."""

OF_THE_EDITOR = frozenset({"positionAbsolute", "dragging", "selected", "measured"})
"""Node keys that change on a mere click, or in another browser; `lfx pull` omits the first three."""

MOST_DIFFERENCES = 20
LONGEST_VALUE = 60
HIDDEN = "<hidden>"


@dataclass(frozen=True, slots=True)
class Field:
    """One input of one component."""

    node: str
    name: str
    definition: dict[str, Any]

    @property
    def secret(self) -> bool:
        return bool(self.definition.get("password"))

    @property
    def variable(self) -> str:
        """Name of the global variable that fills it; "" when none does."""
        value = self.definition.get("value")
        return str(value) if self.definition.get("load_from_db") and value else ""


def _nodes(data: Any) -> Iterator[dict[str, Any]]:
    """Yield all nodes, including those nested in groups."""
    for node in (data or {}).get("nodes") or []:
        yield node
        inner = ((node.get("data") or {}).get("node") or {}).get("flow") or {}
        yield from _nodes(inner.get("data"))


def fields(document: Document) -> Iterator[Field]:
    """Walk over all fields of all components."""
    for node in _nodes(document.get("data")):
        template = ((node.get("data") or {}).get("node") or {}).get("template") or {}
        for name, definition in template.items():
            if isinstance(definition, dict):
                yield Field(str(node.get("id")), name, definition)


def typed_secrets(document: Document) -> list[Field]:
    """Return the secret fields that hold a literal value instead of a global variable's name."""
    return [
        field
        for field in fields(document)
        if field.secret and field.definition.get("value") and not field.variable
    ]


def variables(document: Document) -> dict[str, Field]:
    """Return the global variables that a flow uses, each with one field that uses it."""
    return {field.variable: field for field in fields(document) if field.variable}


def normalized(document: Document) -> dict[str, Any]:
    """Return a flow's defining keys, sorted so that equal flows give equal text.

    Unlike `lfx pull`, this keeps the names of global variables, which the flow needs to run.
    """
    found: dict[str, Any] = json.loads(json.dumps(document, sort_keys=True))
    kept = {key: found[key] for key in sorted(KEPT) if found.get(key) not in (None, False, [], "")}
    # The viewport is only the last editor's view position, and the editor does not need it.
    kept.get("data", {}).pop("viewport", None)
    for node in _nodes(kept.get("data")):
        for key in OF_THE_EDITOR & node.keys():
            del node[key]
    return kept


def without_secrets(document: Document) -> dict[str, Any]:
    """Return the normalised flow with literal secrets cleared."""
    kept = normalized(document)
    for field in typed_secrets(kept):
        field.definition["value"] = ""
    return kept


def text(document: Document) -> str:
    """Return the text of a flow's file in the tree."""
    return json.dumps(document, indent=2, ensure_ascii=False, sort_keys=True) + "\n"


def differences(before: Document, after: Document) -> list[str]:
    """Return one line per difference between two flows, up to MOST_DIFFERENCES, then a count of the rest."""
    found = list(_differences(normalized(before), normalized(after), ""))
    if len(found) > MOST_DIFFERENCES:
        found[MOST_DIFFERENCES:] = [f"… and {len(found) - MOST_DIFFERENCES} more"]
    return found


def _differences(one: Any, two: Any, place: str, *, hidden: bool = False) -> Iterator[str]:
    if one == two:
        return
    if isinstance(one, dict) and isinstance(two, dict):
        # Show a password field's value only if it is a variable's name.
        hide = any(side.get("password") and not side.get("load_from_db") for side in (one, two))
        for key in sorted({*one, *two}):
            yield from _differences(
                one.get(key), two.get(key), f"{place}.{key}".lstrip("."), hidden=hide and key == "value"
            )  # fmt: skip
        return
    if isinstance(one, list) and isinstance(two, list) and _identified(one) and _identified(two):
        left = {item["id"]: item for item in one}
        right = {item["id"]: item for item in two}
        for key in [*left, *(key for key in right if key not in left)]:
            yield from _differences(left.get(key), right.get(key), f"{place}[{key}]")
        return
    yield f"{place}: {_shown(one, hidden=hidden)} -> {_shown(two, hidden=hidden)}"


def _identified(items: list[Any]) -> bool:
    return all(isinstance(item, dict) and "id" in item for item in items)


def _shown(value: Any, *, hidden: bool) -> str:
    if value in (None, ""):
        return "nothing"
    if hidden:
        return HIDDEN
    if isinstance(value, dict | list):
        return f"({len(value)} entries)"
    encoded = json.dumps(value, ensure_ascii=False)
    return encoded if len(encoded) <= LONGEST_VALUE else encoded[: LONGEST_VALUE - 1] + "…"
