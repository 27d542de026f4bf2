"""Data types for the daemon's evidence, state and verdict. No I/O.

Times are seconds of `CLOCK_BOOTTIME`.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from langflow_ha.node.probing.model import Hosts


@dataclass(frozen=True, slots=True)
class Queued:
    """A queued background run from LangFlow's `job` table."""

    job: str
    user: str
    """ID of the submitting user. LangFlow lets nobody else stop the run, not even a superuser."""
    accepted_by: str
    """`application_name` of the submitting connection; "" if it was not recorded."""
    claimed: bool = False
    """A LangFlow has claimed the run in order to start it, so LangFlow's heartbeat check covers it."""


@dataclass(frozen=True, slots=True)
class Queue:
    """All queued runs at one moment."""

    at: float
    runs: tuple[Queued, ...]


@dataclass(frozen=True, slots=True)
class Closing:
    """A run to be closed, and why it can never start."""

    job: str
    user: str
    node: str
    why: str


@dataclass(frozen=True, slots=True)
class State(Hosts):
    """The state carried from one decision to the next."""

    queue: Queue | None = None
    gone_since: dict[str, float] = field(default_factory=dict)
    """For each node without a sign of life, the start of that period."""
    decided_at: float | None = None


@dataclass(frozen=True, slots=True)
class Verdict:
    """The runs to close now, and the reasons for leaving others alone."""

    close: tuple[Closing, ...]
    """All queued runs that can never start, including those with a recent stop request."""
    suspects: frozenset[str]
    """Hosts to probe at all addresses and ports from now on."""
    unknown: int
    """Number of queued runs with an unknown owner. They are left alone."""
    signs: dict[str, tuple[str, ...]]
    """For each node whose agent does not answer, the evidence that its host may be alive."""


@dataclass(frozen=True, slots=True)
class Decision:
    """A verdict and the resulting state."""

    state: State
    verdict: Verdict
