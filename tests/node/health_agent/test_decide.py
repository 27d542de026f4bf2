"""The health agent's decision rules, one by one."""

from __future__ import annotations

from typing import Any

import pytest
from langflow_ha.node.health_agent.model import WEIGHT_FAULT, VipEligibility
from langflow_ha.node.lib.probing.model import Observation, Outcome, Owner

from tests.support.health_agent import FAILED, TIMED_OUT, Node, make, two_members, view

FAILING = {"haproxy": False, "usable": False, "langflow": False}


def settled(held: bool = False, **changes: Any) -> Node:
    node = Node(make(**changes))
    node.held = held
    node.rounds(3)
    return node


@pytest.mark.parametrize(
    ("held", "rounds", "outcomes", "standing", "weight"),
    [
        (False, 1, {}, VipEligibility.FIT, 0),
        (True, 1, {}, VipEligibility.FIT, 40),
        (True, 1, {"haproxy": FAILED}, VipEligibility.FIT, 40),
        (False, 2, {"haproxy": FAILED}, VipEligibility.UNFIT, -100),
        (True, 2, {"haproxy": FAILED}, VipEligibility.YIELDING, -254),
        (True, 2, {"haproxy": TIMED_OUT}, VipEligibility.FIT, 40),
        (True, 3, {"haproxy": TIMED_OUT}, VipEligibility.YIELDING, -254),
        (True, 15, {"usable": FAILED}, VipEligibility.FIT, 40),
        (True, 16, {"usable": FAILED}, VipEligibility.YIELDING, -254),
        (True, 3, {"haproxy": FAILED, "n2": TIMED_OUT}, VipEligibility.YIELDING, -254),
        (True, 9, {"langflow": TIMED_OUT}, VipEligibility.FIT, 40),
        (True, 9, {"postgresql": FAILED, "valkey": FAILED}, VipEligibility.FIT, 40),
        (True, 9, {"n2": TIMED_OUT}, VipEligibility.FIT, 40),
        (True, 2, {"n2": TIMED_OUT, "n3": TIMED_OUT}, VipEligibility.FIT, 40),
        (True, 3, {"n2": TIMED_OUT, "n3": TIMED_OUT}, VipEligibility.ISOLATED, -254),
        (True, 3, {"n2": FAILED, "n3": TIMED_OUT}, VipEligibility.ISOLATED, -254),
        (True, 3, {"n2": FAILED, "n3": FAILED, "haproxy": FAILED}, VipEligibility.ISOLATED, -254),
    ],
)
def test_standing_and_vip_weight_follow_the_check_results(
    held: bool, rounds: int, outcomes: dict[str, Outcome], standing: VipEligibility, weight: int
) -> None:
    verdict = settled(held).rounds(rounds, **outcomes).verdict
    assert (verdict.standing, verdict.weight) == (standing, weight)


def test_a_node_without_observations_is_unknown_and_unfit() -> None:
    verdict = Node(make()).see().verdict
    assert (verdict.standing, verdict.weight) == (VipEligibility.UNKNOWN, -100)


def test_recovery_needs_the_rise_count_and_earns_no_owner_bonus() -> None:
    node = settled(held=True)
    node.rounds(2, haproxy=FAILED)
    node.held = False
    assert [node.round().verdict.weight for _ in range(3)] == [-100, -100, 0]


def test_the_vip_stays_when_no_balancer_has_a_langflow() -> None:
    unhealthy = {n: view(n, checks=FAILING | {"haproxy": True}) for n in ("n2", "n3")}
    assert settled(held=True).rounds(9, views=unhealthy, usable=FAILED).verdict.weight == 40


def test_the_vip_stays_when_peers_see_langflow_recover_slightly_earlier() -> None:
    node = settled(held=True)
    unhealthy = {n: view(n, checks=FAILING | {"haproxy": True}) for n in ("n2", "n3")}
    node.rounds(20, views=unhealthy, usable=FAILED)
    assert node.rounds(10, usable=FAILED).verdict.weight == 40, (
        "the peers only saw the recovery 3 s earlier, so the VIP must stay"
    )
    assert node.rounds(20).verdict.weight == 40


def test_a_node_resumed_after_a_freeze_is_unfit_until_new_checks_pass() -> None:
    node = settled(held=True)
    node.now += 10
    assert node.see().verdict.weight == -100
    assert node.round().verdict.weight == 40


