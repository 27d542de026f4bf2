"""Which runs are orphans, case by case."""

from __future__ import annotations

import hashlib

import pytest
from langflow_ha.node.background_runs.decide import noted
from langflow_ha.node.lib.probing.model import Reach

from tests.support.background_runs import (
    NAMES,
    REPEATABLE,
    Node,
    closed,
    executing,
    make,
    queued,
    raw,
    start,
)
from tests.support.node import view

NEXT = start(2)


def test_runs_queued_before_a_langflow_restart_are_closed() -> None:
    runs = [queued("old", "n2", 1), queued("new", "n2", 2)]
    assert closed(Node().round(runs, own=NEXT)) == ["old"]


def test_runs_of_a_stopped_langflow_are_closed() -> None:
    decision = Node().round([queued("j", "n2")], own="")
    assert (
        closed(decision) == ["j"] and decision.verdict.orphans[0].why == "LangFlow is not running"
    )


def test_runs_of_a_running_langflow_stay_queued_however_long_the_queue() -> None:
    node = Node()
    runs = [queued(f"{name}-{i}", name) for name in NAMES for i in range(20)]
    assert not any(closed(node.round(runs)) for _ in range(100))


def test_no_run_is_closed_when_the_local_invocation_id_is_unknown() -> None:
    assert closed(Node().round([queued("j", "n2")], own=None)) == []


def test_runs_of_another_nodes_restarted_langflow_are_left_to_that_node() -> None:
    assert closed(Node().round([queued("j", "n1", 7)])) == []


def test_a_dead_nodes_runs_are_closed_after_a_timeout_staggered_per_node() -> None:
    first, second = Node(make(node="n2")), Node(make(node="n3"))
    runs = [queued("dead", "n1"), queued("mine", "n2"), queued("its", "n3")]
    seconds = {"first": 0.0, "second": 0.0}
    for _ in range(20):
        for name, node in (("first", first), ("second", second)):
            if closed(node.without("n1", runs)) == ["dead"] and not seconds[name]:
                seconds[name] = node.now - 1000.0
    # Counted from the first unanswered probe: silent_for, plus the stagger on the second surviving node.
    assert 8.0 <= seconds["first"] <= 9.5 and 10.0 <= seconds["second"] <= 11.5


@pytest.mark.parametrize("break_", ["answer", "reached", "seen", "minority"])
def test_a_sign_of_life_or_a_lost_majority_resets_the_silence_timer(break_: str) -> None:
    node = Node()
    runs = [queued("j", "n1")]
    for _ in range(10):
        assert closed(node.without("n1", runs)) == []
    views = {"n2": view("n2", ["n3"]), "n3": view("n3", ["n2"]), "n1": None}
    if break_ == "answer":
        node.round(runs)
    elif break_ == "reached":
        node.round(runs, views=views, reach={"n1": Reach(asked=True, answered="22")})
    elif break_ == "seen":
        seen = {**views, "n3": view("n3", ["n1", "n2"])}
        node.round(runs, views=seen, reach={"n1": Reach(asked=True)})
    else:
        alone = {**views, "n3": None}
        for _ in range(4):  # until n3's last view is stale
            node.round(runs, views=alone, reach={"n1": Reach(asked=True)})
    assert not any(closed(node.without("n1", runs)) for _ in range(11))


def test_two_members_have_no_majority_without_each_other() -> None:
    members = raw()["members"][:2]
    langflows = raw()["langflows"][:2]
    node = Node(make(members=members, langflows=langflows))
    assert not any(closed(node.without("n1", [queued("j", "n1")])) for _ in range(40))


def test_a_daemon_freeze_resets_the_silence_timer() -> None:
    node = Node()
    for _ in range(11):
        node.without("n1", [queued("j", "n1")])
    assert closed(node.without("n1", [queued("j", "n1")], step=30.0)) == []


def test_a_stale_queue_result_closes_no_run() -> None:
    node = Node()
    node.round([queued("j", "n2")])
    for _ in range(4):
        decision = node.round(None, own=NEXT)
    assert closed(decision) == []


def test_runs_of_an_unknown_node_are_not_closed_at_once() -> None:
    runs = [
        queued("unnoted", "n2", owner=""),
        queued("old-note", "n2", owner="langflow-n2"),
        queued("stranger", "n9"),
    ]
    decision = Node().round(runs, own=NEXT)
    assert closed(decision) == [] and decision.verdict.unknown == 3


