"""Decide which worker gets which role. Pure."""

from collections.abc import Sequence
from typing import NamedTuple

from langflow_ha.inside.supervisor.scoreboard import Role

MAX_STALLED = 3
"""Retired workers that may wait for their event loop. Each costs memory."""


class WorkerState(NamedTuple):
    """`unfit` asks for a replacement, and `busy` says that an isolated worker has a run."""

    pid: int
    role: Role
    ready: bool = True
    unfit: bool = False
    busy: bool = False
    stalled: bool = False


class Plan(NamedTuple):
    """The roles to change, the role of a worker to start, and the workers to kill."""

    roles: dict[int, Role]
    start: Role | None
    kill: list[int]


def plan(workers: Sequence[WorkerState], shared: int, isolated: int, *, waiting: bool) -> Plan:
    """`workers` come oldest first. `shared` are wanted, `isolated` allowed, and `waiting` is an isolated flow's run."""
    having = {role: [worker for worker in workers if worker.role is role] for role in Role}
    serving, spare = having[Role.SHARED], next(iter(having[Role.SPARE]), None)
    alone = having[Role.ISOLATED]
    roles = {worker.pid: Role.RETIRED for worker in alone if worker.unfit}
    unfit = next((worker for worker in serving if worker.unfit), None)
    start = None
    if len(serving) < shared:
        if spare:
            roles[spare.pid] = Role.SHARED
        else:
            start = Role.SHARED
    elif len(serving) > shared:
        roles[serving[0].pid] = Role.RETIRED
    elif not spare:
        # A spare that starts beside a shared worker would delay it.
        start = Role.SPARE if all(worker.ready for worker in serving) else None
    elif spare.ready and unfit:
        roles |= {unfit.pid: Role.RETIRED, spare.pid: Role.SHARED}
    elif spare.ready and waiting and len(alone) < isolated and all(w.busy for w in alone):
        roles[spare.pid] = Role.ISOLATED
    stalled = [worker.pid for worker in having[Role.RETIRED] if worker.stalled]
    return Plan(roles, start, stalled[:-MAX_STALLED])
