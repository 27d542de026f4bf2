"""Run an ordinary user's outdated stock components with the server's current code."""

from collections.abc import Callable
from copy import deepcopy
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

BLANK = ("CustomComponent", "Custom Component", "Custom")
"""Names of the component from which users write their own. Its stock code is only an example."""


def is_edited(component: dict[str, Any], code_hash: str) -> bool:
    """The editor sets a flag. A change to the flow's JSON shows in the hash that was saved with the code."""
    match component:
        case {"metadata": {"code_hash": str(saved)}} if saved and saved != code_hash:
            return True
    return bool(component.get("edited"))


def outdated(
    graph: object, hash_of: Callable[[str], str], stock: Any
) -> list[tuple[str, dict[str, Any], str]]:
    """Return the node ID, the field and the current code for each field to update. Skips malformed nodes."""
    found = []
    nodes = graph.get("nodes") if isinstance(graph, dict) else None
    for node in nodes if isinstance(nodes, list) else []:
        match node:
            case {
                "id": str(id_),
                "data": {"node": {"flow": {"data": inner}, "template": dict(fields)}},
            }:
                members = outdated(inner, hash_of, stock)
                # A group has copies of its members' fields, which overwrite them in the build.
                found += members + [
                    (id_, copy, code)
                    for member, field, code in members
                    for copy in fields.values()
                    if is_copy(copy, member, field["value"])
                ]
            case {
                "id": str(id_),
                "data": {"type": kind, "node": {"template": {"code": dict(field)}} as component},
            }:
                saved = field.get("value")
                if kind in BLANK or kind not in stock or not saved or not isinstance(saved, str):
                    continue
                code = stock.type_to_code[kind]
                if saved != code and not is_edited(component, hash_of(saved)):
                    found.append((id_, field, code))
    return found


def is_copy(field: object, member: str, code: str) -> bool:
    """Whether a group's field repeats this member's code."""
    match field:
        case {"proxy": {"id": id_}, "value": value}:
            return (id_, value) == (member, code)
    return False


def update_first(call: Call, target: Any, type_to_current_hash: Any) -> Any:
    """Update a copy of the flow before LangFlow's check, which still decides alone what may run."""
    from lfx.services.deps import get_settings_service
    from lfx.utils import flow_validation

    if get_settings_service().settings.substitute_outdated_component_code:
        codes = flow_validation.get_component_code_lookups_for_validation()
        stock = flow_validation.SubstitutableComponentTypes(type_to_current_hash or {}, codes or {})
        graph, hash_of = (
            flow_validation._extract_flow_data(target),
            flow_validation._compute_code_hash,
        )
        if outdated(graph, hash_of, stock):
            target = deepcopy(graph)
            found = outdated(target, hash_of, stock)
            for _, field, code in found:
                field["value"] = code
            ids = sorted({id_ for id_, _, _ in found})
            flow_validation._log_outdated_component_code_substitution(ids)
    return call(target=target)


PATCHES = [
    Patch(
        target="lfx.utils.flow_validation",
        wraps={"_sanitize_admin_only_flow_build": update_first},
        needs=(
            "_compute_code_hash(code)",
            "_extract_flow_data(target)",
            "_log_outdated_component_code_substitution(swapped)",
            "get_component_code_lookups_for_validation",
            "SubstitutableComponentTypes.type_to_current_hash",
            "SubstitutableComponentTypes.type_to_code",
            "lfx.services.deps:get_settings_service",
            "lfx.services.settings.groups.security:SecuritySettings.substitute_outdated_component_code",
        ),
        kind="convenience",
        reason="After an upgrade, ordinary users' flows would be refused if one of their components has changed.",
    )
]
