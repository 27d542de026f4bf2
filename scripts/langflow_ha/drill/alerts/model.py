"""The plain values that the drill of alerts is made of. Times are seconds, moments seconds since the epoch."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from langflow_ha.drill.model import Outcome


@dataclass(frozen=True, slots=True)
class Expected:
    """One alert that a cause must set off."""

    name: str
    seen_s: float = 45.0
    """How long after the cause its rule may take to see it: a scrape, a recorded series, the window of a rate."""
    ends_s: float | None = 90.0
    """The same after the undo; None: it never ends."""
    fades: bool = False
    """Whether it ends by itself while the cause lasts: its end then counts from its message, not from the undo."""


@dataclass(frozen=True, slots=True)
class Cause:
    """One thing that is brought about, and the alerts that have to tell of it."""

    id: str
    title: str
    alerts: tuple[Expected, ...]
    fault: str = "none"
    """Id in `faults.FAULTS`, or of a fault of the other drills."""
    target: str = "nobody"
    """A selector, see `drill/select.py`."""
    traffic: str = ""
    """What the controller does meanwhile, see `traffic.py`."""
    after: tuple[str, ...] = ()
    """Ids of causes that must be over before: they would mask or disturb this one."""
    elsewhere: bool = False
    """Whether the alerts are about other nodes than the targets."""
    made_up: bool = False
    """Whether the metric is made up, and not what it tells of. Everything behind the metric is real."""
    left_out: str = ""
    """Why it only runs when one of its alerts is named."""

    def about(self, targets: tuple[str, ...]) -> tuple[str, ...]:
        """Return the nodes of which its alerts have to tell; (): any."""
        return () if self.elsewhere else targets


@dataclass(frozen=True, slots=True)
class Rule:
    """What the rules say about an alert."""

    level: str
    lasts_s: float
    """`for`."""


@dataclass(frozen=True, slots=True)
class Pace:
    """What Alertmanager does at one level."""

    wait_s: float
    """How long it gathers alerts before the first message."""
    again_s: float
    """How long before a message about more of the same, its end included."""


@dataclass(frozen=True, slots=True)
class Heard:
    """One alert in one message of Alertmanager's."""

    at: float
    firing: bool
    labels: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class Result:
    """What became of one alert."""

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
    """From the cause to the message."""
    limit_s: float = 0.0
    ended_s: float | None = None
    """From the undo to the message that it is over; from the first message, for an alert that fades."""
    end_limit_s: float | None = None
    """None: its end was not waited for."""
    soonest_s: float = 0.0
    """Its rule's `for`."""
