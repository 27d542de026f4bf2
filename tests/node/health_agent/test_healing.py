"""Restarts of a hung LangFlow: delayed, limited in number, and never for a failure that all nodes share."""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise

import pytest
from langflow_ha.node.probing.model import Observation, Outcome

from tests.support.health_agent import FAILED, TIMED_OUT, Node, make, two_members, view


def hang(node: Node, seconds: float, **more: object) -> list[float]:
    """Let LangFlow time out for `seconds`, and return the times at which a restart was requested."""
    end, asked = node.now + seconds, []
    while node.now < end:
        if node.round(step=0.5, langflow=TIMED_OUT, **more).verdict.restart_langflow:  # type: ignore[arg-type]
            asked.append(node.now)
    return asked


def ready() -> Node:
    node = Node(make())
    node.rounds(3)
    return node


def test_three_tries_with_growing_pauses_then_a_page() -> None:
    node = ready()
    asked = hang(node, 300)
    assert [round(b - a) for a, b in pairwise(asked)] == [10, 20]
    assert node.state.healing.exhausted


def well(node: Node, seconds: float) -> None:
    end = node.now + seconds
    while node.now < end:
        node.round(step=1.9)


def test_restart_limit_resets_once_a_manual_fix_has_lasted() -> None:
    node = ready()
    hang(node, 300)
    node.rounds(20, langflow=FAILED)  # an operator's restart
    well(node, 290)
    assert node.state.healing.exhausted, "a few answers prove nothing"
    well(node, 20)
    assert not node.state.healing.exhausted
    assert len(hang(node, 300)) == 3, "and they count anew"


@pytest.mark.parametrize(
    ("outcome", "seconds", "forgiven"),
    [(TIMED_OUT, 3, True), (TIMED_OUT, 25, False), (FAILED, 3, False)],
    ids=["late answers", "a hang", "its end"],
)
def test_only_a_hang_or_an_end_has_the_window_begin_anew(
    outcome: Outcome, seconds: int, forgiven: bool
) -> None:
    node = ready()
    hang(node, 300)
    well(node, 200)
    node.rounds(seconds * 2, step=0.5, langflow=outcome)
    assert node.state.checks["langflow"].up is False
    well(node, 120)
    assert node.state.healing.exhausted is not forgiven


@pytest.mark.parametrize(("start", "serves"), [(45, 30), (230, 0), (230, 30)])
def test_one_that_hangs_after_every_start_is_left_alone_for_good(start: int, serves: int) -> None:
    node, asked = ready(), 0
    for _ in range(5):
        # Hang until the agent kills LangFlow. If it does not within ten minutes, an operator restarts it.
        end = node.now + 600
        while node.now < end and not node.round(1.9, langflow=TIMED_OUT).verdict.restart_langflow:
            pass
        asked += node.now < end
        node.rounds(2, langflow=FAILED)
        end = node.now + start
        while node.now < end:
            assert not node.round(1.9, langflow=TIMED_OUT).verdict.restart_langflow
        well(node, serves)
    assert asked == 3
    assert node.state.healing.exhausted


def test_one_that_is_starting_gets_its_time() -> None:
    node = ready()
    node.rounds(2, langflow=FAILED)  # the process is gone, the port refuses
    assert hang(node, 200) == []
    assert hang(node, 60) != []


def test_an_error_before_it_hangs_is_no_start() -> None:
    node = ready()
    node.now += 0.5
    node.see(Observation("langflow", node.now, FAILED, "HTTP 500", answered=True))
    assert hang(node, 19) == []
    assert hang(node, 5) != []


def _peers_fail(node: Node) -> list[float]:
    ill = {n: view(n, checks={"langflow": False}) for n in ("n2", "n3")}
    return hang(node, 100, views=ill)


def _peers_are_overloaded_too(node: Node) -> list[float]:
    ill = {n: view(n, checks={"langflow": False}) for n in ("n2", "n3")}
    return [at for _ in range(10) for at in hang(node, 9) + hang(node, 2, views=ill)]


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
    asked = []
    for _ in range(200):
        if node.round(langflow=Outcome.FAILED).verdict.restart_langflow:
            asked.append(node.now)
    return asked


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
def test_no_restart_when(trouble: Callable[[Node], list[float]]) -> None:
    assert trouble(ready()) == []


def test_on_a_starved_machine_it_gets_the_time_of_four_starts() -> None:
    node = ready()
    node.starved = True
    assert hang(node, 950) == []
    assert hang(node, 20) != []


def _others_are_gone(node: Node, seconds: float) -> list[float]:
    return hang(node, seconds, n2=TIMED_OUT)


def _others_get_no_requests(node: Node, seconds: float) -> list[float]:
    return hang(node, seconds, views={"n2": view("n2", carries=False)})


@pytest.mark.parametrize("hang_alone", [_others_are_gone, _others_get_no_requests])
def test_the_last_one_that_serves_gets_the_time_of_a_start(
    hang_alone: Callable[[Node, float], list[float]],
) -> None:
    node = Node(two_members())
    node.rounds(3)
    assert hang_alone(node, 230) == []
    assert hang_alone(node, 20) != []


def test_who_comes_back_gets_a_moment_to_take_load_off_it() -> None:
    node = Node(two_members())
    node.rounds(3)
    assert _others_are_gone(node, 100) == []
    assert hang(node, 15) == []
    assert hang(node, 10) != []


def test_a_moment_with_processors_is_not_enough_to_catch_up() -> None:
    node = ready()
    node.starved = True
    assert hang(node, 60) == []
    node.starved = False
    assert hang(node, 15) == []
    assert hang(node, 10) != []
