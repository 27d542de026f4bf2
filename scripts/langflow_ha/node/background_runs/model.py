"""Data types for the daemon's evidence, state and verdict. No I/O.

Times are seconds of `CLOCK_BOOTTIME`.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum

from langflow_ha.node.cluster_status.flows import ContainedFlow
from langflow_ha.node.lib.probing.model import Hosts


@dataclass(frozen=True, slots=True)
class Run:
    """A job that depends on one process: it is executing, or queued outside the shared queue."""

    job: str
    flow: str
    status: str
    owner: str
    """The process's `application_name`; "" if it was not recorded."""
    heartbeat: str
    """Only compared for equality, because another node's clock may have written it."""
    claim: str
    pid: int
    """0 if it was not recorded."""
    stored: bool
    """The request is in the database, so any process can execute the run."""
    repeats: int
    harmless: bool = False
    """Its process found no side effects in its flow, under a policy that repeats such runs."""

    @property
    def waiting(self) -> bool:
        """Whether the run is queued outside the shared queue, as in an adopted database."""
        return self.stored and self.status == "queued"


@dataclass(frozen=True, slots=True)
class Jobs:
    """The result of one poll of the job table."""

    runs: tuple[Run, ...] = ()
    writable: bool = False
    """A write was committed. This is tried only while there are runs."""
    queued: int = 0
    lost: int | None = None
    oldest: float = 0.0
    """The longest wait in the queue, without the runs of isolated and paused flows."""
    flows: tuple[ContainedFlow, ...] = ()
    """The isolated and paused flows, and those with an incident in the last hour."""
    untracked: int = 0
    """Unfinished jobs that lack their copy, so that no process claims or watches them."""


@dataclass(frozen=True, slots=True)
class Local:
    """Facts about this node. They must be read after the poll that they are compared with."""

    start: str | None
    """The invocation ID of LangFlow, "" if it is not running, or None if unknown."""
    dead_pids: frozenset[int] = frozenset()
    standby: bool = False


class Action(StrEnum):
    """What becomes of a run without a process. The value is the event in its history."""

    FAIL = "lost"
    REPEAT = "repeated"


@dataclass(frozen=True, slots=True)
class Orphan:
    """A run without a process, as it was seen, and what to do with it."""

    run: Run
    node: str
    why: str
    action: Action
    backoff: float = 0.0


@dataclass(frozen=True, slots=True)
class Orders:
    """The content of orders.json."""

    claim: bool = True
    fence: bool = False


@dataclass(frozen=True, slots=True)
class State(Hosts):
    """The state carried from one decision to the next."""

    jobs: Jobs = field(default_factory=Jobs)
    polled_at: float | None = None
    writable_for: float | None = None
    """For how long every poll has committed a write; None if the last one did not."""
    unchanged_for: dict[Run, float] = field(default_factory=dict)
    """For each run, the seconds with a writable database since its heartbeat changed."""
    gone_since: dict[str, float] = field(default_factory=dict)
    """For each node without a sign of life, the start of that period."""
    cut_off_since: float | None = None
    decided_at: float | None = None


@dataclass(frozen=True, slots=True)
class Verdict:
    """What to do now, and the reasons for leaving other runs alone."""

    orphans: tuple[Orphan, ...]
    orders: Orders
    suspects: frozenset[str]
    """Hosts to probe at all addresses and ports from now on."""
    unknown: int
    """Number of runs with an unknown owner."""
    signs: dict[str, tuple[str, ...]]
    """For each node whose agent does not answer, the evidence that its host may be alive."""


@dataclass(frozen=True, slots=True)
class Decision:
    """A verdict and the resulting state."""

    state: State
    verdict: Verdict
