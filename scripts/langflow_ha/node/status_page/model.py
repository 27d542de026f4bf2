"""Data types for the page; times are seconds since the epoch."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from enum import StrEnum

from langflow_ha.node.cluster_status.model import ClusterView

Answer = dict[str, object] | str
"""A node's report, or an error text."""
Points = tuple[tuple[float, float], ...]
"""The times and values of a line, oldest first."""


class Level(StrEnum):
    """The severity of a status."""

    OK = "ok"
    WARN = "warn"
    BAD = "bad"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Chip:
    """A short status of one component on one node."""

    name: str
    text: str
    level: Level


@dataclass(frozen=True, slots=True)
class Layer:
    """One layer of the cluster, such as the balancers or the database, with each node's status."""

    title: str
    note: str
    chips: tuple[Chip, ...]


@dataclass(frozen=True, slots=True)
class Loss:
    """What the loss of any one of these nodes would break."""

    nodes: tuple[str, ...]
    holes: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Event:
    """A line of a daemon's journal. `time` is UTC, as ISO 8601."""

    time: str
    node: str
    level: str
    event: str
    detail: str
    text: str
    """The event as a sentence."""


@dataclass(frozen=True, slots=True)
class Alert:
    """A firing alert; `since` is UTC, as ISO 8601."""

    name: str
    severity: str
    summary: str
    since: str
    runbook: str
    """The runbook's URL or path. Empty if the alert names none."""


@dataclass(frozen=True, slots=True)
class Alerting:
    """The state of alerting; `error` is set if no Alertmanager answers."""

    configured: bool
    error: str = ""
    firing: tuple[Alert, ...] = ()
    fed: bool = False
    """Whether a Prometheus sends alerts to the Alertmanagers. If not, an empty list of alerts proves nothing."""


@dataclass(frozen=True, slots=True)
class Page:
    """All that the page shows."""

    cluster: ClusterView
    served_by: str
    addresses: Mapping[str, str]
    service: str
    """One-line summary of the service that users get."""
    broken: bool
    """Whether something is failing now; "no failover" alone may not affect users."""
    wrong: tuple[str, ...]
    """The current problems."""
    losses: tuple[Loss, ...]
    """What one more loss would break."""
    layers: tuple[Layer, ...]
    events: tuple[Event, ...]
    alerting: Alerting


@dataclass(frozen=True, slots=True)
class Window:
    """A period that the plots cover. All numbers are seconds."""

    name: str
    title: str
    seconds: int
    step: int
    """Distance between the points of a line."""
    tick: int
    """Distance between the labels of the time axis."""
    fresh: int
    """How long the data is cached."""


@dataclass(frozen=True, slots=True)
class Failover:
    """A role (`vip` or `database`) moved from node `old` to node `new`, planned or not."""

    at: float
    role: str
    old: str
    new: str


@dataclass(frozen=True, slots=True)
class FlowCount:
    """A bar of a chart, such as a flow and a number of its runs. The name is a user's text."""

    name: str
    runs: float


@dataclass(frozen=True, slots=True)
class Failure:
    """The runs of a flow that have failed in one component. The names are users' text, and may be empty."""

    owner: str
    flow: str
    component: str
    runs: float


@dataclass(frozen=True, slots=True)
class Usage:
    """A user's calls of chat models, and their tokens."""

    user: str
    calls: float = 0
    input: float = 0
    output: float = 0


@dataclass(frozen=True, slots=True)
class History:
    """What Prometheus knows about the window that ends at `end`."""

    end: int
    lines: Mapping[str, Points]
    failovers: tuple[Failover, ...]
    busiest: tuple[FlowCount, ...]
    failing: tuple[FlowCount, ...]
    failures: tuple[Failure, ...] = ()
    """Like `usage`, they have a period of their own. The most come first."""
    usage: tuple[Usage, ...] = ()


@dataclass(frozen=True, slots=True)
class Plots:
    """A window's latest history, if any, and the error of its last refresh."""

    window: Window
    history: History | None = None
    error: str = ""
