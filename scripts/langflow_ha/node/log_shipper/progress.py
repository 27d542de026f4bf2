"""Pure functions that track which entries a log store has durably stored.

A store acknowledges a batch from memory and flushes it some seconds later. A batch is therefore durable only if the same store process is still alive
`settle` seconds after the acknowledgement. After any failure, all other batches are resent. Lines may be duplicated, but none is lost when a store
dies.
"""

from __future__ import annotations

from dataclasses import dataclass, replace


@dataclass(frozen=True, slots=True)
class Progress:
    """`settled` is the last durable cursor, or ""; `fresh` holds newer cursors with their acknowledgement times."""

    settled: str = ""
    fresh: tuple[tuple[float, str], ...] = ()


def acknowledged(progress: Progress, cursor: str, now: float) -> Progress:
    """Record that the log store acknowledged a batch that ends at the cursor."""
    return replace(progress, fresh=(*progress.fresh, (now, cursor)))


def waits(progress: Progress, now: float, settle: float) -> bool:
    """Return whether a batch is old enough to be durable if the store is still alive."""
    return bool(progress.fresh) and now - progress.fresh[0][0] >= settle


def lived(progress: Progress, at: float, settle: float) -> Progress:
    """Record that the acknowledging process was still alive at time `at`."""
    old = [cursor for taken, cursor in progress.fresh if at - taken >= settle]
    return Progress(old[-1], progress.fresh[len(old) :]) if old else progress


def failed(progress: Progress) -> Progress:
    """Discard the batches that are not yet durable, after a failed delivery or a store restart."""
    return replace(progress, fresh=())