def test_probe_results_from_before_a_freeze_are_dropped() -> None:
    node = settled(held=True)
    probed_at, node.now = node.now, node.now + 10
    names = ("haproxy", "peer:n2", "peer:n3")
    answers = [Observation(name, probed_at, Outcome.OK) for name in names]
    assert node.see(*answers).verdict.standing is VipEligibility.UNKNOWN


def test_a_peer_with_a_stale_view_is_reachable_but_its_checks_are_ignored() -> None:
    stale = {n: view(n, loop_age=5.0) for n in ("n2", "n3")}
    verdict = settled().rounds(9, views=stale, usable=FAILED, langflow=FAILED).verdict
    assert (verdict.weight, verdict.agent_word) == (0, "up 100%")


def test_a_single_member_is_never_isolated() -> None:
    node = Node(make(members=[{"name": "n1", "address": "192.0.2.1"}]))
    assert node.rounds(3).verdict.weight == 0


@pytest.mark.parametrize(("tie", "weight"), [(Outcome.OK, 0), (TIMED_OUT, -254)])
def test_two_members_use_the_tie_breaker_when_the_peer_is_silent(tie: Outcome, weight: int) -> None:
    node = Node(two_members())
    assert node.rounds(3, tie=TIMED_OUT).verdict.weight == 0, (
        "the tie-breaker must be ignored while the peer answers"
    )
    node.rounds(2, tie=tie)
    assert node.rounds(3, n2=TIMED_OUT, tie=tie).verdict.weight == weight


@pytest.mark.parametrize(
    ("outcomes", "peers", "word"),
    [
        ({}, {}, "up 100%"),
        # HAProxy checks LangFlow itself.
        ({"langflow": TIMED_OUT}, {}, "up 100%"),
        ({"langflow": FAILED}, {}, "up 100%"),
        ({"postgresql": FAILED}, {}, "down #postgresql failing only here"),
        ({"share": FAILED, "valkey": FAILED}, {}, "down #valkey and share failing only here"),
        ({"postgresql": FAILED}, {"checks": {"postgresql": False, "langflow": True}}, "up 100%"),
        ({"share": TIMED_OUT}, {}, "down #share failing only here"),
        ({"share": FAILED}, {}, "down #share failing only here"),
        # The NFS server is down. No node is better off, and blocked requests resume when it
        # returns.
        ({"share": TIMED_OUT}, {"checks": {"share": False, "langflow": True}}, "up 100%"),
    ],
)
def test_the_agent_check_is_down_only_for_a_backend_failing_on_this_node(
    outcomes: dict[str, Outcome], peers: dict[str, Any], word: str
) -> None:
    views = {n: view(n, **peers) for n in ("n2", "n3")}
    assert settled().rounds(2, views=views, **outcomes).verdict.agent_word == word


def test_a_node_keeps_its_traffic_when_its_peers_are_unhealthy_or_drained() -> None:
    """The LangFlow of n2 is unhealthy and n3 is in maintenance, so this node keeps its traffic."""
    views = {
        "n2": view("n2", checks={"valkey": True, "langflow": False}),
        "n3": view("n3", carries=False),
    }
    node = settled()
    assert node.rounds(2, views=views, valkey=FAILED).verdict.agent_word == "up 100%"
    views["n3"] = view("n3")
    assert node.rounds(2, views=views, valkey=FAILED).verdict.agent_word.startswith("down")


def test_nodes_that_notice_a_database_failover_together_keep_their_traffic() -> None:
    """The peers' checks have failed once, and the news of their second failure has not arrived yet."""
    views = {n: view(n, failing=("postgresql",)) for n in ("n2", "n3")}
    node = settled()
    assert node.rounds(2, views=views, postgresql=FAILED).verdict.agent_word == "up 100%"
    assert node.round(postgresql=FAILED).verdict.agent_word.startswith("down")
    assert node.round(views=views, postgresql=FAILED).verdict.agent_word.startswith("down"), (
        "one failed probe on the peers must not send traffic back to a broken node"
    )


def test_maintenance_drains_the_node_until_it_is_turned_off() -> None:
    node = settled()
    node.maintenance = True
    assert node.round().verdict.agent_word == "up 0%"
    node.maintenance = False
    assert node.round().verdict.agent_word == "up 100%"


