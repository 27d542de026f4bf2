"""Data types of the drills, without behaviour or I/O; times are seconds since the epoch."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum


class Outcome(StrEnum):
    """The result of one run of a drill. A skipped drill has not passed."""

    PASSED = "passed"
    FAILED = "failed"
    SKIPPED = "skipped"


class BudgetKind(StrEnum):
    """What a budget limits."""

    GAP = "gap"
    """Longest time between two successes of a class of requests, seconds."""
    FAILED = "failed"
    """Failed requests of the given classes, a count."""
    EXPOSURE = "exposure"
    """Time from the fault to the start of the last failed or slow request, seconds."""
    RELEASE = "release"
    """How long the target kept the VIP, seconds."""
    RECOVERY = "recovery"
    """Time from the undo (such as restoring power) to the steady state, seconds."""
    SETTLED = "settled"
    """Time from the fault until the background runs that the target executed have a final state, seconds."""
    MOVES = "moves"
    """How often the VIP, the primary or the Valkey master moved, whichever moved most."""
    RTO = "rto"
    """Downtime of a site switchover, or time from a failover's confirmation until the other site serves, seconds."""


@dataclass(frozen=True, slots=True)
class Budget:
    """The limit that a drill must meet: `measured <= limit`."""

    kind: BudgetKind
    limit: float
    classes: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Drill:
    """One entry of the drill catalogue."""

    id: str
    title: str
    fault: str
    target: str
    """A selector, see `select.py`."""
    budget: Budget
    repetitions: int
    classes: tuple[str, ...]
    """Classes of client requests that run during the drill."""
    row: str = ""
    """Row of the fault catalogue that it covers."""
    profile: str = "short"
    """`short` drills run by default, `full` ones only in the full profile, and `kernel` and `sites` ones only in their own."""
    hold_s: float = 8.0
    """Minimum duration of the fault."""
    hold_max_s: float = 30.0
    """Maximum duration of the fault if the clients have not recovered."""
    hold_drawn: bool = False
    """Use a random duration between `hold_s` and `hold_max_s`, regardless of recovery, so that repetitions differ in timing."""
    prepare: str = ""
    """Preparation to run on the targets before the load (`faults/prepare.py`). If it fails, the drill is skipped."""
    steady_s: float = 300.0
    """Timeout for reaching the steady state after the undo."""
    watch_s: float = 0.0
    """Observation time after the undo before a steady state counts, because the undo can be disruptive too."""
    handover_s: float = 2.0
    """How long after the fault the VIP may have no owner or two."""
    return_s: float = 0.0
    """Like `handover_s`, but after the undo, for a target that returns still acting as the VIP owner."""
    no_successor: str = ""
    """Role (`pg`, `valkey`) that only a target may hold while the fault lasts."""
    needs_standby: bool = True
    wait_s: float = 0.0
    """Longest response time allowed for an idempotent class; 0 disables the check."""
    queued_s: float = 0.0
    """Requests sent within this time after the fault are exempt from `wait_s`, because HAProxy queues them while there is no primary."""
    clean: tuple[str, ...] = ()
    """Classes whose failures must be prompt 503 responses."""
    no_restart: bool = False
    """Whether the drill fails if a LangFlow restarts."""
    backlog: bool = False
    """Whether background runs are executing and queued at the fault (`backlog.py`)."""
    may_linger: bool = False
    """Whether the previous primary may briefly stay writable, provided that it acknowledges no commit."""
    two_copies: bool = False
    """Whether the drill fails if a primary of three or more members ever commits without a standby."""
    safety_only: bool = False
    """Check only safety and recovery; ignore timings and failure rates."""


@dataclass(frozen=True, slots=True)
class Request:
    """One request of the client load."""

    cls: str
    start: float
    end: float
    ok: bool
    status: int = 0
    """HTTP status, 0 when there was no answer."""
    note: str = ""
    """Why it failed."""
    retries: int = 0
    server: str = ""
    """The node that accepted a commit; unknown for LangFlow clients."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The result of one client attempt."""

    ok: bool
    status: int
    note: str = ""
    retries: int = 0


