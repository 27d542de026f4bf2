"""Data types of the alert drill. Durations are in seconds, and timestamps in seconds since the epoch."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum

from langflow_ha.drills.model import Outcome


class Group(StrEnum):
    """A part of the drill that can run alone. Every alert is in exactly one."""

    WARNINGS = "warnings"
    OUTAGES = "outages"
    SLOW = "slow"


@dataclass(frozen=True, slots=True)
class Expected:
    """One alert that a cause must trigger."""

    name: str
    seen_s: float = 45.0
    """Time allowed for the rule to detect the cause, covering scrapes, recording rules and rate windows."""
    ends_s: float | None = 90.0
    """Time allowed for the rule to clear after the undo; None if the alert never resolves."""
    self_resolving: bool = False
    """Whether the alert resolves while the cause lasts. Resolution is then timed from the firing notification, not the undo."""


@dataclass(frozen=True, slots=True)
class Cause:
    """One injected condition and the alerts that it must trigger."""

    id: str
    title: str
    alerts: tuple[Expected, ...]
    fault: str = "none"
    """Id in `faults.FAULTS`, or of a fault of the other drills."""
    target: str = "nobody"
    """A selector, see `drill/select.py`."""
    traffic: str = ""
    """Client traffic that the controller generates meanwhile, see `traffic.py`."""
    after: tuple[str, ...] = ()
    """Ids of causes that must finish first, because they would mask or disturb this one."""
    elsewhere: bool = False
    """Whether the alerts concern nodes other than the targets."""
    made_up: bool = False
    """Whether the metric is synthetic. The rule and the delivery are always real."""
    left_out: str = ""
    """Why the cause is skipped unless one of its alerts is requested."""

    def about(self, targets: tuple[str, ...]) -> tuple[str, ...]:
        """Return the nodes that the alerts must concern; () means any node."""
        return () if self.elsewhere else targets


@dataclass(frozen=True, slots=True)
class Rule:
    """The relevant settings of an alert rule."""

    level: str
    lasts_s: float
    """The rule's `for` duration."""


@dataclass(frozen=True, slots=True)
class Pace:
    """Alertmanager's timings for one alert level."""

    wait_s: float
    """`group_wait`: the delay before the first notification."""
    again_s: float
    """`group_interval`: the delay before further notifications, including the resolved one."""


@dataclass(frozen=True, slots=True)
class Notification:
    """One alert in one Alertmanager notification."""

    at: float
    firing: bool
    labels: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Result:
    """The result of testing one alert."""

    alert: str
    cause: str
    level: str
    outcome: Outcome
    reason: str = ""
    """Why it was not injected, or what was wrong."""
    made_up: bool = False
    targets: tuple[str, ...] = ()
    began: float = 0.0
    told_s: float | None = None
    """Time from the cause to the firing notification."""
    limit_s: float = 0.0
    ended_s: float | None = None
    """Time to the resolved notification, from the undo or, with `self_resolving`, from the firing notification."""
    end_limit_s: float | None = None
    """None if no resolved notification was expected."""
    soonest_s: float = 0.0
    """The rule's `for` duration."""
