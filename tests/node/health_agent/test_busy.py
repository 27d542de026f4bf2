"""A LangFlow with a blocked event loop is left to its supervisor for the time limit of a flow; a frozen one is not."""

from collections.abc import Callable
from contextlib import suppress
from unittest.mock import Mock

import pytest
from langflow_ha.node.health_agent.events import transitions
from langflow_ha.node.health_agent.gather import Network, probes_for
from langflow_ha.node.health_agent.model import Activity
from langflow_ha.node.lib.probing.model import Observation
from langflow_ha.node.lib.probing.probes import Reply

from tests.support.health_agent import FAILED, OK, TIMED_OUT, Node, make, two_members, view


def stall(node: Node, activity: Callable[[int], Activity]) -> tuple[int, list[str]]:
    """Let readiness time out; return the simulated seconds until the kill, and the events."""
    events, before = [], node.see()
    for second in range(1000):
        decision = node.round(step=1, langflow=TIMED_OUT)
        events += [event.event for event in transitions(node.config, before, decision)]
        if decision.verdict.restart_langflow:
            return second, events
        before = node.see(Observation("activity", node.now, OK, found=activity(second)))
    raise AssertionError("never killed")


@pytest.fixture
def node():
    ready = Node(make())
    ready.rounds(3)
    return ready


@pytest.mark.parametrize(
    ("activity", "killed_at"),
    [
        pytest.param(lambda s: Activity(True), 320, id="sleeps"),
        pytest.param(lambda s: Activity(False, 50 + 0.5 * s), 320, id="holds the GIL"),
        pytest.param(lambda s: Activity(False, 50.0), 20, id="frozen"),
        pytest.param(lambda s: Activity(False, 50 + 0.002 * s), 20, id="only the master runs"),
        pytest.param(lambda s: Activity(False, None), 20, id="no CPU accounting"),
        pytest.param(lambda s: Activity(s <= 60, 50.0), 80, id="freezes while busy"),
    ],
)
def test_a_busy_process_gets_longer_before_the_kill_than_a_frozen_one(node, activity, killed_at):
    second, events = stall(node, activity)
    assert second == killed_at
    assert events.count("langflow_busy") == (killed_at > 20)


def test_cpu_time_from_before_the_freeze_is_no_activity(node):
    node.see(Observation("activity", node.now, OK, found=Activity(False, 1.0)))
    node.rounds(3)
    stall(node, lambda s: Activity(False, 50.0))
    assert node.state.healing.active_at == float("-inf")


def test_a_hang_during_startup_is_killed_after_the_start_grace(node):
    node.rounds(2, langflow=FAILED)
    assert stall(node, lambda s: Activity(True))[0] == node.config.healing.start_grace


@pytest.mark.parametrize(
    ("answers", "found"),
    [
        ([Reply(200)], None),
        ([Reply(500)], None),
        ([ConnectionRefusedError()], None),
        ([TimeoutError(), Reply(200)], Activity(True)),
        ([TimeoutError(), TimeoutError()], Activity(False, 7.0)),
        ([TimeoutError(), ConnectionRefusedError()], Activity(False, 7.0, has_metrics_port=False)),
    ],
)
def test_activity_is_probed_only_while_readiness_times_out(answers, found):
    net = Mock(Network)
    net.http_get.side_effect = answers
    net.cpu_seconds.return_value = 7.0
    ask = {probe.check: probe.ask for probe in probes_for(make(), net)}
    with suppress(OSError):
        ask["langflow"]()
    assert ask["activity"]() == found
    assert net.http_get.call_count == len(answers)


def frozen(_second):
    return Activity(False, 50.0)


def all_hang(node, activity, **more):
    """Let every LangFlow time out for 200 s; return the seconds until the kill, or None."""
    views = {peer.name: view(peer.name, checks={"langflow": False}) for peer in node.config.peers}
    for second in range(200):
        if node.round(step=1, langflow=TIMED_OUT, views=views, **more).verdict.restart_langflow:
            return second
        if (found := activity(second)) and node.see(
            Observation("activity", node.now, OK, found=found)
        ).verdict.restart_langflow:
            return second
    return None


@pytest.mark.parametrize(
    "activity", [frozen, lambda _: Activity(False, None)], ids=["idle", "no CPU accounting"]
)
def test_frozen_langflows_are_killed_although_all_hang(node, activity):
    assert all_hang(node, activity) == 20
    assert node.state.healing.crashes == 0


def test_the_last_langflow_is_killed_if_it_is_frozen():
    node = Node(two_members())
    node.rounds(3)
    assert 20 <= all_hang(node, frozen, n2=TIMED_OUT) < 25


@pytest.mark.parametrize(
    "activity",
    [
        pytest.param(lambda s: Activity(True), id="waits for the database"),
        pytest.param(lambda s: Activity(False, 50 + 0.5 * s), id="overloaded, or holds the GIL"),
        pytest.param(lambda s: Activity(False, 50.0 + s // 15), id="works now and then"),
        pytest.param(lambda s: Activity(False, 50.0, has_metrics_port=False), id="no metrics port"),
        pytest.param(lambda s: None if s % 30 else frozen(s), id="rare samples"),
    ],
)
def test_langflows_that_all_hang_are_left_alone_without_proof_of_a_freeze(node, activity):
    assert all_hang(node, activity) is None


@pytest.mark.parametrize("check", ["postgresql", "valkey", "share"])
def test_a_frozen_langflow_is_left_alone_while_it_could_not_start(node, check):
    assert all_hang(node, frozen, **{check: FAILED}) is None


@pytest.mark.parametrize("condition", ["starved", "maintenance"])
def test_a_frozen_langflow_is_left_alone_without_cpu_or_in_maintenance(node, condition):
    setattr(node, condition, True)
    assert all_hang(node, frozen) is None


def test_a_silent_start_is_no_freeze(node):
    node.rounds(2, langflow=FAILED)
    assert all_hang(node, frozen) is None
