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
    messages: list[str] = []
    push(langflow, tree, steps(tree, langflow.flows()), CANARIES, prune=prune, log=messages.append)
    return messages


def with_settings(one: Flow, **more: object) -> Flow:
    """Return the flow with further settings."""
    return replace(one, document={**one.document, **more})


def names(langflow: FakeLangflow) -> list[str]:
    return sorted(one.name for one in langflow.flows().values())


def test_a_plan_marks_flows_as_same_changed_new_or_extra() -> None:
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


def test_moving_a_flow_to_another_project_is_a_change() -> None:
    found = steps(Tree((flow(1, "a", "sales"),), {}), {identity(1): flow(1, "a")})
    assert found[0].differences == ("project: support -> sales",)


def test_name_conflicts_endpoint_conflicts_and_missing_variables_are_refused() -> None:
    needs_variable = flow(1, "a", key=field("KEY", password=True, load_from_db=True))
    tree = Tree((with_settings(needs_variable, endpoint_name="ask"),), {})
    live = {
        one.id: one
        for one in (flow(7, "a"), with_settings(flow(8, "b", "other"), endpoint_name="ask"))
    }
    planned = steps(tree, live)
    found = refusals(planned, live, {"OTHER"}, "admin", prune=False)
    assert len(found) == 3
    assert "another flow with the name 'a'" in found[0]
    assert "another flow with the endpoint_name 'ask'" in found[1]
    assert "no global variable KEY" in found[2]
    assert refusals(planned, live, {"KEY"}, "admin", prune=True) == found[1:2]
    assert refusals(steps(tree, {}), {}, {"KEY"}, "admin", prune=False) == []


def test_a_push_clears_settings_absent_from_the_tree_and_adds_none() -> None:
    settings = {"description": "d", "icon": "Bot", "icon_bg_color": "#000000", "tags": ["t"]}
    settings |= {"action_name": "a", "action_description": "d", "endpoint_name": "ask"}
    langflow = FakeLangflow(with_settings(flow(1, "a"), locked=True, mcp_enabled=True, **settings))
    tree = Tree((flow(1, "a"), flow(2, "b")), {})
    pushed(langflow, tree)
    assert different(steps(tree, langflow.flows()), prune=False) == 0
    assert "icon" not in langflow.kept[identity(2)], (
        "a push must not add an empty icon, which the editor treats as no icon"
    )


