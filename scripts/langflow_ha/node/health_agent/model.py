"""Data types for the agent's observations, state and verdict. No I/O.

All times are seconds of `CLOCK_BOOTTIME`, which keeps counting while the machine is suspended.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum

from langflow_ha.node.lib.probing.model import PeerView

WEIGHT_FIT = 0
WEIGHT_BONUS = 40
"""Added while a fit node owns the VIP.

It exceeds any difference between base priorities and is smaller than the unfit penalty, so only a healthy owner keeps the VIP.
"""
WEIGHT_UNFIT = -100
WEIGHT_FAULT = -254
"""Keepalived turns a tracked weight of -254 into FAULT: the address is released at once."""


class Stage(StrEnum):
    """The stage of a graceful restart of the local LangFlow."""

    IDLE = "idle"
    CLAIM = "claim"
    """The node announces the restart until every peer has seen the claim."""
    DRAIN = "drain"
    """LangFlow gets no new requests and finishes its work."""
    RESTART = "restart"


OUT = (Stage.DRAIN, Stage.RESTART)
"""Stages without traffic."""


@dataclass(frozen=True, slots=True)
class LocalFacts:
    """Local facts that take microseconds to read, so they are read on every iteration instead of probed."""

    vip_held: bool
    maintenance: bool
    canary_weight: int | None = None
    """Percentage of a full traffic share for the local LangFlow; None = a full share."""
    starved: bool = False
    """Whether the machine is currently short of CPU."""
    vip_link: bool = True
    """Whether the VIP's interface is up. Otherwise Keepalived is in FAULT."""
    keepalived: bool = True
    """Whether the node offers to take over: Keepalived runs, or the agents elect and no planned work is under way."""
    store_healing: bool = False
    """Whether healing of the local MinIO is due or running."""
    standby: bool = False
    """Whether the site guard keeps LangFlow stopped, because this site does not write."""


@dataclass(frozen=True, slots=True)
class CheckState:
    """The accumulated state of a check. `up` is None until the first observation."""

    up: bool | None = None
    successes: int = 0
    failures: int = 0
    """Consecutive failures of either kind."""
    refusals: int = 0
    """Consecutive definite failures, counted separately because they are stronger evidence."""
    reached: bool | None = None
    """Whether the host is reachable. Rises and falls like `up`, but a refused connection counts as a response."""
    answers: int = 0
    """Consecutive observations that show the host is reachable."""
    silences: int = 0
    """Consecutive observations that do not show the host is reachable."""
    at: float = 0.0
    detail: str = ""


@dataclass(frozen=True, slots=True)
class Activity:
    """Evidence that a LangFlow whose readiness check times out is still running."""

    answers: bool
    """Its metrics port answers."""
    cpu_seconds: float | None = None
    """CPU time of its unit so far; None when not read or not counted."""
    has_metrics_port: bool = True
    """False if nothing listens there. Silence then does not show that all threads have stopped."""


@dataclass(frozen=True, slots=True)
class Healing:
    """The state of hang and crash detection for the local LangFlow."""

    ready_before: bool = False
    hung_since: float | None = None
    """Start of the current series of consecutive timeouts."""
    active_at: float = float("-inf")
    """When it last answered on its metrics port or used CPU during a time-out."""
    cpu_sample: tuple[float, float] | None = None
    """The last CPU time sample: timestamp and CPU seconds."""
    silent_at: float = 0.0
    silent_since: float | None = None
    """Start of the current series of samples in which neither port answered and the unit used no CPU."""
    busy: bool = False
    """Its event loop is blocked by work that is within its time limit, so it is not restarted."""
    starved_at: float = float("-inf")
    """When the machine was last short of CPU."""
    alone_at: float = float("-inf")
    """The last time that no other LangFlow was ready and receiving traffic."""
    ready_since: float | None = None
    """When LangFlow was first ready after its last start or hang."""
    attempts: tuple[float, ...] = ()
    """Times of the restart requests since the last long healthy period."""
    exhausted: bool = False
    restarts: int | None = None
    """systemd's automatic restart count at the last probe. A manual start resets it."""
    crashes: int = 0
    """Crashes since the last long healthy period."""


@dataclass(frozen=True, slots=True)
class Recycling:
    """The state of graceful restarts of the local LangFlow."""

    stage: Stage = Stage.IDLE
    since: float = float("-inf")
    """When the stage began."""
    memory: int | None = None
    """LangFlow's memory use in bytes at the last probe; None if unknown."""
    over_since: float | None = None
    """Since when memory use has been continuously above the threshold."""
    in_flight: int | None = None
    counted_at: float = float("-inf")
    """When `in_flight` was measured."""
    wanted: bool = False
    hindrances: tuple[str, ...] = ()
    gone: bool = False
    """During a restart: the old process has ended."""
    failed: bool = False
    """LangFlow did not become ready in time after the last restart."""
    attempts: tuple[float, ...] = ()
    exhausted: bool = False


@dataclass(frozen=True, slots=True)
class State:
    """The state carried from one decision to the next."""

    checks: dict[str, CheckState] = field(default_factory=dict)
    peers: dict[str, PeerView] = field(default_factory=dict)
    healing: Healing = Healing()
    recycling: Recycling = Recycling()
    decided_at: float | None = None
    held_since: float | None = None
    dual_since: float | None = None
    """Since when this node and a peer both hold the VIP."""
    no_backend_since: float | None = None
    """Since when this node's balancer has reached no LangFlow although a peer's has."""
    yielding: bool = False
    yielded_at: float = float("-inf")
    yield_for: float = 0.0
    handing_over: bool = False
    """True while an unfit owner releases the VIP to a fit peer."""
    handed_over_at: float = float("-inf")
    unreleased_since: float | None = None
    """Since when Keepalived has kept the VIP despite a fault."""
    kill_requested_at: float = float("-inf")
    """When a kill of Keepalived was last requested."""
    agent_word: str = ""


class VipEligibility(StrEnum):
    """A node's eligibility to own the VIP."""

    UNKNOWN = "unknown"
    FIT = "fit"
    UNFIT = "unfit"
    YIELDING = "yielding"
    ISOLATED = "isolated"


@dataclass(frozen=True, slots=True)
class Verdict:
    """What the agent tells Keepalived, HAProxy and systemd after one decision."""

    standing: VipEligibility
    weight: int
    reasons: tuple[str, ...]
    agent_word: str
    """The response to HAProxy's agent check, without the newline."""
    restart_langflow: bool = False
    recycle_langflow: bool = False
    kill_keepalived: bool = False
    canary_weight: int | None = None
    """Reported in the status even while maintenance drains the node."""
    active: bool = False
    """Whether the agents elect this balancer to take the external load balancer's traffic."""

    @property
    def fit(self) -> bool:
        return self.standing is VipEligibility.FIT