def test_a_canary_weight_applies_unless_the_node_is_drained_or_down() -> None:
    node = settled()
    node.canary_weight = 22
    assert node.round().verdict.agent_word == "up 22%"
    node.maintenance = True
    verdict = node.round().verdict
    assert (verdict.agent_word, verdict.canary_weight) == ("up 0%", 22)
    node.maintenance = False
    assert node.rounds(2, valkey=FAILED).verdict.agent_word.startswith("down")
    node.canary_weight = None
    assert node.rounds(2).verdict.agent_word == "up 100%"


def test_a_down_agent_check_response_survives_a_freeze() -> None:
    node = settled()
    node.rounds(2, valkey=TIMED_OUT)
    node.now += 10
    assert node.see().verdict.agent_word.startswith("down")


# --- an unfit VIP owner -----------------------------------------------------------------------


@pytest.mark.parametrize(
    ("changes", "weight"),
    [
        ({}, -254),
        ({"fit": False}, -100),
        ({"loop_age": 5.0}, -100),
        ({"checks": {"langflow": True}}, -100),
        ({"checks": {"haproxy": False}}, -100),
    ],
)
def test_an_unfit_vip_owner_yields_only_to_a_fit_balancer(
    changes: dict[str, Any], weight: int
) -> None:
    views = {n: view(n, **changes) for n in ("n2", "n3")}
    assert settled(held=True).rounds(2, views=views, haproxy=FAILED).verdict.weight == weight


def test_an_unfit_owner_yields_to_one_fit_peer_but_not_to_a_silent_one() -> None:
    unfit_peer = {"n2": view("n2", fit=False)}
    assert settled(held=True).rounds(2, views=unfit_peer, haproxy=FAILED).verdict.weight == -254
    node = settled(held=True)
    node.round(views=unfit_peer)
    assert node.rounds(2, views=unfit_peer, haproxy=FAILED, n3=TIMED_OUT).verdict.weight == -100


def test_a_yielding_owner_stays_in_fault_until_it_has_released_the_vip() -> None:
    node = settled(held=True)
    assert node.rounds(2, haproxy=FAILED).verdict.weight == -254
    unfit_peers = {n: view(n, fit=False) for n in ("n2", "n3")}
    assert node.rounds(2, views=unfit_peers, haproxy=FAILED).verdict.weight == -254
    assert node.rounds(4).verdict.weight == -254, (
        "the fault state must last while the node owns the VIP"
    )
    node = settled(held=True)
    node.rounds(2, haproxy=FAILED)
    node.held = False
    assert node.round(haproxy=FAILED).verdict.weight == -100
    assert node.rounds(3).verdict.weight == 0


def test_a_vip_that_returns_at_once_is_not_yielded_again_immediately() -> None:
    node = settled(held=True)
    node.rounds(2, haproxy=FAILED)
    node.held = False
    node.round(haproxy=FAILED)
    node.held = True
    assert node.round(haproxy=FAILED).verdict.weight == -100
    assert node.rounds(17, haproxy=FAILED).verdict.weight == -254


def test_a_keepalived_that_keeps_the_vip_in_a_fault_is_killed_at_intervals() -> None:
    node = settled(held=True)
    node.rounds(2, haproxy=FAILED)
    kills = [node.round(haproxy=FAILED).verdict.kill_keepalived for _ in range(24)]
    assert [i for i, kill in enumerate(kills) if kill] == [3, 20]
    node.held = False
    assert not any(node.round(haproxy=FAILED).verdict.kill_keepalived for _ in range(24))


def test_a_keepalived_that_releases_the_vip_is_never_killed() -> None:
    node = settled(held=True)
    for outcome in (FAILED, FAILED, FAILED, Outcome.OK, Outcome.OK, Outcome.OK) * 9:
        decision = node.round(haproxy=outcome)
        assert not decision.verdict.kill_keepalived
        node.held = decision.verdict.weight != -254


# --- dead agents ------------------------------------------------------------------------------


def test_two_dead_agents_do_not_isolate_the_third() -> None:
    verdict = settled(held=True).rounds(9, refusing=("n2", "n3")).verdict
    assert (verdict.standing, verdict.weight) == (VipEligibility.FIT, 40)


def test_a_peer_that_refuses_connections_is_not_a_failover_target() -> None:
    node = settled(held=True)
    verdict = node.rounds(9, refusing=("n2", "n3"), haproxy=FAILED, langflow=FAILED).verdict
    assert (verdict.weight, verdict.agent_word) == (-100, "up 100%")