@pytest.mark.parametrize("broken", ["", "new"])
def test_names_and_endpoints_pass_from_one_flow_to_another(broken: str) -> None:
    langflow = FakeLangflow(
        with_settings(flow(1, "a"), endpoint_name="ask"),
        with_settings(flow(2, "b"), endpoint_name="tell"),
        with_settings(flow(3, "old"), endpoint_name="sell"),
        broken=(broken,),
    )
    before = Tree(tuple(langflow.flows().values()), {})
    exchanged = (
        with_settings(flow(1, "b"), endpoint_name="tell"),
        with_settings(flow(2, "a"), endpoint_name="ask"),
        with_settings(flow(4, "new"), endpoint_name="sell"),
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


def test_a_push_runs_all_canaries_first_and_removes_them() -> None:
    langflow = FakeLangflow(flow(1, "a", prompt=field("old")))
    tree = Tree((flow(1, "a", prompt=field("new")), flow(2, "b", "sales")), {})
    pushed(langflow, tree)
    assert langflow.runs == ["canary of a", "canary of b", "a", "b"]
    assert names(langflow) == ["a", "b"]
    assert CANARIES not in langflow.names
    assert langflow.keys == 0
    assert pushed(langflow, tree) == []


def test_a_failed_canary_changes_nothing() -> None:
    langflow = FakeLangflow(flow(1, "a", prompt=field("old")), broken=("canary of b",))
    before = dict(langflow.kept)
    tree = Tree((flow(1, "a", prompt=field("new")), flow(2, "b")), {})
    with pytest.raises(FlowsError, match="support/b"):
        pushed(langflow, tree)
    assert langflow.kept == before
    assert CANARIES not in langflow.names


def test_a_flow_that_fails_after_the_push_rolls_back_all_flows() -> None:
    before = flow(1, "a", prompt=field("old"))
    langflow = FakeLangflow(before, broken=("b",))
    with pytest.raises(FlowsError, match="support/b"):
        pushed(langflow, Tree((flow(1, "a", prompt=field("new")), flow(2, "b")), {}))
    (after,) = langflow.flows().values()
    assert differences(before.document, after.document) == []


def test_a_locked_flow_can_be_replaced_and_rolled_back() -> None:
    locked = with_settings(flow(1, "a"), locked=True)
    langflow = FakeLangflow(locked)
    pushed(langflow, Tree((with_settings(locked, description="new"),), {}))
    assert langflow.kept[locked.id]["description"] == "new"
    assert langflow.kept[locked.id]["locked"]
    before = dict(langflow.kept)
    langflow.broken = ("a",)
    with pytest.raises(FlowsError, match="does not run"):
        pushed(langflow, Tree((with_settings(locked, description="newer"),), {}))
    assert langflow.kept == before


def test_rollback_continues_when_one_flow_cannot_be_rolled_back(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    old = [
        with_settings(flow(number, name), description="old")
        for number, name in ((1, "a"), (2, "b"))
    ]
    langflow = FakeLangflow(*old, broken=("b",))
    put = langflow.put

    def refuse_the_old_b(one: Flow, project: str, before: Flow | None = None) -> None:
        if (one.name, one.document["description"]) == ("b", "old"):
            raise FlowsError("no answer")
        put(one, project, before)

    monkeypatch.setattr(langflow, "put", refuse_the_old_b)
    with pytest.raises(FlowsError, match="the rollback failed: b: no answer"):
        pushed(langflow, Tree(tuple(with_settings(one, description="new") for one in old), {}))
    assert [one["description"] for one in langflow.kept.values()] == ["old", "new"]


def test_a_failed_canary_cleanup_also_reports_the_original_error() -> None:
    langflow = FakeLangflow(broken=("canary of a",), stuck=True)
    with pytest.raises(FlowsError) as error:
        pushed(langflow, Tree((flow(1, "a"),), {}))
    assert "does not run" in str(error.value)
    assert "stuck" in str(error.value)
    assert identity(1) not in langflow.kept
    langflow.stuck, langflow.broken = False, ()
    pushed(langflow, Tree((flow(1, "a"),), {}))
    assert names(langflow) == ["a"]


def test_a_smoke_test_fails_without_the_expected_text() -> None:
    tree = Tree((flow(1, "a"),), {"support/a": Smoke(input="2 + 2", expect="= 4")})
    with pytest.raises(FlowsError, match="is not in its answer"):
        pushed(FakeLangflow(), tree)


def test_a_smoke_test_does_not_match_its_own_input() -> None:
    tree = Tree((flow(1, "a"),), {"support/a": Smoke(input="my parcel", expect="parcel")})
    with pytest.raises(FlowsError, match="is not in its answer"):
        pushed(FakeLangflow(), tree)


def test_a_flow_with_a_skipped_smoke_test_is_pushed_without_running() -> None:
    langflow = FakeLangflow()
    pushed(langflow, Tree((flow(1, "a"),), {"support/a": Smoke(skip=True)}))
    assert langflow.runs == []
    assert identity(1) in langflow.kept


def test_flows_absent_from_the_tree_are_removed_only_with_prune() -> None:
    tree = Tree((flow(1, "a"),), {})
    langflow = FakeLangflow(flow(1, "a"), flow(2, "b"), flow(3, "c", "other"))
    pushed(langflow, tree)
    assert len(langflow.kept) == 3
    assert pushed(langflow, tree, prune=True) == ["removed: b"]
    assert names(langflow) == ["a", "c"]


def test_a_canary_has_a_stable_id_and_no_endpoint() -> None:
    one = with_settings(flow(1, "a"), endpoint_name="ask", mcp_enabled=True)
    copy = canary(one, CANARIES)
    assert copy.id == canary(one, CANARIES).id != one.id
    assert copy.document.keys() == {"id", "name", "data"}