@dataclass(frozen=True, slots=True)
class Acknowledged:
    """A write that the cluster acknowledged and must never lose."""

    kind: str
    """`flow`, `file` or `update`."""
    id: str
    at: float
    proof: str
    """The flow's name, the file's SHA-256, or the flow's new description."""


@dataclass(frozen=True, slots=True)
class Update:
    """One attempted update of a flow."""

    flow: str
    revision: str
    start: float
    end: float
    """Infinity if the outcome is unknown, because an unanswered update may still take effect."""
    ok: bool


DEFINITE = ("completed", "failed", "cancelled", "timed_out")
"""Final states of a background run."""


@dataclass(slots=True)
class BackgroundRun:
    """One accepted background run and its result."""

    job: str
    token: str
    """Its unique input, which is also its session and its idempotency key."""
    submitted: float
    state: str = ""
    """The first final state seen; otherwise the latest state, or "" if none is known."""
    settled: float | None = None
    """When the final state was seen."""
    later: str = ""
    """The state when queried again during verification."""
    executions: int = -1
    """Number of executions, counted from stored messages; -1 if unknown."""
    node: str = ""
    """The node that executed the run at the fault; known only for the backlog."""
    waiting: bool = False
    """Whether the run was still queued at the fault; known only for the backlog."""
    retried: str | None = None
    """The job id returned by the retry of a queued run after the fault."""


@dataclass(slots=True)
class Reader:
    """One client that reads a run's events through a LangFlow that does not own the run."""

    job: str
    node: str
    attached: float | None = None
    ended: float | None = None
    """When the stream ended; None if it hangs."""
    error: str = ""
    last: str = ""
    """The last line received."""


@dataclass(slots=True)
class Hook:
    """One accepted webhook call. The response has no run id, so only stored messages show that it ran."""

    token: str
    """Its unique content."""
    executions: int = -1
    """Number of executions, counted from stored messages; -1 if unknown."""


@dataclass(slots=True)
class Run:
    """One run as its sender and the callback server saw it."""

    kind: str
    """`webhook`, `background`, `schedule`, `sync` or `stream`."""
    token: str
    sent: float
    seconds: float
    """How long the callback server makes it last."""
    status: int = 0
    """HTTP status, 0 when there was no answer."""
    note: str = ""
    """Why the request failed."""
    retry_after: str = ""
    job: str = ""
    node: str = ""
    """The node that it was sent to; "" if the balancer chose."""
    replied: float | None = None
    """When the request ended."""
    answered: bool = False
    """Whether the sender got the complete and correct answer."""
    starts: list[float] = field(default_factory=list)
    ran_on: list[str] = field(default_factory=list)
    """The node of each start."""
    ends: list[float] = field(default_factory=list)
    state: str = ""
    """What LangFlow last reported of the job; "" if it was not asked."""

    @property
    def attached(self) -> bool:
        """Whether the sender waits for the result."""
        return self.kind in ("sync", "stream")

    @property
    def accepted(self) -> bool:
        """Whether the site took the run. A synchronous run gets its status only at the end, so its start counts."""
        return 200 <= self.status < 300 or (self.attached and bool(self.starts))

    @property
    def finished(self) -> bool:
        """Whether the run reached its end. A job can still fail after that, when it stores its result."""
        return bool(self.ends) and self.state in ("", "completed")


@dataclass(frozen=True, slots=True)
class Tally:
    """Numbers of runs; `accepted` is `finished` plus `lost`."""

    sent: int = 0
    accepted: int = 0
    finished: int = 0
    lost: int = 0
    twice: int = 0
    unanswered: int = 0
    """Accepted runs whose attached client did not get the result."""
    refused_but_ran: int = 0
    """Runs that started although their sender got 503."""

    def __str__(self) -> str:
        return f"{self.accepted} accepted, {self.finished} finished, {self.lost} lost, {self.twice} run twice"


@dataclass(frozen=True, slots=True)
class Queued:
    """The runs that the target had accepted and that had not started at the fault."""

    accepted: int
    finished: int
    first_start_s: float | None
    """From the fault to the first start; None if none started."""
    last_start_s: float | None = None
    """From the fault to the last start; None unless all started."""

    def __str__(self) -> str:
        text = f"{self.finished} of {self.accepted} queued runs finished"
        if self.first_start_s is None:
            return text
        return f"{text}, the first started after {self.first_start_s:.1f} s"