def seconds_until_closed(node, run):
    began = node.now
    assert any(closed(node.round([run])) for _ in range(600))
    return node.now - began


@pytest.mark.parametrize(
    ("run", "seconds"),
    [
        (executing("here", "n2"), 14),
        (executing("frozen host or dead daemon", "n1"), 360),
        (executing("removed node", "n9"), 360),
        (executing("old process", "n2", pid=0, claim=""), 360),
        (queued("claimed and stuck", "n2", heartbeat="once"), 360),
    ],
)
def test_a_stopped_heartbeat_ends_a_run_after_the_lease_or_the_fallback(run, seconds):
    assert seconds <= seconds_until_closed(Node(), run) <= seconds + 1.5


@pytest.mark.parametrize("polls", [5, 1000])
def test_a_database_outage_gives_a_run_a_full_lease_again(polls):
    node, run = Node(), executing("j", "n2")
    assert not any(closed(node.round(runs)) for runs in [[run]] * 19 + [None] * polls)
    assert seconds_until_closed(node, run) >= 14


def test_short_outages_do_not_put_off_the_fallback_forever():
    node, polls = Node(), [[executing("j", "n9")]] * 100 + [None] * 5
    assert any(closed(node.round(runs)) for runs in polls * 6)


def test_a_heartbeat_keeps_the_run_of_a_host_that_looks_dead():
    node = Node()
    polls = ([executing("j", "n1", heartbeat=str(-i // 3))] for i in range(600))
    assert not any(closed(node.without("n1", runs)) for runs in polls)


def test_a_missing_pid_counts_only_for_this_nodes_runs():
    runs = [executing("dead", "n2"), executing("sibling", "n2", pid=8), executing("far", "n1")]
    assert closed(Node().round(runs, dead_pids={7})) == ["dead"]


@pytest.mark.parametrize(
    ("run", "action", "backoff"),
    [
        (queued("j", "n2"), "lost", 0),
        (queued("attached", "n2", stored=False), "lost", 0),
        (executing("j", "n2"), "lost", 0),
        (executing("attached", "n2", flow=REPEATABLE, stored=False), "lost", 0),
        (executing("j", "n2", flow=REPEATABLE), "repeated", 5),
        (executing("j", "n2", flow=REPEATABLE, repeats=2), "repeated", 80),
        (executing("j", "n2", flow=REPEATABLE, repeats=3), "lost", 0),
    ],
)
def test_only_stored_runs_of_repeatable_flows_start_again(run, action, backoff):
    (orphan,) = Node(make(repeatable_flows=[REPEATABLE])).round([run], own=NEXT).verdict.orphans
    assert (orphan.action, orphan.backoff) == (action, backoff)


def test_node_names_that_collide_after_truncation_close_no_run() -> None:
    long = "a-node-of-a-very-long-name-"
    names = [f"{long}1", f"{long}2", "n2"]
    members = [{"name": n, "address": "192.0.2.1"} for n in names]
    langflows = [{"name": n, "addresses": ["192.0.2.1"], "ports": [7860]} for n in names]
    node = Node(make(node=f"{long}1", members=members, langflows=langflows))
    decision = node.round([queued("j", f"{long}1"), queued("k", f"{long}2")], own=NEXT)
    assert closed(decision) == [] and decision.verdict.unknown == 2


def test_a_truncated_node_name_is_matched_by_its_prefix() -> None:
    name = "n" * 60
    members = [{"name": name, "address": "192.0.2.1"}]
    langflows = [{"name": name, "addresses": ["192.0.2.1"], "ports": [7860]}]
    node = Node(make(node=name, members=members, langflows=langflows))
    assert len(noted(start(1), name)) == 63
    assert closed(node.round([queued("j", name)], own=start(1))) == []
    assert closed(node.round([queued("j", name)], own=NEXT)) == ["j"]


def test_long_node_names_are_distinguished_by_their_hash() -> None:
    names = [f"Langflow_production-node{i}.corp.example.org" for i in (1, 2)]
    members = [{"name": n, "address": "192.0.2.1"} for n in names]
    langflows = [{"name": n, "addresses": ["192.0.2.1"], "ports": [7860]} for n in names]
    node = Node(make(node=names[0], members=members, langflows=langflows))
    runs = [queued(n, hashlib.sha256(n.encode()).hexdigest()[:20]) for n in names]
    decision = node.round(runs, own=NEXT)
    assert closed(decision) == names[:1] and decision.verdict.unknown == 0
