"""Reading and validating the directory of flows."""

from __future__ import annotations

from pathlib import Path

import pytest
from langflow_ha.node.flows.model import FlowsError
from langflow_ha.node.flows.tree import read

from tests.support.flows import SECRET, field, flow, write


def test_flows_are_read_with_their_projects_and_smoke_tests(tmp_path: Path) -> None:
    smoke = '["support/a"]\ninput = "2 + 2"\nexpect = "4"\ntimeout = 5\n'
    tree = read(write(tmp_path, flow(1, "a"), flow(2, "b", "sales"), smoke=smoke))
    assert [(one.project, one.name) for one in tree.flows] == [("sales", "b"), ("support", "a")]
    assert tree.smoke(tree.flows[1]).input == "2 + 2"
    assert tree.smoke(tree.flows[0]).input == "ping"


def test_a_typed_secret_is_rejected_with_its_location_but_not_its_value(tmp_path: Path) -> None:
    write(tmp_path, flow(1, "a", api_key=field(SECRET, password=True)))
    with pytest.raises(FlowsError) as error:
        read(tmp_path)
    assert "support/a.json: node Model-1, field api_key" in str(error.value)
    assert SECRET not in str(error.value)


@pytest.mark.parametrize(
    ("name", "content", "words"),
    [
        ("support/a.json", "{", "is not JSON"),
        ("support/a.json", "[]", "is not a flow"),
        ("support/a.json", '{"name": "a", "data": {}}', "data.nodes"),
        ("support/a.json", '{"name": "a", "data": {"nodes": []}}', "not a UUID"),
        ("a.json", "{}", "with one directory per project"),
        ("x/y/a.json", "{}", "with one directory per project"),
        ("support/a.txt", "", "has no flows"),
        ("smoke.toml", "x", "smoke.toml"),
        ("smoke.toml", '["support/z"]', "names no flow"),
        ("smoke.toml", '["support/ok"]\nwhat = 1', "nothing else"),
        ("smoke.toml", '["support/ok"]\nskip = "yes"', "must be bool"),
        ("smoke.toml", '["support/ok"]\nexpect = "("', "not a regular expression"),
    ],
)
def test_an_invalid_tree_is_rejected_with_the_reason(
    tmp_path: Path, name: str, content: str, words: str
) -> None:
    if name == "smoke.toml":
        write(tmp_path, flow(9, "ok"))
    path = tmp_path / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(content)
    with pytest.raises(FlowsError, match=words):
        read(tmp_path)


def test_all_problems_are_reported_together(tmp_path: Path) -> None:
    write(tmp_path, flow(1, "a"), flow(1, "b"), flow(2, "a", "sales"))
    with pytest.raises(FlowsError) as error:
        read(tmp_path)
    lines = str(error.value).splitlines()
    assert len(lines) == 2
    assert "id" in lines[0]
    assert "name a is also used by" in lines[1]
