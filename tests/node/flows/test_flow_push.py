"""The plan of a push, and the state that it leaves when a flow fails to run."""

from __future__ import annotations

from dataclasses import replace

import pytest
from langflow_ha.node.flows.documents import differences
from langflow_ha.node.flows.model import Flow, FlowsError, Smoke, State, Tree
from langflow_ha.node.flows.plan import canary, different, refusals, steps
from langflow_ha.node.flows.push import push

from tests.support.flows import FakeLangflow, field, flow, identity

CANARIES = "flows canary"


def pushed(langflow: FakeLangflow, tree: Tree, *, prune: bool = False) -> list[str]:
    told: list[str] = []
    push(langflow, tree, steps(tree, langflow.flows()), CANARIES, prune=prune, tell=told.append)
    return told


def having(one: Flow, **more: object) -> Flow:
    """Return the flow with further settings."""
    return replace(one, document={**one.document, **more})


def names(langflow: FakeLangflow) -> list[str]:
    return sorted(one.name for one in langflow.flows().values())


def test_a_plan_tells_the_four_states_apart() -> None:
    live = [
        flow(1, "same"),
        flow(2, "changed", prompt=field("a")),
        flow(4, "extra"),
        flow(5, "elsewhere", "other"),
    ]
    tree = Tree((flow(1, "same"), flow(2, "changed", prompt=field("b")), flow(3, "new")), {})
    found = steps(tree, {one.id: one for one in live})
    assert [(step.flow.name, step.state) for step in found] == [
        ("same", State.SAME),
        ("changed", State.CHANGE),
        ("new", State.CREATE),
        ("extra", State.EXTRA),
    ]
    assert different(found, prune=False) == 2
    assert different(found, prune=True) == 3


def test_another_project_is_a_change() -> None:
    found = steps(Tree((flow(1, "a", "sales"),), {}), {identity(1): flow(1, "a")})
    assert found[0].differences == ("project: support -> sales",)


def test_what_another_flow_keeps_and_a_variable_that_is_not_there_are_refused() -> None:
    asking = flow(1, "a", key=field("KEY", password=True, load_from_db=True))
    tree = Tree((having(asking, endpoint_name="ask"),), {})
    live = {
        one.id: one for one in (flow(7, "a"), having(flow(8, "b", "other"), endpoint_name="ask"))
    }
    planned = steps(tree, live)
    found = refusals(planned, live, {"OTHER"}, "admin", prune=False)
    assert len(found) == 3
    assert "another flow with the name 'a'" in found[0]
    assert "another flow with the endpoint_name 'ask'" in found[1]
    assert "no global variable KEY" in found[2]
    assert refusals(planned, live, {"KEY"}, "admin", prune=True) == found[1:2]
    assert refusals(steps(tree, {}), {}, {"KEY"}, "admin", prune=False) == []


def test_settings_that_the_tree_does_not_have_go_and_no_others_come() -> None:
    settings = {"description": "d", "icon": "Bot", "icon_bg_color": "#000000", "tags": ["t"]}
    settings |= {"action_name": "a", "action_description": "d", "endpoint_name": "ask"}
    langflow = FakeLangflow(having(flow(1, "a"), locked=True, mcp_enabled=True, **settings))
    tree = Tree((flow(1, "a"), flow(2, "b")), {})
    pushed(langflow, tree)
    assert different(steps(tree, langflow.flows()), prune=False) == 0
    assert "icon" not in langflow.kept[identity(2)], "the editor shows an empty one as none at all"


@pytest.mark.parametrize("broken", ["", "new"])
def test_names_and_endpoints_pass_from_one_flow_to_another(broken: str) -> None:
    langflow = FakeLangflow(
        having(flow(1, "a"), endpoint_name="ask"),
        having(flow(2, "b"), endpoint_name="tell"),
        having(flow(3, "old"), endpoint_name="sell"),
        broken=(broken,),
    )
    before = Tree(tuple(langflow.flows().values()), {})
    exchanged = (
        having(flow(1, "b"), endpoint_name="tell"),
        having(flow(2, "a"), endpoint_name="ask"),
        having(flow(4, "new"), endpoint_name="sell"),
    )
    tree = Tree(exchanged, {})
    live = langflow.flows()
    assert refusals(steps(tree, live), live, set(), "admin", prune=True) == []
    if broken:
        with pytest.raises(FlowsError, match="'new' does not run"):
            pushed(langflow, tree, prune=True)
    else:
        pushed(langflow, tree, prune=True)
    wanted = before if broken else tree
    assert different(steps(wanted, langflow.flows()), prune=True) == 0


