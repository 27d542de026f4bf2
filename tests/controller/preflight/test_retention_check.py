"""Retention is advised, and a value that could delete the wrong rows is refused."""

from __future__ import annotations

from typing import Any

import pytest
from langflow_ha.controller.preflight.checks import retention
from langflow_ha.controller.preflight.model import Site, World
from langflow_ha.controller.preflight.specs import load_specs

SPECS = load_specs()


def site(*variables: dict[str, Any]) -> Site:
    hosts = {f"n{number}": own for number, own in enumerate(variables)}
    return Site("x", hosts, {"postgresql": list(hosts)}, SPECS, (), World())


def test_trace_retention_is_advised_until_the_operator_chooses() -> None:
    assert [note.variable for note in retention.notes(site({}))] == [retention.TRACES]
    assert list(retention.notes(site({retention.TRACES: 0}))) == []


@pytest.mark.parametrize("name", [retention.TRACES, retention.MESSAGES])
@pytest.mark.parametrize("value", [True, -1, 0.5, "30d", None, 10**9])
def test_only_whole_days_are_accepted(name: str, value: object) -> None:
    assert [problem.variable for problem in retention.days(site({name: value}))] == [name]


def test_all_database_nodes_must_agree() -> None:
    assert list(retention.days(site({retention.TRACES: 30}, {retention.TRACES: "30"}))) == []
    (problem,) = retention.days(site({retention.MESSAGES: 30}, {}))
    assert problem.value == "30, 0"
