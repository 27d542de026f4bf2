"""Invariants for every sequence of observations."""

from __future__ import annotations

from itertools import pairwise

from hypothesis import given, settings
from hypothesis import strategies as st
from langflow_ha.node.health_agent.decide import Decision
from langflow_ha.node.health_agent.model import VipEligibility
from langflow_ha.node.lib.probing.model import Outcome

from tests.support.health_agent import Node, make, view

CHECKS = ("haproxy", "usable", "langflow", "postgresql", "valkey", "share", "n2", "n3")
OWN = CHECKS[:6]
outcomes = st.fixed_dictionaries({check: st.sampled_from(Outcome) for check in CHECKS})
History = list[tuple[dict[str, Outcome], bool, float, bool]]
rounds = st.lists(
    st.tuples(
        outcomes,
        st.booleans(),
        st.sampled_from([0.2, 0.3, 0.5, 5.0]),
        st.booleans(),
    ),
    max_size=60,
)


def play(node: Node, history: History) -> list[Decision]:
    decisions = []
    for seen, held, step, peers_unhealthy in history:
        node.held = held
        unhealthy = dict.fromkeys(OWN, False)
        views = (
            {n: view(n, fit=False, checks=unhealthy) for n in ("n2", "n3")}
            if peers_unhealthy
            else None
        )
        decisions.append(node.round(step=step, views=views, refusing=(), **seen))
    return decisions


@given(rounds)
def test_only_a_fit_vip_owner_gets_the_weight_bonus(
    history: History,
) -> None:
    for decision in play(Node(make()), history):
        bonus = decision.verdict.weight > 0
        assert bonus == (decision.verdict.fit and decision.state.held_since is not None)


@given(rounds)
def test_every_change_of_weight_has_a_cause(
    history: History,
) -> None:
    """The cause is a changed check result, a move of the VIP, or a changed peer report."""

    def causes(decision: Decision) -> object:
        checks = {n: c.up for n, c in decision.state.checks.items()}
        held = decision.state.held_since is not None
        views = {n: (v.checks, v.vip_held_for) for n, v in decision.state.peers.items()}
        reached = {n: c.reached for n, c in decision.state.checks.items()}
        state = decision.state
        return checks, reached, held, state.yielding, state.handing_over, views

    decisions = play(Node(make()), history)
    for before, after in pairwise(decisions):
        if before.verdict.weight != after.verdict.weight:
            assert causes(before) != causes(after)


@given(rounds, st.integers(5, 30))
def test_the_weight_is_constant_while_the_inputs_do_not_change(
    history: History, count: int
) -> None:
    """After any history, the weight settles once all views stay the same."""
    node = Node(make())
    play(node, history)
    held, node.held = node.held, False  # Keepalived releases the VIP in the fault state
    node.rounds(4)
    node.held = held
    weights = {node.round().verdict.weight for _ in range(count)}
    assert weights == {40 if node.held else 0}


@given(rounds)
def test_a_fault_means_isolated_or_yielding(
    history: History,
) -> None:
    for decision in play(Node(make()), history):
        fault = decision.verdict.standing in (VipEligibility.ISOLATED, VipEligibility.YIELDING)
        assert (decision.verdict.weight == -254) == fault
        if decision.state.handing_over:
            assert decision.state.held_since is not None


balancers = st.fixed_dictionaries({name: st.sampled_from(Outcome) for name in ("n1", "n2", "n3")})


@given(st.lists(st.tuples(balancers, st.integers(1, 6)), max_size=12))
def test_the_vip_goes_to_a_fit_node_whenever_there_is_one(
    history: list[tuple[dict[str, Outcome], int]],
) -> None:
    """Simulate a cluster in which Keepalived gives the VIP to the highest priority that is not in the fault state."""
    nodes = {name: Node(make(node=name)) for name in ("n1", "n2", "n3")}
    last = {name: node.rounds(3) for name, node in nodes.items()}
    holder = "n1"
    for outcomes, count in history:
        for _ in range(count):
            views = {
                name: view(
                    name,
                    fit=decision.verdict.fit,
                    checks={n: bool(c.up) for n, c in decision.state.checks.items()},
                    vip_held_for=1.0 if name == holder else None,
                )
                for name, decision in last.items()
            }
            new = {}
            for name, node in nodes.items():
                node.held = name == holder
                new[name] = node.round(views=views, haproxy=outcomes[name])
            begin = [n for n in nodes if new[n].state.handing_over]
            begin = [n for n in begin if not last[n].state.handing_over]
            assert begin in ([], [holder])
            if begin:
                assert any(view.fit for name, view in views.items() if name != holder)
            weights = {name: decision.verdict.weight for name, decision in new.items()}
            if not any(d.verdict.fit for d in (*new.values(), *last.values())):
                assert (
                    weights[holder] != -254 or new[holder].state.handed_over_at < nodes[holder].now
                )
            ranks = {n: 200 - i + weights[n] for i, n in enumerate(nodes) if weights[n] != -254}
            assert ranks, "at least one node must be eligible for the VIP"
            fit = [n for n in nodes if new[n].verdict.fit]
            holder, last = max(ranks, key=lambda name: ranks[name]), new
            assert not fit or holder in fit


@given(rounds)
def test_losing_contact_with_the_majority_is_a_fault(
    history: History,
) -> None:
    node = Node(make())
    play(node, history)
    cut_off = {"n2": Outcome.TIMED_OUT, "n3": Outcome.TIMED_OUT}
    fall = node.config.paces.peer.fall_timeout
    verdict = node.rounds(fall, **cut_off).verdict
    assert (verdict.standing, verdict.weight) == (VipEligibility.ISOLATED, -254)


@given(st.lists(st.tuples(st.sampled_from(Outcome), st.floats(0.2, 1.9)), max_size=40))
@settings(max_examples=40)
def test_never_more_than_three_restarts_in_a_window(
    history: list[tuple[Outcome, float]],
) -> None:
    node = Node(make())
    node.rounds(3)
    window, restarts = node.config.healing.window, []
    for outcome, step in history:
        for _ in range(20):  # runs long enough to hang
            if node.round(step=step, langflow=outcome).verdict.restart_langflow:
                restarts.append(node.now)
    assert all(sum(at <= t < at + window for t in restarts) <= 3 for at in restarts)


@given(rounds)
def test_an_outage_on_all_nodes_never_marks_the_node_down(
    history: History,
) -> None:
    node = Node(make())
    everywhere = [(seen, held, step, True) for seen, held, step, _ in history]
    for decision in play(node, everywhere):
        assert not decision.verdict.agent_word.startswith("down")


def with_share(history: History, outcome: Outcome) -> History:
    """Return the same history with other results for the share."""
    return [
        ({**seen, "share": outcome}, held, step, unhealthy)
        for seen, held, step, unhealthy in history
    ]


@given(rounds)
def test_a_file_share_fault_never_moves_the_vip(history: History) -> None:
    """The state and the weight are the same at every step, with and without faults of the share."""

    def verdicts(history: History) -> list[tuple[VipEligibility, int]]:
        return [(d.verdict.standing, d.verdict.weight) for d in play(Node(make()), history)]

    assert verdicts(history) == verdicts(with_share(history, Outcome.OK))


@given(rounds)
def test_a_hung_file_share_never_restarts_langflow(history: History) -> None:
    node = Node(make())
    node.rounds(3, share=Outcome.TIMED_OUT)
    hung = with_share(history, Outcome.TIMED_OUT)
    assert not any(d.verdict.restart_langflow for d in play(node, hung))