def test_a_partition_after_the_peer_agents_died_isolates_after_the_fall_count() -> None:
    node = settled(held=True)
    node.rounds(9, refusing=("n2", "n3"))
    weights = [node.round(n2=TIMED_OUT, n3=TIMED_OUT).verdict.weight for _ in range(3)]
    assert weights == [40, 40, -254]
    weights = [node.round(refusing=("n2",), n3=TIMED_OUT).verdict.weight for _ in range(2)]
    assert weights == [-254, 40]


def test_silent_peers_in_the_first_round_isolate_the_node_at_once() -> None:
    verdict = Node(make()).round(n2=TIMED_OUT, n3=TIMED_OUT).verdict
    assert verdict.standing is VipEligibility.ISOLATED


# --- two owners -------------------------------------------------------------------------------


def owner(name: str, since: float | None, **changes: Any) -> dict[str, Any]:
    return {name: view(name, vip_held_for=since, **changes)}


def test_the_older_of_two_owners_yields_after_the_grace() -> None:
    node = settled(held=True)
    node.rounds(20)
    verdicts = [node.round(views=owner("n2", 0.3 * i)).verdict for i in range(9)]
    assert [v.standing for v in verdicts[:6]] == [VipEligibility.FIT] * 6, (
        "a brief overlap during a VIP switchover is not split brain"
    )
    assert (verdicts[8].standing, verdicts[8].weight) == (VipEligibility.YIELDING, -254)


def test_the_newer_vip_owner_stays_unless_it_is_unhealthy() -> None:
    node = settled(held=True)
    assert node.rounds(12, views=owner("n2", 500.0)).verdict.weight == 40
    fit_but_older = owner("n2", 500.0)
    assert (
        node.rounds(3, views=fit_but_older, haproxy=FAILED).verdict.standing
        is VipEligibility.YIELDING
    )


def test_a_peers_own_report_overrides_an_indirect_one() -> None:
    node = settled(held=True)
    late = view("n3", owners=(Owner("n2", True, 0.0),))
    assert node.rounds(12, views={"n3": late}).verdict.standing is VipEligibility.FIT


def test_of_equally_old_owners_exactly_one_yields() -> None:
    standings = []
    for me, other in (("n1", "n2"), ("n2", "n1")):
        node = settled(held=True, node=me)
        for _ in range(9):
            age = node.now - (node.state.held_since or 0.0)
            decision = node.round(views=owner(other, age))
        standings.append(decision.verdict.standing)
    assert standings == [VipEligibility.FIT, VipEligibility.YIELDING]


def test_a_node_that_yielded_is_fit_again_when_the_vip_has_no_owner() -> None:
    node = settled(held=True)
    node.rounds(9, views=owner("n2", 0.0))
    node.held = False
    assert node.round(views=owner("n2", 1.0)).verdict.standing is VipEligibility.YIELDING
    assert node.round().verdict.standing is VipEligibility.FIT


@pytest.mark.parametrize("cut", [False, True], ids=["only VRRP", "the whole way"])
def test_with_vrrp_blocked_the_vip_moves_with_a_growing_backoff(cut: bool) -> None:
    """The two nodes yield in turn, so each one yields rarely. n3 relays the state that they cannot get from each other."""
    one, other = pair = [settled(node=name) for name in ("n1", "n2")]
    for _ in range(450):
        for node, peer in ((one, other), (other, one)):
            name, since = peer.config.node, peer.state.held_since
            held_for = None if since is None else peer.now - since
            relayed = () if held_for is None else (Owner(name, True, held_for),)
            views = {"n3": view("n3", owners=relayed)} if cut else owner(name, held_for)
            timeouts = {name: TIMED_OUT} if cut else {}
            verdict = node.round(0.5, views, (), **timeouts).verdict
            # Keepalived receives no adverts, so it takes the VIP whenever it may.
            node.held = verdict.weight != WEIGHT_FAULT
    assert sorted(node.state.yield_for for node in pair) == [60.0, 120.0]


def test_yielding_again_doubles_the_backoff() -> None:
    node = settled(held=True)
    node.rounds(9, views=owner("n2", 0.0))
    first = node.state.yield_for
    node.held = False
    node.rounds(int(first / 0.3) + 2, views=owner("n2", 1.0))
    assert not node.state.yielding
    node.held = True
    node.rounds(9, views=owner("n2", -100.0))
    assert node.state.yielding and node.state.yield_for == 2 * first
