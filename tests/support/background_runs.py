"""The configuration of n2 in a site of three LangFlow nodes, and builders for observations."""

from __future__ import annotations

import copy
from collections.abc import Iterable, Mapping
from typing import Any

from langflow_ha.node.background_runs import config
from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.decide import QUEUE, decide, noted
from langflow_ha.node.background_runs.model import Decision, Jobs, Local, Run, State
from langflow_ha.node.lib.probing.model import Observation, Outcome, PeerView, Reach
from langflow_ha.node.lib.probing.witnesses import AGENT, REACH

from tests.support.node import view

NAMES = ("n1", "n2", "n3")
REPEATABLE = "0a0a0a0a-0000-4000-8000-000000000001"
RAW: dict[str, Any] = {
    "node": "n2",
    "listen_addresses": ["127.0.0.1"],
    "http_port": 0,
    "members": [{"name": n, "address": f"192.0.2.{n[1:]}"} for n in NAMES],
    "agent_port": 7950,
    "langflows": [{"name": n, "addresses": [f"192.0.2.{n[1:]}"], "ports": [7860]} for n in NAMES],
    "tenant": "",
    "lease": 14,
    "fallback": 360,
    "repeatable_flows": [],
    "invocation": "/nonexistent/invocation",
    "secrets": "/nonexistent/secrets",
    "limits": {
        "tick": 0.2,
        "poll": 0.7,
        "timeout": 1.0,
        "fresh": 2.5,
        "silent_for": 8.0,
        "stagger": 2.0,
        "stall": 2.0,
    },
    "journal": "/nonexistent/events.jsonl",
    "journal_bytes": 100000,
}


def raw(**changes: Any) -> dict[str, Any]:
    """A fresh copy of the configuration as JSON would have it."""
    return {**copy.deepcopy(RAW), **changes}


def make(**changes: Any) -> Config:
    return config.parse(raw(**changes))


def start(number: int) -> str:
    """The number-th start of a LangFlow, as systemd writes it."""
    return f"{number:032x}"


def queued(job: str, node: str, number: int = 1, **changes: Any) -> Run:
    fields: dict[str, Any] = {
        "job": job,
        "flow": "f",
        "status": "queued",
        "owner": noted(start(number), node),
        "heartbeat": "",
        "claim": "",
        "pid": 0,
        "stored": True,
        "repeats": 0,
    }
    return Run(**{**fields, **changes})


def executing(job: str, node: str, number: int = 1, **changes: Any) -> Run:
    fields = {"status": "in_progress", "claim": "c", "pid": 7, **changes}
    return queued(job, node, number, **fields)


class Node:
    """A daemon's decision logic with a simulated clock."""

    def __init__(self, settings: Config | None = None) -> None:
        self.config = settings or make()
        self.now = 1000.0
        self.state = State()

    def round(
        self,
        runs: Iterable[Run] | None = (),
        own: str | None = start(1),
        views: Mapping[str, PeerView | None] | None = None,
        reach: Mapping[str, Reach] | None = None,
        step: float = 0.7,
        **local: Any,
    ) -> Decision:
        """Feed one answer of every kind. All nodes are healthy unless the arguments say otherwise.

        A view of None means that the node did not answer. `runs` of None means that the queue is
        unreadable.
        """
        self.now += step
        seen = []
        if runs is not None:
            seen.append(
                Observation(QUEUE, self.now, Outcome.OK, found=Jobs(tuple(runs), writable=True))
            )
        names = [member.name for member in self.config.members]
        for name in names:
            others = [other for other in names if other != name]
            shown = (views or {}).get(name, view(name, others))
            outcome = Outcome.OK if shown else Outcome.TIMED_OUT
            seen.append(Observation(AGENT + name, self.now, outcome, peer=shown, found=shown))
        for name, found in (reach or {}).items():
            seen.append(Observation(REACH + name, self.now, Outcome.OK, found=found))
        decision = decide(self.config, self.state, seen, Local(own, **local), self.now)
        self.state = decision.state
        return decision

    def without(self, gone: str, runs: Iterable[Run] | None, **more: Any) -> Decision:
        """Feed a round in which `gone` does not answer, and the other nodes confirm that."""
        left = {member.name for member in self.config.members} - {gone}
        views = {name: view(name, left - {name}) for name in left}
        return self.round(
            runs, views={**views, gone: None}, reach={gone: Reach(asked=True)}, **more
        )


def closed(decision: Decision) -> list[str]:
    return [orphan.run.job for orphan in decision.verdict.orphans]
