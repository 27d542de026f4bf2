"""Invariants of a site under any sequence of faults.

A run that is still queued in a running LangFlow is never closed. Every run whose LangFlow was killed
on a running node is closed.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from hypothesis import given, settings
from hypothesis import strategies as st
from langflow_ha.node.background_runs.decide import QUEUE, decide, noted
from langflow_ha.node.background_runs.model import Closing, Queued, State
from langflow_ha.node.probing.model import Observation, Outcome, Reach
from langflow_ha.node.probing.witnesses import AGENT, REACH

from tests.support.background_runs import NAMES, make, start
from tests.support.node import view

POLL = 0.7
# Parsed once, because one example needs them thousands of times.
CONFIGS = {name: make(node=name) for name in NAMES}


@dataclass
class Machine:
    """A node: its power state, its LangFlow's start count and that process's in-memory queue."""

    powered: bool = True
    agent: bool = True
    paused: bool = False
    starts: int = 1
    runs: bool = True
    memory: set[str] = field(default_factory=set)
    state: State = field(default_factory=State)

    @property
    def awake(self) -> bool:
        return self.powered and not self.paused

    @property
    def link(self) -> str:
        return start(self.starts) if self.runs else ""


class Site:
    """Three nodes, links that can be cut in one direction, and the database's table."""

    def __init__(self) -> None:
        self.machines = {name: Machine() for name in NAMES}
        self.cut: set[tuple[str, str]] = set()
        self.rows: dict[str, Queued] = {}
        self.readable = True
        self.now = 1000.0
        self.jobs = 0
        self.closed: list[tuple[str, str, Closing]] = []

    def connected(self, one: str, other: str) -> bool:
        both = self.machines[one].awake and self.machines[other].awake
        return one == other or (both and not {(one, other), (other, one)} & self.cut)

    def submit(self, name: str) -> None:
        machine = self.machines[name]
        if machine.awake and machine.runs and self.readable:
            self.jobs += 1
            job = f"job-{self.jobs}"
            note = noted(start(machine.starts), name)
            self.rows[job] = Queued(job, "u", note)
            machine.memory.add(job)

    def begin(self, name: str) -> None:
        """Start the oldest run of a node's queue, so that its row is no longer queued."""
        machine = self.machines[name]
        if machine.awake and machine.runs and machine.memory and self.readable:
            job = min(machine.memory)
            machine.memory.discard(job)
            self.rows.pop(job, None)

    def kill(self, name: str) -> None:
        self.machines[name].memory.clear()
        self.machines[name].runs = False

    def boot(self, name: str) -> None:
        machine = self.machines[name]
        if machine.awake and not machine.runs:
            machine.runs, machine.starts = True, machine.starts + 1

    def sees(self, name: str) -> list[str]:
        return [other for other in NAMES if other != name and self.connected(name, other)]

    def step(self) -> None:
        """Run one iteration of every daemon that is awake."""
        self.now += POLL
        for name, machine in self.machines.items():
            if machine.awake:
                self._decide(name, machine)

    def _decide(self, name: str, machine: Machine) -> None:
        seen = []
        if self.readable:
            found = tuple(self.rows.values())
            seen.append(Observation(QUEUE, self.now, Outcome.OK, found=found))
        for other in NAMES:
            answers = self.connected(name, other) and self.machines[other].agent
            known = self.sees(other)
            shown = view(other, known, isolated=not known) if answers else None
            outcome = Outcome.OK if shown else Outcome.TIMED_OUT
            seen.append(Observation(AGENT + other, self.now, outcome, found=shown))
            reach = Reach(asked=True, answered="22" if self.connected(name, other) else "")
            seen.append(Observation(REACH + other, self.now, Outcome.OK, found=reach))
        decision = decide(CONFIGS[name], machine.state, seen, machine.link, self.now)
        machine.state = decision.state
        for closing in decision.verdict.close:
            holders = [n for n, m in self.machines.items() if closing.job in m.memory]
            self.closed.append((name, ",".join(holders), closing))
            self.rows.pop(closing.job, None)


actions = st.sampled_from(
    ["submit", "begin", "kill", "boot", "off", "on", "agent", "database", "pause", "resume"]
)
events = st.lists(
    st.tuples(actions, st.sampled_from(NAMES), st.integers(0, 20)), min_size=1, max_size=40
)
cuts = st.sets(
    st.tuples(st.sampled_from(NAMES), st.sampled_from(NAMES)).filter(lambda x: x[0] != x[1]),
    max_size=1,
)


def apply_action(site: Site, action: str, name: str) -> None:
    machine = site.machines[name]
    if action == "submit":
        site.submit(name)
    elif action == "begin":
        site.begin(name)
    elif action == "kill":
        site.kill(name)
    elif action == "boot":
        site.boot(name)
    elif action == "off":
        site.kill(name)
        machine.powered, machine.state = False, State()
    elif action == "on":
        machine.powered, machine.paused = True, False
    elif action == "agent":
        machine.agent = not machine.agent
    elif action == "database":
        site.readable = not site.readable
    elif action == "pause":
        machine.paused = machine.powered
    else:
        machine.paused = False


def paused_nodes(site: Site) -> set[str]:
    return {name for name, machine in site.machines.items() if machine.paused}


@given(events, cuts)
@settings(max_examples=400, deadline=None)
def test_a_run_queued_in_a_running_langflow_is_never_closed(
    story: list[tuple[str, str, int]], cut: set[tuple[str, str]]
) -> None:
    """A paused machine may resume, but meanwhile it is indistinguishable from a dead one.

    So a run that is still in an in-memory queue may be closed only if its machine was silent throughout.
    """
    site = Site()
    site.cut = cut
    for action, name, steps in story:
        apply_action(site, action, name)
        silent = paused_nodes(site)
        before = len(site.closed)
        for _ in range(steps):
            site.step()
        for _, holder, closing in site.closed[before:]:
            assert not holder or (holder in silent and holder == closing.node)


@given(events)
@settings(max_examples=150, deadline=None)
def test_every_orphaned_run_is_eventually_closed(
    story: list[tuple[str, str, int]],
) -> None:
    site = Site()
    for action, name, steps in story:
        apply_action(site, action, name)
        for _ in range(steps):
            site.step()
    for name, machine in site.machines.items():
        machine.powered, machine.paused, machine.agent, site.readable = True, False, True, True
        site.boot(name)
    for _ in range(8):
        site.step()
    held = set().union(*(machine.memory for machine in site.machines.values()))
    assert set(site.rows) <= held
