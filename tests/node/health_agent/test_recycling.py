"""Graceful restarts of a LangFlow that leaks memory: delayed, one node at a time, and only while other nodes serve."""

from __future__ import annotations

from collections.abc import Callable
from collections.abc import Set as AbstractSet
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.decide import Decision
from langflow_ha.node.health_agent.events import transitions
from langflow_ha.node.health_agent.model import OUT, Stage
from langflow_ha.node.lib.journal import PAGE, WARNING
from langflow_ha.node.lib.probing.model import PeerView

from tests.support.health_agent import FAILED, OK, RAW, TIMED_OUT, Node, make, view

STEP = 0.9
LEAKS, FITS = 1001, 1000
"""Memory use in bytes, just above and at the threshold in `RAW`."""


def wait(node: Node, seconds: float, **more: Any) -> list[Decision]:
    end, decisions = node.now + seconds, []
    while node.now < end:
        decisions.append(node.round(step=STEP, **more))
    return decisions


def stages(decisions: list[Decision]) -> list[Stage]:
    """Return the stages in order, without consecutive repeats."""
    found: list[Stage] = []
    for decision in decisions:
        if not found or found[-1] is not decision.state.recycling.stage:
            found.append(decision.state.recycling.stage)
    return found


def leaking(**changes: Any) -> Node:
    node = Node(make(**changes))
    node.rounds(3)
    node.memory = LEAKS
    return node


def drained(**changes: Any) -> Node:
    """Return a node that has just been drained, with work in flight."""
    node = leaking(**changes)
    node.in_flight = 2
    assert stages(wait(node, 335)) == [Stage.IDLE, Stage.CLAIM, Stage.DRAIN]
    return node


def restarting() -> Node:
    node = drained()
    node.in_flight = 0
    assert wait(node, 6)[-1].state.recycling.stage is Stage.RESTART
    return node


def journal(config: Config, decisions: list[Decision]) -> list[tuple[str, str]]:
    pairs = zip([None, *decisions], decisions, strict=False)
    events = [event for old, new in pairs for event in transitions(config, old, new)]
    return [(e.level, e.event) for e in events if "recycl" in e.event]


def test_a_leaking_langflow_is_drained_restarted_and_returned_to_the_pool() -> None:
    node = leaking()
    node.in_flight = 2
    decisions = wait(node, 335)
    assert decisions[-1].verdict.agent_word.startswith("down #")
    assert decisions[-1].verdict.standing == "fit", "the node must stay eligible for the VIP"
    node.in_flight = 0
    decisions += wait(node, 6)
    assert sum(d.verdict.recycle_langflow for d in decisions) == 1
    node.memory = node.in_flight = None
    decisions += wait(node, 40, langflow=FAILED)
    assert decisions[-1].verdict.agent_word.startswith("down #")
    node.memory, node.in_flight = 400, 0
    decisions += wait(node, 10)
    assert decisions[-1].verdict.agent_word == "up 100%"
    assert stages(decisions) == [*Stage, Stage.IDLE]
    assert [event for _, event in journal(node.config, decisions)] == [
        "recycle_begun",
        "recycle_restart_requested",
        "recycle_done",
    ]
    assert not any(d.verdict.restart_langflow for d in decisions), (
        "a graceful restart must not count as the restart of a hung LangFlow"
    )
    assert node.state.healing.attempts == ()


def test_memory_exactly_at_the_threshold_causes_no_restart() -> None:
    node = leaking()
    node.memory = FITS
    assert stages(wait(node, 700)) == [Stage.IDLE]


def test_a_temporary_memory_peak_causes_no_restart() -> None:
    node = leaking()
    for _ in range(5):
        assert stages(wait(node, 250)) == [Stage.IDLE]
        node.memory = FITS
        node.round(step=STEP)
        node.memory = LEAKS


def test_a_zero_threshold_disables_graceful_restarts() -> None:
    node = leaking(recycling=RAW["recycling"] | {"memory_bytes": 0})
    node.memory = 10**12
    assert stages(wait(node, 700)) == [Stage.IDLE]


@pytest.mark.parametrize("in_flight", [3, None])
def test_remaining_or_unknown_work_delays_the_restart_until_the_drain_timeout(
    in_flight: int | None,
) -> None:
    node = drained()
    node.in_flight = in_flight
    requested = [d.verdict.recycle_langflow for d in wait(node, 310)]
    assert requested.count(True) == 1 and not any(requested[:300])


def test_an_idle_langflow_drains_long_enough_for_the_balancers_to_notice() -> None:
    node = leaking()
    decisions = wait(node, 400)
    begun = next(d for d in decisions if d.state.recycling.stage is Stage.DRAIN)
    requested = next(d for d in decisions if d.verdict.recycle_langflow)
    assert begun.state.decided_at is not None and requested.state.decided_at is not None
    assert 5 <= requested.state.decided_at - begun.state.decided_at < 7


# --- restart blockers --------------------------------------------------------------------------


def _others(**changes: Any) -> dict[str, PeerView]:
    return {"n2": view("n2", **changes)}


