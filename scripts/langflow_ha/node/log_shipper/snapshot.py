"""Pure functions that render the daemon's status for each store."""

from __future__ import annotations

from collections.abc import Callable, Mapping

from langflow_ha.node.lib.pages import as_json
from langflow_ha.node.lib.prometheus import Sample, metric, page
from langflow_ha.node.log_shipper.sender import Shown

Snapshot = Mapping[str, Shown]
"""Keyed by the log store's name."""


def lag(shown: Shown, wall: float) -> float:
    """Return the age in seconds of the oldest undelivered entry, or 0 if there is none."""
    return 0.0 if shown.waits_since is None else max(0.0, wall - shown.waits_since)


def status_json(snap: Snapshot, wall: float) -> bytes:
    """Return the status as JSON."""
    return as_json(
        {
            name: {
                "error": shown.error,
                "lag": round(lag(shown, wall), 1),
                "lines": shown.lines,
                "masked": shown.masked,
                "unreadable": shown.unreadable,
                "failures": shown.failures,
            }
            for name, shown in snap.items()
        }
    )


_METRICS: tuple[tuple[str, str, str, Callable[[Shown, float], float]], ...] = (
    ("lag_seconds", "gauge", "Age of the oldest undelivered entry.", lag),
    ("up", "gauge", "1 if the last delivery succeeded.", lambda s, _: float(not s.error)),
    ("lines_total", "counter", "Entries delivered.", lambda s, _: s.lines),
    ("masked_lines_total", "counter", "Delivered entries with masked text.", lambda s, _: s.masked),
    (
        "unreadable_total",
        "counter",
        "Invalid or rejected entries skipped.",
        lambda s, _: s.unreadable,
    ),
    ("failures_total", "counter", "Failed deliveries.", lambda s, _: s.failures),
)


def metrics_text(snap: Snapshot, wall: float) -> bytes:
    """Return the metrics in Prometheus's text format."""
    lines: list[str] = []
    for name, kind, text, value in _METRICS:
        samples: list[Sample] = [
            ("", {"store": s}, value(shown, wall)) for s, shown in snap.items()
        ]
        lines += metric(f"langflow_ha_ship_{name}", kind, text, samples)
    return page(lines)
