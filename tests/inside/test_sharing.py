"""The pure decisions of sharing. tests/rig/features has their effect in LangFlow."""

from uuid import uuid4

import pytest
from langflow_ha.inside.sharing import graphs
from langflow_ha.inside.sharing.levels import Grants, Place

ANN, BOB, PROJECT, FLOW = (uuid4() for _ in range(4))
ACTIONS = {"read", "execute", "write", "delete", "create", "deploy"}


@pytest.mark.parametrize(
    ("shares", "on_flow", "on_project"),
    [
        ({}, "", ""),
        ({"flow": "read"}, "read", "read"),
        ({"flow": "admin"}, "read execute write", "read"),
        ({"flow": "read", "project": "execute"}, "read execute", "read"),
        ({"project": "write"}, "read execute write delete", "read create"),
    ],
)
def test_the_highest_share_counts(shares, on_flow, on_project):
    ids = {"flow": FLOW, "project": PROJECT}
    grants = Grants(BOB, [(kind, ids[kind], PROJECT, level) for kind, level in shares.items()])
    for kind, expected in (("flow", on_flow), ("project", on_project)):
        allowed = {a for a in ACTIONS if grants.allows(Place(kind, ids[kind], ANN, PROJECT), a)}
        assert allowed == set(expected.split())
    assert not grants.allows(Place("flow", uuid4(), ANN, None), "read")


def test_only_its_lender_puts_a_thing_in_and_takes_it_out():
    lent = {"base:a": "ann", "base:b": "bob"}
    assert graphs.lent_after(lent, "bob", {"base:a", "base:b"}, set()) == {"base:a": "ann"}
    # Bob has named a base of Ann's, and she saves something else.
    assert graphs.lent_after({}, "ann", {"base:planted"}, {"base:planted"}) == {}


def test_a_graph_uses_a_users_files_at_any_depth():
    paths = [f"{ANN}/a.txt", f"{BOB}/b.txt", f"{ANN}/..", f"{FLOW}/../{str(ANN).upper()}/c.txt"]
    graph = {"nodes": [{"flow": {"file_path": paths, "knowledge_base": {"value": "hr"}}}]}
    used = graphs.used(graph, str(ANN))
    assert used == {f"file:{paths[0]}", "base:hr"}
    assert graphs.unlent(graph, str(ANN), used) == set(paths[2:])


def node(x=0, **field):
    return {"nodes": [{"id": "a", "position": x, "data": {"model": {"value": [], **field}}}]}


def test_a_save_that_only_moves_boxes_stores_nothing_else():
    assert graphs.rearranged(node(), node(5, options=["planted"], hidden=None)) == node(5)


@pytest.mark.parametrize(
    "after",
    [
        node(value=[{"options": 1}]),
        node(load_from_db=True),
        node(f"{ANN}/private.txt"),
        node() | {"edges": [{}]},
        {"nodes": [1]},
    ],
)
def test_any_other_save_is_an_edit(after):
    assert graphs.rearranged(node(), after) is None