def test_a_push_rehearses_all_before_it_replaces_one_and_leaves_no_canary() -> None:
    langflow = FakeLangflow(flow(1, "a", prompt=field("old")))
    tree = Tree((flow(1, "a", prompt=field("new")), flow(2, "b", "sales")), {})
    pushed(langflow, tree)
    assert langflow.runs == ["canary of a", "canary of b", "a", "b"]
    assert names(langflow) == ["a", "b"]
    assert CANARIES not in langflow.names
    assert langflow.keys == 0
    assert pushed(langflow, tree) == []


def test_a_canary_that_does_not_run_changes_nothing() -> None:
    langflow = FakeLangflow(flow(1, "a", prompt=field("old")), broken=("canary of b",))
    before = dict(langflow.kept)
    tree = Tree((flow(1, "a", prompt=field("new")), flow(2, "b")), {})
    with pytest.raises(FlowsError, match="support/b"):
        pushed(langflow, tree)
    assert langflow.kept == before
    assert CANARIES not in langflow.names


def test_when_a_flow_does_not_run_in_its_place_all_are_put_back() -> None:
    before = flow(1, "a", prompt=field("old"))
    langflow = FakeLangflow(before, broken=("b",))
    with pytest.raises(FlowsError, match="support/b"):
        pushed(langflow, Tree((flow(1, "a", prompt=field("new")), flow(2, "b")), {}))
    (after,) = langflow.flows().values()
    assert differences(before.document, after.document) == []


def test_a_locked_flow_is_replaced_and_put_back() -> None:
    locked = having(flow(1, "a"), locked=True)
    langflow = FakeLangflow(locked)
    pushed(langflow, Tree((having(locked, description="new"),), {}))
    assert langflow.kept[locked.id]["description"] == "new"
    assert langflow.kept[locked.id]["locked"]
    before = dict(langflow.kept)
    langflow.broken = ("a",)
    with pytest.raises(FlowsError, match="does not run"):
        pushed(langflow, Tree((having(locked, description="newer"),), {}))
    assert langflow.kept == before


def test_all_others_are_put_back_when_one_cannot_be(monkeypatch: pytest.MonkeyPatch) -> None:
    old = [having(flow(number, name), description="old") for number, name in ((1, "a"), (2, "b"))]
    langflow = FakeLangflow(*old, broken=("b",))
    put = langflow.put

    def refuse_the_old_b(one: Flow, project: str, before: Flow | None = None) -> None:
        if (one.name, one.document["description"]) == ("b", "old"):
            raise FlowsError("no answer")
        put(one, project, before)

    monkeypatch.setattr(langflow, "put", refuse_the_old_b)
    with pytest.raises(FlowsError, match="could not be put back: b: no answer"):
        pushed(langflow, Tree(tuple(having(one, description="new") for one in old), {}))
    assert [one["description"] for one in langflow.kept.values()] == ["old", "new"]


def test_when_the_canaries_cannot_be_removed_either_the_first_reason_is_told_too() -> None:
    langflow = FakeLangflow(broken=("canary of a",), stuck=True)
    with pytest.raises(FlowsError) as error:
        pushed(langflow, Tree((flow(1, "a"),), {}))
    assert "does not run" in str(error.value)
    assert "stuck" in str(error.value)
    assert identity(1) not in langflow.kept
    langflow.stuck, langflow.broken = False, ()
    pushed(langflow, Tree((flow(1, "a"),), {}))
    assert names(langflow) == ["a"]


def test_an_answer_without_the_expected_words_is_no_success() -> None:
    tree = Tree((flow(1, "a"),), {"support/a": Smoke(input="2 + 2", expect="= 4")})
    with pytest.raises(FlowsError, match="is not in its answer"):
        pushed(FakeLangflow(), tree)


def test_the_question_is_no_answer() -> None:
    tree = Tree((flow(1, "a"),), {"support/a": Smoke(input="my parcel", expect="parcel")})
    with pytest.raises(FlowsError, match="is not in its answer"):
        pushed(FakeLangflow(), tree)


def test_a_flow_that_must_not_be_run_is_not() -> None:
    langflow = FakeLangflow()
    pushed(langflow, Tree((flow(1, "a"),), {"support/a": Smoke(skip=True)}))
    assert langflow.runs == []
    assert identity(1) in langflow.kept


def test_what_the_tree_does_not_have_stays_unless_it_is_to_go() -> None:
    tree = Tree((flow(1, "a"),), {})
    langflow = FakeLangflow(flow(1, "a"), flow(2, "b"), flow(3, "c", "other"))
    pushed(langflow, tree)
    assert len(langflow.kept) == 3
    assert pushed(langflow, tree, prune=True) == ["removed: b"]
    assert names(langflow) == ["a", "c"]


def test_a_canary_is_the_same_one_every_time_and_answers_at_no_address() -> None:
    one = having(flow(1, "a"), endpoint_name="ask", mcp_enabled=True)
    copy = canary(one, CANARIES)
    assert copy.id == canary(one, CANARIES).id != one.id
    assert copy.document.keys() == {"id", "name", "data"}
