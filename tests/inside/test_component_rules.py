"""Which code reaches LangFlow's check. tests/rig covers the real LangFlow."""

from __future__ import annotations

import copy
import sys
from typing import Any
from unittest.mock import Mock

import pytest
from langflow_ha.inside.core.wrapping import wrap
from langflow_ha.inside.patches import outdated_components


class Stock(dict[str, str]):
    def __init__(self, _hashes: object, codes: dict[str, str]) -> None:
        super().__init__(codes)
        self.type_to_code = codes


@pytest.fixture
def lfx(monkeypatch: pytest.MonkeyPatch) -> Mock:
    module = Mock(
        _sanitize_admin_only_flow_build=lambda target, type_to_current_hash: target,
        _extract_flow_data=lambda target: target,
        _compute_code_hash=str.upper,
        get_component_code_lookups_for_validation=lambda: {
            "Split": "new",
            "CustomComponent": "new",
        },
        SubstitutableComponentTypes=Stock,
    )
    monkeypatch.setitem(sys.modules, "lfx.services.deps", module)
    monkeypatch.setitem(sys.modules, "lfx.utils", Mock(flow_validation=module))
    wrap(module, "_sanitize_admin_only_flow_build", outdated_components.update_first)
    return module


def node(code: object, kind: str = "Split", **more: object) -> dict[str, Any]:
    return {
        "id": "a",
        "data": {"type": kind, "node": {"template": {"code": {"value": code}}, **more}},
    }


def group(member: dict[str, Any], code: str) -> dict[str, Any]:
    fields = {"_type": "Group", "copy": {"value": code, "proxy": {"id": member["id"]}}}
    return {
        "id": f"of-{member['id']}",
        "data": {"node": {"template": fields, "flow": {"data": {"nodes": [member]}}}},
    }


def checked(lfx: Mock, saved: object) -> Any:
    graph = {"nodes": [copy.deepcopy(saved)]}
    result = lfx._sanitize_admin_only_flow_build(graph, type_to_current_hash={})
    assert graph == {"nodes": [saved]}
    return result["nodes"][0]


@pytest.mark.parametrize(
    ("saved", "expected"),
    [
        (node("old"), node("new")),
        (node("old", metadata={"code_hash": "OLD"}), node("new", metadata={"code_hash": "OLD"})),
        (group(group(node("old"), "old"), "old"), group(group(node("new"), "new"), "new")),
        (group(node("old"), "own"), group(node("new"), "own")),
    ],
)
def test_outdated_code_is_replaced_in_a_copy(lfx: Mock, saved: object, expected: object) -> None:
    assert checked(lfx, saved) == expected


@pytest.mark.parametrize(
    "saved",
    [
        node("own", edited=True),
        node("own", metadata={"code_hash": "OLD"}),
        node("own", "CustomComponent"),
        node("own", "Unknown"),
        group(node("own", edited=True), "own"),
        node(7),
        None,
    ],
)
def test_anything_else_is_left_for_langflow_to_refuse(lfx: Mock, saved: object) -> None:
    assert checked(lfx, saved) == saved


def test_the_setting_turns_the_replacement_off(lfx: Mock) -> None:
    lfx.get_settings_service().settings.substitute_outdated_component_code = False
    assert checked(lfx, node("old")) == node("old")
