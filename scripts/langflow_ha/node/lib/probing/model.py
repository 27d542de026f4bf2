"""Data types of probes and their results. No I/O.

All times are seconds of `CLOCK_BOOTTIME`, which keeps counting while the machine is suspended.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum


class Outcome(StrEnum):
    """The result of a probe. The two kinds of failure differ in the strength of their evidence."""

    OK = "ok"
    FAILED = "failed"
    """A definite failure: a refusal, a reset or a bad response. The service is absent or reports that it is unhealthy."""
    TIMED_OUT = "timed_out"
    """No response in time: frozen, partitioned or just slow. Weaker evidence than FAILED."""


@dataclass(frozen=True, slots=True)
class Owner:
    """Another node that holds the VIP."""

    name: str
    fit: bool
    held_for: float
    """Seconds."""


@dataclass(frozen=True, slots=True)
class PeerView:
    """The state that a peer reports at `/peer`."""

    name: str
    fit: bool
    isolated: bool
    vip_held_for: float | None
    """Seconds that the peer has held the VIP, None when it does not."""
    checks: dict[str, bool]
    """The peer's own checks with a known state: `haproxy`, `usable`, `langflow`, backends."""
    sees: tuple[str, ...]
    boot_id: str
    seq: int
    loop_age: float
    """Age of the peer's last decision when it answered. A stale view is ignored."""
    stage: str | None = None
    """The `Stage` of the peer's restart for memory."""
    carries: bool = True
    """Whether the peer's agent-check response allows traffic."""
    steady: bool = True
    """Whether the peer's LangFlow is not in a crash loop."""
    owners: tuple[Owner, ...] = ()
    """Other VIP owners that reported directly to this peer."""
    keepalived: bool = True
    """Whether the peer offers to take over (`LocalFacts.keepalived`)."""
    failing: tuple[str, ...] = ()
    """The peer's checks whose last probe failed, even if they still count as up."""


@dataclass(frozen=True, slots=True)
class Observation:
    """One result of one probe."""

    check: str
    at: float
    outcome: Outcome
    detail: str = ""
    peer: PeerView | None = None
    refused: bool = False
    """The connection was refused: the host is reachable, but nothing listens on the port."""
    answered: bool = False
    """The failure was an HTTP error response, so the process is running."""
    found: object = None
    """The probe's return value. Its type depends on the probe."""

    @property
    def ok(self) -> bool:
        return self.outcome is Outcome.OK


@dataclass(frozen=True, slots=True)
class Pace:
    """Timing and thresholds of a check. `interval`, `timeout` and `retry` are in seconds.

    After a failure, the probe repeats after `retry` instead of `interval` until the thresholds are reached. This confirms a failure quickly
    and keeps steady states cheap. The check goes down after `fall` definite failures or `fall_timeout` failures of any kind, and up after
    `rise` successes.
    """

    interval: float
    timeout: float
    retry: float
    fall: int
    fall_timeout: int
    rise: int


@dataclass(frozen=True, slots=True)
class Reach:
    """The result of probing all addresses and ports of a host. `answered` is the endpoint that responded; "" = none."""

    asked: bool
    answered: str = ""


@dataclass(frozen=True, slots=True)
class Seen:
    """The last successful result of a probe, and when that probe started."""

    at: float
    what: object


@dataclass(frozen=True, slots=True)
class Hosts:
    """What is known about the members' hosts."""

    views: dict[str, Seen] = field(default_factory=dict)
    unanswered: frozenset[str] = frozenset()
    """Members whose health agent missed the last probe."""
    reach: dict[str, Seen] = field(default_factory=dict)
