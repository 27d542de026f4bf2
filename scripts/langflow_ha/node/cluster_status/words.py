"""Text formatting shared by all views of a cluster. Pure."""

from __future__ import annotations

import math

UNITS = {"failed": "requests", "moves": "moves"}
"""Units of the drill budgets that are counts. All other budgets are in seconds."""


def age(seconds: float) -> str:
    """Format an age for display: 3 h, 12 days."""
    hours = seconds / 3600
    if hours < 1:
        return f"{seconds / 60:.0f} min"
    return f"{hours:.0f} h" if hours < 48 else f"{hours / 24:.0f} days"


def slots(in_flight: int, limit: int | None) -> str:
    """Return runs in flight and their limit: 3/8."""
    return f"{in_flight}/{'unlimited' if limit is None else limit}"


def figure(value: float, kind: str) -> str:
    """Format a drill measurement for display: seconds with two decimals, counts as integers, and "-" for no value."""
    if math.isnan(value):
        return "-"
    if math.isinf(value):
        return "never"
    return f"{value:.0f}" if kind in UNITS else f"{value:.2f} s"
