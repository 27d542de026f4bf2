"""The daemon's output for operators and Prometheus. Pure, and contains no secrets."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from langflow_ha.node.fast_failover.config import Config
from langflow_ha.node.fast_failover.model import Decision
from langflow_ha.node.lib.pages import as_json
from langflow_ha.node.lib.prometheus import counter, gauge, page


@dataclass(frozen=True, slots=True)
class Snapshot:
    """One decision, ready to publish, and the daemon's counters since it started."""

    config: Config
    decision: Decision
    ended: int
    failed: int
    fences: int
    journal_dropped: int


def status_json(snap: Snapshot, now: float) -> bytes:
    """Render the full status for operators."""
    verdict = snap.decision.verdict
    status = {
        "node": snap.config.node,
        "suspects": sorted(verdict.suspects),
        "why_not": verdict.why_not,
        "evidence": verdict.evidence,
        "leases_ended": snap.ended,
        "attempts_failed": snap.failed,
        "fences": snap.fences,
        "loop_age": _age(snap, now),
    }
    return as_json(status)


def metrics_text(snap: Snapshot, now: float) -> bytes:
    """Render the metrics in Prometheus' text format."""
    return page(_metrics(snap, now))


def _metrics(snap: Snapshot, now: float) -> Iterator[str]:
    verdict, state = snap.decision.verdict, snap.decision.state
    yield from gauge(
        "failover_leader_silent",
        "1 while the primary's health agent does not answer.",
        bool(verdict.suspects),
    )
    age = now - state.cluster.at if state.cluster else float("inf")
    yield from gauge("failover_etcd_age_seconds", "Age of the last successful etcd read.", age)
    yield from gauge("failover_cut_off", "1 on an isolated primary.", state.cut_since is not None)
    yield from counter("failover_leases_ended_total", "Leases revoked.", snap.ended)
    yield from counter("failover_attempts_failed_total", "Failed revocations.", snap.failed)
    yield from counter("failover_fences_total", "Times this node fenced itself.", snap.fences)
    yield from counter("failover_journal_dropped_total", "Events dropped.", snap.journal_dropped)
    yield from gauge("failover_loop_age_seconds", "Age of the last decision.", _age(snap, now))


def _age(snap: Snapshot, now: float) -> float:
    return round(now - (snap.decision.state.decided_at or 0.0), 3)
