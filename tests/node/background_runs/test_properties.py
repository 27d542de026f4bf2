"""Invariants of a simulated site under seeded sequences of faults.

No run starts twice unless it is repeatable, none is taken from a process that still executes it, and none stays
without a live owner. Failed probes take their timeout, and verdicts are applied one poll later, as in the daemon.
"""

import random
from collections import Counter
from dataclasses import dataclass, field, replace

from langflow_ha.node.background_runs.decide import QUEUE, decide
from langflow_ha.node.background_runs.model import Action, Jobs, Local, Orders, State
from langflow_ha.node.lib.probing.model import Observation, Outcome, Reach
from langflow_ha.node.lib.probing.witnesses import AGENT, REACH

from tests.support.background_runs import NAMES, REPEATABLE, executing, make, start
from tests.support.node import view

CONFIGS = {name: make(node=name, fallback=60, repeatable_flows=[REPEATABLE]) for name in NAMES}
HEARTBEAT, GIVE_UP = 2, 6
THAW = 6
"""A frozen host looks dead, so its runs can be declared lost until it has had time to fence itself."""


@dataclass
class Machine:
    up: bool = True
    hung: bool = False
    agent: bool = True
    frozen_at: float = 0
    starts: int = 1
    pid: int = 1
    claims: dict = field(default_factory=dict)
    beat_at: float = 0
    state: State = field(default_factory=State)
    orders: Orders = field(default_factory=Orders)
    orphans: tuple = ()
    late: list = field(default_factory=list)


class Site:
    def __init__(self, seed):
        self.seed, self.random, self.now = seed, random.Random(seed), 1000
        self.machines = {name: Machine() for name in NAMES}
        self.cut, self.primary = set(), "n1"
        self.queue, self.rows, self.starts, self.outcomes = [], {}, Counter(), Counter()

    def linked(self, one, other):
        return bool(other) and self.machines[other].up and frozenset((one, other)) not in self.cut

    def heal(self):
        self.cut, self.primary = set(), self.primary or "n1"
        for machine in self.machines.values():
            machine.up, machine.hung, machine.agent = True, False, True

    def fault(self):
        name, *others = self.random.sample(NAMES, 3)
        machine = self.machines[name]
        faults = [
            "isolate",
            "link",
            "freeze",
            "hang",
            "power",
            "restart",
            "worker",
            "agent",
            "outage",
            "failover",
        ]
        match fault := self.random.choice(faults):
            case "isolate":
                self.cut |= {frozenset((name, other)) for other in others}
            case "link":
                self.cut.add(frozenset((name, others[0])))
            case "freeze":
                machine.up = False
            case "hang":
                machine.hung = True
            case "power" | "restart":
                machine.claims, machine.starts = {}, machine.starts + 1
                machine.up &= fault == "restart"
            case "worker":
                machine.claims, machine.pid = {}, machine.pid + 1
            case "agent":
                machine.agent = False
            case _:
                self.primary = name if fault == "failover" else None

    def run(self, seconds):
        for _ in range(seconds):
            self.now += 1
            for name, machine in self.machines.items():
                if machine.hung or not machine.up:
                    machine.frozen_at = self.now
                else:
                    self.langflow(name, machine)
            for name, machine in self.machines.items():
                if machine.up:
                    self.daemon(name, machine)

    def langflow(self, name, machine):
        if self.now - machine.beat_at < HEARTBEAT:
            return
        if not self.linked(name, self.primary):
            if machine.orders.fence and self.now - machine.beat_at >= GIVE_UP:
                machine.claims = {}
            return
        machine.beat_at = self.now
        for job, claim in list(machine.claims.items()):
            if job in self.rows and self.rows[job].claim == claim:
                self.rows[job] = replace(self.rows[job], heartbeat=str(self.random.random()))
            else:
                del machine.claims[job]
        if machine.orders.claim and len(machine.claims) < 2:
            claim, flow = f"{name}-{self.now}", self.random.choice([REPEATABLE, "other"])
            job, flow = self.queue.pop() if self.queue else (claim, flow)
            fields = {"flow": flow, "claim": claim, "pid": machine.pid, "repeats": self.starts[job]}
            self.rows[job] = executing(job, name, machine.starts, **fields)
            machine.claims[job] = claim
            self.starts[job] += 1
            assert self.starts[job] <= (4 if flow == REPEATABLE else 1), self.seed

    def daemon(self, name, machine):
        seen, machine.late = machine.late, []
        if self.linked(name, self.primary):
            for orphan in machine.orphans:
                if (
                    self.now - machine.state.decided_at <= 2
                    and self.rows.get(orphan.run.job) == orphan.run
                ):
                    self.settle(orphan)
            jobs = Jobs(tuple(self.rows.values()), writable=bool(self.rows))
            seen.append(Observation(QUEUE, self.now, Outcome.OK, found=jobs))
        for other in NAMES:
            linked, asked = self.linked(name, other), other in machine.state.unanswered
            near = [n for n in NAMES if n != other and self.linked(other, n)]
            shown = None
            if linked and self.machines[other].agent:
                shown = view(other, [n for n in near if self.machines[n].agent], isolated=not near)
            reach = Reach(asked, "22" if linked and asked else "")
            (seen if linked else machine.late).extend(
                Observation(
                    probe + other, self.now, Outcome.OK if found else Outcome.FAILED, found=found
                )
                for probe, found in ((AGENT, shown), (REACH, reach))
            )
        local = Local(start(machine.starts), frozenset(range(1, machine.pid)))
        decision = decide(CONFIGS[name], machine.state, seen, local, self.now)
        machine.state = decision.state
        machine.orders, machine.orphans = decision.verdict.orders, decision.verdict.orphans

    def settle(self, orphan):
        run, owner = self.rows.pop(orphan.run.job), self.machines[orphan.node]
        goes_on = owner.claims.get(run.job) == run.claim and self.now - owner.frozen_at > THAW
        assert not goes_on, (self.seed, orphan)
        self.outcomes[orphan.action] += 1
        if orphan.action is Action.REPEAT:
            self.queue.append((run.job, run.flow))


def simulate(seed):
    site = Site(seed)
    site.run(4)
    for _ in range(3):
        for _ in range(site.random.randint(1, 3)):
            site.fault()
            site.run(site.random.choice([1, 3, 6, 9, 12, 18, 30]))
        site.heal()
        site.run(site.random.randint(0, 5))
    site.run(18)
    held = {claim for machine in site.machines.values() for claim in machine.claims.values()}
    assert {run.claim for run in site.rows.values()} == held, seed
    return site.outcomes


def test_the_invariants_hold_under_any_faults():
    outcomes = sum(map(simulate, range(40)), Counter())
    assert outcomes[Action.FAIL] > 20 and outcomes[Action.REPEAT] > 20
