"""A LangFlow in a crash loop gets no requests as long as a stable one can take them."""

from __future__ import annotations

from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.node.health_agent import resource_usage
from langflow_ha.node.health_agent.decide import Decision
from langflow_ha.node.health_agent.events import transitions
from langflow_ha.node.lib.journal import PAGE, WARNING
from langflow_ha.node.lib.probing.model import PeerView

from tests.support.health_agent import FAILED, OK, TIMED_OUT, Node, make, view

STEP = 1.9


def crash(node: Node, times: int = 1, serves: int = 30, **more: Any) -> list[Decision]:
    """Simulate `times` cycles in which LangFlow crashes, restarts and serves for `serves` seconds."""
    decisions = []
    for _ in range(times):
        decisions += [node.round(STEP, langflow=FAILED, **more) for _ in range(3)]
        node.restarts += 1
        decisions += [node.round(STEP, langflow=FAILED, **more) for _ in range(10)]
        decisions += wait(node, serves, **more)
    return decisions


def wait(node: Node, seconds: float, **more: Any) -> list[Decision]:
    end, decisions = node.now + seconds, []
    while node.now < end:
        decisions.append(node.round(STEP, **more))
    return decisions


def started(restarts: int = 0, **changes: Any) -> Node:
    node = Node(make(**changes))
    node.restarts = restarts
    node.rounds(3)
    return node


def agent_check(node: Node, **more: Any) -> str:
    return node.round(STEP, **more).verdict.agent_word


def test_the_third_crash_takes_langflow_out_of_the_pool_until_it_is_stable() -> None:
    node = started()
    crash(node, times=2)
    assert agent_check(node) == "up 100%"
    crash(node, serves=280)
    assert agent_check(node) == "down #crash loop"
    wait(node, 30)
    assert agent_check(node) == "up 100%"
    crash(node, times=2)
    assert agent_check(node) == "up 100%", "the crash count must restart at zero"


def test_every_crash_is_logged_and_the_third_pages() -> None:
    node = started()
    decisions = [node.round(STEP), *crash(node, times=3)]
    events = [e for old, new in pairwise(decisions) for e in transitions(node.config, old, new)]
    assert [e.level for e in events if e.event == "langflow_crashed"] == [WARNING, WARNING, PAGE]


def test_crashes_far_apart_are_not_a_crash_loop() -> None:
    node = started()
    crash(node, times=5, serves=310)
    assert agent_check(node) == "up 100%"


def test_a_manual_restart_ends_the_crash_loop() -> None:
    node = started()
    crash(node, times=3)
    node.restarts = 0
    assert agent_check(node) == "up 100%"


def test_restarts_from_before_the_agent_started_do_not_count() -> None:
    node = started(restarts=7)
    assert agent_check(node) == "up 100%"


def test_restarts_requested_by_the_agent_are_not_crashes() -> None:
    node = started()
    for _ in range(3):
        while not node.round(STEP, langflow=TIMED_OUT).verdict.restart_langflow:
            pass
        crash(node)
    assert agent_check(node) == "up 100%"


def others(**changes: Any) -> dict[str, PeerView]:
    return {name: view(name, **changes) for name in ("n2", "n3")}


@pytest.mark.parametrize(
    "more",
    [
        {"n2": TIMED_OUT, "n3": FAILED, "refusing": ("n3",)},
        {"views": others(carries=False)},
        {"views": others(steady=False)},
        {"views": others(checks={"langflow": False})},
    ],
    ids=["gone", "get no requests", "crash too", "not ready"],
)
def test_a_crash_looping_langflow_serves_when_no_stable_peer_does(more: dict[str, Any]) -> None:
    node = started()
    crash(node, times=3)
    assert agent_check(node).startswith("down")
    assert [agent_check(node, **more) for _ in range(4)][-1] == "up 100%"
    assert [agent_check(node) for _ in range(4)][-1].startswith("down"), (
        "it must leave the pool once a stable peer serves again"
    )


def test_crashes_during_a_database_outage_are_not_a_crash_loop() -> None:
    """Every start of LangFlow fails during the outage, and the restart counts can differ by one between nodes."""
    node = started()
    node.rounds(2, postgresql=FAILED)
    crash(node, times=5, postgresql=FAILED)
    assert [agent_check(node, postgresql=OK) for _ in range(3)][-1] == "up 100%"


def test_the_restart_count_is_read_from_systemd(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    systemctl = tmp_path / "systemctl"
    systemctl.write_text(
        '#!/bin/sh\ntest "$*" = "show --property=NRestarts --value x.service" && echo 4\n'
    )
    systemctl.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    assert resource_usage.restarts("x.service", 5.0) == 4


def test_the_restart_count_is_cached_per_invocation(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    answers = iter(range(10))
    monkeypatch.setattr(resource_usage, "restarts", lambda _unit, _timeout: next(answers))
    count, link = (
        resource_usage.RestartCount("x.service", tmp_path),
        tmp_path / "invocation:x.service",
    )
    assert [count.ask(1.0), count.ask(1.0)] == [0, 1], (
        "the count of a stopped unit must not be cached"
    )
    for invocation, expected in (("first", 2), ("second", 3)):
        link.unlink(missing_ok=True)
        link.symlink_to(invocation)
        assert [count.ask(1.0), count.ask(1.0)] == [expected, expected]


def test_a_standby_site_ends_a_crash_loop_and_restarts_nothing() -> None:
    node = started()
    before = crash(node, times=3)[-1]
    node.standby = True
    decisions = [*crash(node, times=3, serves=0), *wait(node, 600, langflow=TIMED_OUT)]
    assert {d.verdict.agent_word for d in decisions} == {"up 100%"}
    assert not any(d.verdict.restart_langflow or d.verdict.recycle_langflow for d in decisions)
    events = (e for a, b in pairwise([before, *decisions]) for e in transitions(node.config, a, b))
    assert PAGE not in {event.level for event in events}