def _checks(**changes: bool) -> dict[str, bool]:
    return view("n2").checks | changes


def _without(*names: str) -> dict[str, bool]:
    return {name: True for name in view("n2").checks if name not in names}


BLOCKERS: dict[str, dict[str, Any]] = {
    "n2 is not seen": {"n2": TIMED_OUT},
    "n2 is not seen, only its host is": {"refusing": ("n2",)},
    "n2 is not ready": {"views": _others(checks=_checks(langflow=False))},
    "n2 says nothing new": {"views": _others(loop_age=5.0)},
    "n2 is drained": {"views": _others(stage=Stage.DRAIN)},
    "n2 restarts": {"views": _others(stage=Stage.RESTART)},
    "n2 is older": {"views": _others(stage=None)},
    "postgresql fails here": {"postgresql": FAILED},
    "the share hangs here": {"share": TIMED_OUT},
    "no other LangFlow": {"views": {n: view(n, checks=_without("langflow")) for n in ("n2", "n3")}},
}
START_BLOCKERS: dict[str, dict[str, Any]] = {
    "n2's balancer misses somebody": {"views": _others(checks=_checks(whole=False))},
    "n2's balancer has not said": {"views": _others(checks=_without("whole"))},
    "the own balancer misses somebody": {"whole": FAILED},
}


@pytest.mark.parametrize(
    "trouble", [*BLOCKERS.values(), *START_BLOCKERS.values()], ids=[*BLOCKERS, *START_BLOCKERS]
)
def test_the_drain_does_not_begin_while_there_is_a_blocker(trouble: dict[str, Any]) -> None:
    node = leaking()
    decisions = wait(node, 700, **trouble)
    assert stages(decisions) == [Stage.IDLE]
    assert journal(node.config, decisions) == [(WARNING, "recycle_waits")]
    assert not decisions[-1].state.recycling.exhausted
    assert Stage.DRAIN in stages(wait(node, 40)), "the drain must begin once the blocker is gone"


@pytest.mark.parametrize("trouble", BLOCKERS.values(), ids=BLOCKERS)
def test_the_drain_is_cancelled_when_a_blocker_appears(trouble: dict[str, Any]) -> None:
    node = drained()
    before = node.round(step=STEP)
    decisions = wait(node, 30, **trouble)
    assert stages(decisions)[-1] is Stage.IDLE
    assert not decisions[-1].verdict.agent_word.startswith("down #restarts")
    assert not any(d.verdict.recycle_langflow for d in decisions)
    assert journal(node.config, [before, *decisions])[-2:] == [
        (WARNING, "recycle_waits"),
        (WARNING, "recycle_given_up"),
    ]


def test_the_nodes_own_absence_from_the_pool_does_not_cancel_the_drain() -> None:
    node = drained()
    missed = {n: view(n, checks=_checks(whole=False)) for n in ("n2", "n3")}
    assert stages(wait(node, 100, views=missed, whole=FAILED)) == [Stage.DRAIN]


def test_the_drain_is_cancelled_when_memory_use_drops() -> None:
    node = drained()
    node.memory = FITS
    decisions = wait(node, 3)
    assert stages(decisions) == [Stage.IDLE]
    assert not any(d.verdict.recycle_langflow for d in decisions)


@pytest.mark.parametrize("begin", [leaking, drained])
def test_maintenance_overrides_a_graceful_restart(begin: Callable[[], Node]) -> None:
    node = begin()
    node.maintenance = True
    decisions = wait(node, 700)
    assert decisions[-1].state.recycling.stage is Stage.IDLE
    assert decisions[-1].verdict.agent_word == "up 0%"


def test_the_drain_waits_until_a_balancer_is_visible() -> None:
    node = leaking(haproxy=None)
    no_balancers = {n: view(n, checks=_without("haproxy", "whole")) for n in ("n2", "n3")}
    assert stages(wait(node, 700, views=no_balancers)) == [Stage.IDLE]
    one = {"n2": view("n2", checks=_without("haproxy", "whole"))}
    assert Stage.DRAIN in stages(wait(node, 40, views=one))


def test_a_langflow_that_is_not_ready_is_not_drained() -> None:
    node = leaking()
    assert stages(wait(node, 700, langflow=FAILED)) == [Stage.IDLE]


def test_of_competing_claims_the_first_listed_member_wins() -> None:
    last = leaking(node="n3", members=[RAW["members"][i] for i in (1, 2, 0)])
    claims = {"n1": view("n1", stage=Stage.CLAIM)}
    assert Stage.DRAIN in stages(wait(last, 335, views=claims)), (
        "n1 is listed after n3 here, so n3 must win"
    )
    first = leaking(node="n3")
    claims = {name: view(name, stage=Stage.CLAIM) for name in ("n1", "n2")}
    peers = {**claims}
    assert stages(wait(first, 700, views=peers)) == [Stage.IDLE]


# --- too often ---------------------------------------------------------------------------------


