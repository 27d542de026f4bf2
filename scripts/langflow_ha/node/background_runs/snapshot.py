"""The daemon's output for operators and Prometheus. Pure, and contains no secrets."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.decide import belongs_to
from langflow_ha.node.background_runs.model import Decision
from langflow_ha.node.runtime.pages import as_json
from langflow_ha.node.runtime.prometheus import counter, gauge, page


@dataclass(frozen=True, slots=True)
class Snapshot:
    """One decision, ready to publish, and the daemon's counters since it started."""

    config: Config
    decision: Decision
    start: str | None
    closed: int
    failed: int
    journal_dropped: int


def status_json(snap: Snapshot, now: float) -> bytes:
    """Render the full status for operators."""
    state, verdict = snap.decision.state, snap.decision.verdict
    status = {
        "node": snap.config.node,
        "start": snap.start,
        "queued": len(state.queue.runs) if state.queue else None,
        "queued_here": _queued_here(snap, now),
        "queue_age": round(now - state.queue.at, 3) if state.queue else None,
        "orphans": len(verdict.close),
        "of_nobody": verdict.unknown,
        "dead_for": {name: round(now - at, 3) for name, at in state.gone_since.items()},
        "signs_of_life": verdict.signs,
        "closed": snap.closed,
        "attempts_failed": snap.failed,
        "loop_age": _age(snap, now),
    }
    return as_json(status)


def metrics_text(snap: Snapshot, now: float) -> bytes:
    """Render the metrics in Prometheus' text format."""
    return page(_metrics(snap, now))


def _metrics(snap: Snapshot, now: float) -> Iterator[str]:
    state, verdict = snap.decision.state, snap.decision.verdict
    age = now - state.queue.at if state.queue else float("inf")
    yield from gauge("runs_queue_age_seconds", "Age of the last read of the queue.", age)
    yield from gauge("runs_orphans", "Queued runs that can never start.", len(verdict.close))
    yield from gauge("runs_of_nobody", "Queued runs whose node is unknown.", verdict.unknown)
    yield from counter("runs_closed_total", "Orphaned runs that were cancelled.", snap.closed)
    yield from counter("runs_attempts_failed_total", "Failed cancellations.", snap.failed)
    yield from counter("runs_journal_dropped_total", "Events dropped.", snap.journal_dropped)
    yield from gauge("runs_loop_age_seconds", "Age of the last decision.", _age(snap, now))


def _queued_here(snap: Snapshot, now: float) -> int | None:
    """Return the number of runs queued in the local LangFlow, which a restart would lose, or None if unknown."""
    queue, start = snap.decision.state.queue, snap.start
    if start is None or queue is None or now - queue.at > snap.config.limits.fresh:
        return None
    return sum(belongs_to(run, start, snap.config.node) for run in queue.runs)


def _age(snap: Snapshot, now: float) -> float:
    return round(now - (snap.decision.state.decided_at or 0.0), 3)
