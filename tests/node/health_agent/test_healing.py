"""Restarts of a hung LangFlow: delayed, limited in number, and never for a failure that all nodes share."""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise

import pytest
from langflow_ha.node.lib.probing.model import Observation, Outcome

from tests.support.health_agent import FAILED, TIMED_OUT, Node, make, two_members, view


def hang(node: Node, seconds: float, **more: object) -> list[float]:
    """Let LangFlow time out for `seconds`, and return the times at which a restart was requested."""
    end, restarts = node.now + seconds, []
    while node.now < end:
        if node.round(step=0.5, langflow=TIMED_OUT, **more).verdict.restart_langflow:  # type: ignore[arg-type]
            restarts.append(node.now)
    return restarts


def ready() -> Node:
    node = Node(make())
    node.rounds(3)
    return node


def test_a_hung_langflow_is_restarted_three_times_with_a_growing_backoff() -> None:
    node = ready()
    restarts = hang(node, 300)
    assert [round(b - a) for a, b in pairwise(restarts)] == [10, 20]
    assert node.state.healing.exhausted


def run_healthy(node: Node, seconds: float) -> None:
    end = node.now + seconds
    while node.now < end:
        node.round(step=1.9)


def test_restart_limit_resets_once_a_manual_fix_has_lasted() -> None:
    node = ready()
    hang(node, 300)
    node.rounds(20, langflow=FAILED)  # an operator's restart
    run_healthy(node, 290)
    assert node.state.healing.exhausted, "a short healthy period must not reset the restart limit"
    run_healthy(node, 20)
    assert not node.state.healing.exhausted
    assert len(hang(node, 300)) == 3, "the restart count must start again at zero"


@pytest.mark.parametrize(
    ("outcome", "seconds", "forgiven"),
    [(TIMED_OUT, 3, True), (TIMED_OUT, 25, False), (FAILED, 3, False)],
    ids=["late answers", "a hang", "its end"],
)
def test_only_a_hang_or_an_exit_restarts_the_recovery_window(
    outcome: Outcome, seconds: int, forgiven: bool
) -> None:
    node = ready()
    hang(node, 300)
    run_healthy(node, 200)
    node.rounds(seconds * 2, step=0.5, langflow=outcome)
    assert node.state.checks["langflow"].up is False
    run_healthy(node, 120)
    assert node.state.healing.exhausted is not forgiven


@pytest.mark.parametrize(("start", "serves"), [(45, 30), (230, 0), (230, 30)])
def test_a_langflow_that_hangs_after_every_start_gets_only_three_restarts(
    start: int, serves: int
) -> None:
    node, restarts = ready(), 0
    for _ in range(5):
        # Hang until the agent kills LangFlow. If it does not within ten minutes, an operator restarts it.
        end = node.now + 600
        while node.now < end and not node.round(1.9, langflow=TIMED_OUT).verdict.restart_langflow:
            pass
        restarts += node.now < end
        node.rounds(2, langflow=FAILED)
        end = node.now + start
        while node.now < end:
            assert not node.round(1.9, langflow=TIMED_OUT).verdict.restart_langflow
        run_healthy(node, serves)
    assert restarts == 3
    assert node.state.healing.exhausted


def test_a_starting_langflow_is_not_restarted_within_the_start_grace() -> None:
    node = ready()
    node.rounds(2, langflow=FAILED)  # the process is gone, the port refuses
    assert hang(node, 200) == []
    assert hang(node, 60) != []


def test_an_http_error_before_a_hang_does_not_grant_the_start_grace() -> None:
    node = ready()
    node.now += 0.5
    node.see(Observation("langflow", node.now, FAILED, "HTTP 500", answered=True))
    assert hang(node, 19) == []
    assert hang(node, 5) != []


def _peers_fail(node: Node) -> list[float]:
    unhealthy = {n: view(n, checks={"langflow": False}) for n in ("n2", "n3")}
    return hang(node, 100, views=unhealthy)


def _peers_are_overloaded_too(node: Node) -> list[float]:
    unhealthy = {n: view(n, checks={"langflow": False}) for n in ("n2", "n3")}
    return [at for _ in range(10) for at in hang(node, 9) + hang(node, 2, views=unhealthy)]


def _database_fails(node: Node) -> list[float]:
    node.rounds(2, postgresql=FAILED)
    return hang(node, 100, postgresql=FAILED)


def _share_hangs(node: Node) -> list[float]:
    node.rounds(2, share=TIMED_OUT)
    return hang(node, 100, share=TIMED_OUT)


def _cut_off(node: Node) -> list[float]:
    node.rounds(3, n2=TIMED_OUT, n3=TIMED_OUT)
    return hang(node, 100, n2=TIMED_OUT, n3=TIMED_OUT)


def _maintained(node: Node) -> list[float]:
    node.maintenance = True
    return hang(node, 100)


def _answers_badly(node: Node) -> list[float]:
    restarts = []
    for _ in range(200):
        if node.round(langflow=Outcome.FAILED).verdict.restart_langflow:
            restarts.append(node.now)
    return restarts


@pytest.mark.parametrize(
    "trouble",
    [
        _peers_fail,
        _peers_are_overloaded_too,
        _database_fails,
        _share_hangs,
        _cut_off,
        _maintained,
        _answers_badly,
    ],
)
def test_no_restart_for_outside_causes_maintenance_or_error_responses(
    trouble: Callable[[Node], list[float]],
) -> None:
    assert trouble(ready()) == []


def test_under_cpu_starvation_the_restart_waits_four_start_graces() -> None:
    node = ready()
    node.starved = True
    assert hang(node, 950) == []
    assert hang(node, 20) != []


def _others_are_gone(node: Node, seconds: float) -> list[float]:
    return hang(node, seconds, n2=TIMED_OUT)


def _others_get_no_requests(node: Node, seconds: float) -> list[float]:
    return hang(node, seconds, views={"n2": view("n2", carries=False)})


@pytest.mark.parametrize("hang_alone", [_others_are_gone, _others_get_no_requests])
def test_the_last_serving_langflow_gets_the_start_grace_before_a_restart(
    hang_alone: Callable[[Node, float], list[float]],
) -> None:
    node = Node(two_members())
    node.rounds(3)
    assert hang_alone(node, 230) == []
    assert hang_alone(node, 20) != []


def test_the_restart_is_briefly_delayed_after_a_peer_returns() -> None:
    node = Node(two_members())
    node.rounds(3)
    assert _others_are_gone(node, 100) == []
    assert hang(node, 15) == []
    assert hang(node, 10) != []


def test_the_restart_is_briefly_delayed_after_cpu_starvation_ends() -> None:
    node = ready()
    node.starved = True
    assert hang(node, 60) == []
    node.starved = False
    assert hang(node, 15) == []
    assert hang(node, 10) != []