@dataclass(frozen=True, slots=True)
class Sample:
    """What a watcher on a node saw at one moment."""

    node: str
    at: float
    kind: str
    """`vip`, `pg` (open for writes), `pg_ack` (would acknowledge a commit), `pg_alone` (even without a standby), `valkey` (writable master)."""
    value: bool | None
    """None: the watcher could not tell."""
    by: tuple[str, ...] = ()
    """For `pg_ack`: the standbys that would confirm a commit; () if none is needed or they are unknown."""


@dataclass(frozen=True, slots=True)
class Holders:
    """The nodes that held a role at one time, and the nodes whose state was known."""

    at: float
    owners: frozenset[str]
    known: frozenset[str]


@dataclass(frozen=True, slots=True)
class Check:
    """A pass criterion other than the budget."""

    name: str
    ok: bool
    detail: str = ""


@dataclass(frozen=True, slots=True)
class ClassStats:
    """Statistics of one request class between the fault and the end of the load."""

    total: int
    failed: int
    gap_s: float
    p50_ms: float
    p99_ms: float
    notes: dict[str, int] = field(default_factory=dict)
    """Number of failures per reason."""
    first_failed_at: float = 0.0
    last_failed_at: float = 0.0
    """When the first and the last request that failed were sent, in Unix seconds; 0 when none did."""
    pause_s: float | None = None
    """The longest time from sending a request to its success, or to that of a later one."""


@dataclass(frozen=True, slots=True)
class Rpo:
    """The acknowledged rows or files that a switch of sites lost."""

    seconds: float
    """Age of the oldest lost write when the site stopped writing."""
    lost: int
    acknowledged: int

    def __str__(self) -> str:
        return f"{self.seconds:.1f} s ({self.lost} of {self.acknowledged} lost)"


@dataclass(frozen=True, slots=True)
class Record:
    """The saved result of one run, stored as one JSON line."""

    drill: str
    title: str
    repetition: int
    site: str
    started: float
    outcome: Outcome
    reason: str = ""
    """Why it was skipped, or what went wrong."""
    targets: tuple[str, ...] = ()
    fault_at: float = 0.0
    undo_at: float = 0.0
    seed: int = 0
    """The seed for random durations and orders, which reproduces them."""
    measured: float | None = None
    budget_kind: str = ""
    limit: float = 0.0
    within_budget: bool = False
    safe: bool = False
    """Every check besides the budget held."""
    steady_s: float | None = None
    """From the undo to the steady state."""
    acknowledged: int = 0
    lost: int = 0
    classes: dict[str, ClassStats] = field(default_factory=dict)
    checks: tuple[Check, ...] = ()
    owners: tuple[tuple[float, tuple[str, ...]], ...] = ()
    """Changes of the VIP's owner, as seconds after the fault and node names."""
    writable: tuple[tuple[float, tuple[str, ...]], ...] = ()
    """Changes of the writable database, likewise."""
    masters: tuple[tuple[float, tuple[str, ...]], ...] = ()
    """Changes of the writable Valkey masters, likewise."""
    runs: int = 0
    """Background runs that were accepted."""
    runs_wrong: int = 0
    """Background runs that did not reach exactly one final state or did not execute exactly once."""
    runs_settled_s: float | None = None
    """The longest time from the later of fault and submission to a run's final state."""
    samples: int = 0
    safety_only: bool = False
    """The budget, timings and failure rates were not evaluated."""
    rpo: dict[str, Rpo] = field(default_factory=dict)
    """The RPO of `rows` and `files`; only the drills of a pair of sites have one."""
    tally: dict[str, Tally] = field(default_factory=dict)
    """The counted runs by kind; empty if runs were not counted."""
    queued: Queued | None = None
    uncounted: str = ""
    """Why runs could not be counted."""
    load: float | None = None
    capacity: float | None = None
    """The client load and the measured capacity, as multiples of the default load."""
