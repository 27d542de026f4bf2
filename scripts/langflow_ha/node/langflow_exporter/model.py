"""Data types for the daemon's state and decisions.

`at` is in seconds of the daemon's clock. `ended` is in seconds since the epoch, by LangFlow's clock.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from langflow_ha.node.langflow_exporter.users import Users

BUCKETS = (
    *(0.05, 0.1, 0.15, 0.2, 0.3, 0.5, 0.75, 1.0, 1.5, 2.0, 3.0),
    *(5.0, 7.5, 10.0, 15.0, 20.0, 30.0, 60.0, 120.0, 300.0),
)
"""Upper bounds in seconds, spaced closely enough for a 10 % slowdown to show in a quantile."""


@dataclass(frozen=True, slots=True)
class Run:
    """A run that has ended."""

    id: str
    flow: str
    name: str
    """The flow's name; empty if the flow was deleted."""
    ended: float
    seconds: float
    ok: bool
    tokens: int


@dataclass(frozen=True, slots=True)
class Pending:
    """Background runs of a flow that have not ended."""

    flow: str
    name: str
    state: str
    """queued or running."""
    count: int
    oldest: float
    """Age in seconds."""


@dataclass(frozen=True, slots=True)
class Question:
    """A query for the runs that ended after `since`; None reads no finished runs and only establishes the database's time."""

    since: float | None
    users: bool = False
    """Whether to read `Users` too, which costs more."""


@dataclass(frozen=True, slots=True)
class Poll:
    """The result of a poll; a failed poll has an `error` and no data."""

    at: float
    took: float
    error: str = ""
    now: float = 0.0
    """The database's clock."""
    runs: tuple[Run, ...] = ()
    full: bool = False
    """Whether the poll hit the row limit, so that more runs may remain."""
    pending: tuple[Pending, ...] = ()
    users: Users | None = None


@dataclass(frozen=True, slots=True)
class Flow:
    """One flow's counters since the daemon started."""

    name: str
    ok: int = 0
    failed: int = 0
    tokens: int = 0
    seconds: float = 0.0
    buckets: tuple[int, ...] = (0,) * len(BUCKETS)
    """Non-cumulative run count for each bound in BUCKETS."""
    last: float = 0.0


@dataclass(frozen=True, slots=True)
class Recent:
    """A run inside the window."""

    ended: float
    flow: str
    ok: bool


@dataclass(frozen=True, slots=True)
class State:
    """The state carried from one decision to the next."""

    began: float | None = None
    """The database's time at the first poll; runs that ended earlier are not counted."""
    cursor: float = 0.0
    """All runs that ended by this time have been read, except those written late."""
    behind: bool = False
    seen: dict[str, float] = field(default_factory=dict)
    """Runs that a later poll may return again, with their end times."""
    flows: dict[str, Flow] = field(default_factory=dict)
    recent: tuple[Recent, ...] = ()
    pending: tuple[Pending, ...] = ()
    users: Users = field(default_factory=Users)
    users_due: float = 0.0
    asked_at: float | None = None
    """Start time of the poll in flight, or None."""
    next_at: float = 0.0
    looked_at: float | None = None
    """Time of the last successful poll."""
    took: float = 0.0
    error: str = ""
    failures: int = 0


@dataclass(frozen=True, slots=True)
class Decision:
    """A decision and the resulting state."""

    state: State
    ask: Question | None
