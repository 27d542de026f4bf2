"""Add the drill's two receivers to Alertmanager's configuration, and read its timings. Pure.

The site's own receivers are still notified. Copies of the site's routes lead to the drill, with the same grouping, inhibitions and
intervals (capped at `SOON_S`). The receiver's name differs in each run, because Alertmanager remembers for days what it sent to each
receiver and would not send it again.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import Any

from langflow_ha.drills.alerts.model import Pace

OVERLOAD = "overload"
"""The receiver that adds a spare node. A drill must not trigger it."""
PREFIX = "langflow-ha-drill-"
SOON_S = 300.0
"""Cap on the drill's `group_interval`, so that it does not wait up to an hour for a resolved notification."""

_UNITS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400, "w": 604800, "y": 31536000}


def seconds(text: str) -> float:
    """Convert a Prometheus duration ("1h30m") to seconds; raises ValueError if it is invalid."""
    parts = re.findall(r"(\d+)(ms|[smhdwy])", text)
    if not parts or "".join(number + unit for number, unit in parts) != text:
        raise ValueError(f"{text!r} is not a duration")
    return float(sum(int(number) * _UNITS[unit] for number, unit in parts))


def with_drill_receivers(
    config: Mapping[str, Any], run: str, url: str, refusing: str
) -> dict[str, Any]:
    """Return the configuration with a receiver for all alerts at `url`, and one at `refusing` for the dead man's switch.

    The second receiver can reject notifications. The switch is sent every minute, so deliveries then keep failing.
    """
    route = dict(config["route"])
    own = [r for r in route.get("routes", []) if r.get("receiver") != OVERLOAD]
    name = f"{PREFIX}{run}"
    again = {"group_wait": "0s", "group_interval": "1m", "repeat_interval": "50s"}
    switch = {"matchers": ['alertname = "LangflowDeadMansSwitch"'], "continue": True, **again}
    route["routes"] = [
        _redirected(
            {"continue": True, "group_interval": route["group_interval"], "routes": own}, name
        ),
        {"receiver": f"{name}-refusing", **switch},
        *own,
    ]
    receivers = [
        {"name": end, "webhook_configs": [{"url": where, "send_resolved": True}]}
        for end, where in ((name, url), (f"{name}-refusing", refusing))
    ]
    return {**config, "route": route, "receivers": [*config["receivers"], *receivers]}


def _redirected(route: Mapping[str, Any], receiver: str) -> dict[str, Any]:
    """Return a copy of a route and its children that sends to `receiver`."""
    below = (
        {"routes": [_redirected(r, receiver) for r in route["routes"]]} if "routes" in route else {}
    )
    late = seconds(route.get("group_interval", "0s")) > SOON_S
    interval_override = {"group_interval": f"{SOON_S:.0f}s"} if late else {}
    return {**route, "receiver": receiver, **interval_override, **below}


def paces(config: Mapping[str, Any]) -> dict[str, Pace]:
    """Return the drill's `group_wait` and `group_interval` for each alert level."""
    return dict(_paces(config["route"]))


def _paces(route: Mapping[str, Any]) -> Iterator[tuple[str, Pace]]:
    for child in route.get("routes", []):
        for matcher in child.get("matchers", []):
            if level := re.fullmatch(r'level = "(\w+)"', matcher):
                values = {**route, **child}
                again = min(SOON_S, seconds(values["group_interval"]))
                yield level[1], Pace(seconds(values["group_wait"]), again)
