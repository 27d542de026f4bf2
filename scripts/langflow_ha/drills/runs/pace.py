"""How often `drill during` starts a long run of each kind."""

from __future__ import annotations

DETACHED_EVERY_S = 4.0
DETACHED_SLOWEST_S = 15.0
"""At this pace, four runs of 30 s are always executing."""
STREAM_EVERY_S = 10.0


def intervals(load: float) -> dict[str, float]:
    """Return the seconds between two long runs of each kind. A fixed pace would alone overload a slow cluster."""
    # A faster pace would need more slots for background runs than a site has by default.
    detached = min(DETACHED_EVERY_S / min(load, 1), DETACHED_SLOWEST_S)
    return {"webhook": detached, "background": detached, "stream": STREAM_EVERY_S / load}