def leak_until_restart(node: Node) -> list[Decision]:
    """Let LangFlow leak until it is restarted, for at most ten minutes."""
    node.memory = LEAKS
    decisions = wait(node, 600)
    if decisions[-1].state.recycling.stage is Stage.RESTART:
        decisions += wait(node, 10, langflow=FAILED)
        node.memory = 400
        decisions += wait(node, 10)
    return decisions


def test_a_fourth_leak_within_the_window_pages_instead_of_restarting() -> None:
    node = leaking()
    decisions = [d for _ in range(4) for d in leak_until_restart(node)]
    assert sum(d.verdict.recycle_langflow for d in decisions) == 3
    assert node.state.recycling.exhausted
    pages = [event for level, event in journal(node.config, decisions) if level == PAGE]
    assert pages == ["langflow_recycling_exhausted"]
    assert stages(wait(node, 2000)) == [Stage.IDLE]
    node.memory = FITS
    assert not wait(node, 3)[-1].state.recycling.exhausted, "the state clears after a fix"


def test_graceful_restarts_resume_after_the_window() -> None:
    node = leaking(recycling=RAW["recycling"] | {"window": 4000.0})
    for _ in range(3):
        leak_until_restart(node)
    node.memory = FITS
    wait(node, 4000)
    assert any(d.verdict.recycle_langflow for d in leak_until_restart(node))


def test_a_langflow_that_does_not_return_pages_and_ends_the_drain() -> None:
    node = restarting()
    node.memory = None
    decisions = wait(node, 700, langflow=FAILED)
    assert journal(node.config, decisions)[-1] == (PAGE, "recycle_failed")
    assert decisions[-1].verdict.agent_word == "up 100%", (
        "the drain must end, because HAProxy's own check detects a stopped LangFlow"
    )


def test_an_ignored_restart_request_pages() -> None:
    node = restarting()
    assert (PAGE, "recycle_failed") in journal(node.config, wait(node, 700))


def test_a_claim_is_dropped_after_a_freeze() -> None:
    node = leaking()
    assert stages(wait(node, 315))[-1] is Stage.CLAIM
    node.now += 60
    assert stages(wait(node, 25))[-1] is Stage.IDLE


# --- three nodes -------------------------------------------------------------------------------

NAMES = ("n1", "n2", "n3")
QUICK = RAW["recycling"] | {"after": 5.0, "claim": 13.0, "drain": 20.0, "restart": 40.0}


class ThreeAgents:
    """Three agents with separate clocks, whose views of each other are delayed or temporarily missing."""

    def __init__(self, offsets: tuple[float, ...] = (0.0, 0.4, 0.7)) -> None:
        starts = {name: 1000 * i + offsets[i] for i, name in enumerate(NAMES)}
        self.nodes = {n: Node(make(node=n, recycling=QUICK), at) for n, at in starts.items()}
        self.shown = {name: [view(name)] for name in NAMES}
        self.restarted: list[str] = []

    def round(self, isolated: AbstractSet[str] = frozenset(), late: int = 1) -> None:
        """Let each agent decide on its peers' views from `late` rounds ago, and assert that at most one is drained."""
        views = {name: pages[-min(late, len(pages))] for name, pages in self.shown.items()}
        for name, node in self.nodes.items():
            cut_off = set(NAMES) if name in isolated else isolated
            lost: dict[str, Any] = dict.fromkeys(cut_off - {name}, TIMED_OUT)
            now_at = node.state.recycling
            away = now_at.stage is Stage.RESTART and node.now - now_at.since < 20
            seen = FAILED if away else OK
            decision = node.round(step=STEP, views=views, langflow=seen, **lost)
            if decision.verdict.recycle_langflow:
                self.restarted.append(name)
                node.memory = FITS
        for name, node in self.nodes.items():
            self.shown[name].append(replace(view(name), stage=node.state.recycling.stage))
        out = [n for n, node in self.nodes.items() if node.state.recycling.stage in OUT]
        assert len(out) <= 1, f"{out} are drained at the same time"


@pytest.mark.parametrize("late", [1, 2, 3, 4])
def test_three_leaking_nodes_restart_one_after_the_other(late: int) -> None:
    three = ThreeAgents()
    for node in three.nodes.values():
        node.memory = LEAKS
    for _ in range(250):
        three.round(late=late)
    assert three.restarted == ["n1", "n2", "n3"]


troubles = st.lists(
    st.tuples(
        st.fixed_dictionaries({n: st.sampled_from([FITS, LEAKS]) for n in NAMES}),
        st.sets(st.sampled_from(NAMES), max_size=2),
        st.integers(1, 25),
        st.integers(1, 4),
    ),
    max_size=12,
)


@given(troubles, st.tuples(*[st.floats(0, 0.8)] * 3))
@settings(max_examples=25, deadline=None)
def test_two_nodes_are_never_drained_at_the_same_time(
    history: list[tuple[dict[str, int], set[str], int, int]], offsets: tuple[float, ...]
) -> None:
    three = ThreeAgents(offsets)
    for memory, isolated, count, late in history:
        for name, node in three.nodes.items():
            node.memory = memory[name]
        for _ in range(count):
            three.round(isolated, late)
