"""The daemon's output for operators and Prometheus. Pure, and contains no secrets."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass

from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.decide import fresh_jobs, names_of
from langflow_ha.node.background_runs.model import Decision, Run
from langflow_ha.node.cluster_status.flows import ContainedFlow
from langflow_ha.node.lib.pages import as_json
from langflow_ha.node.lib.prometheus import Sample, counter, gauge, metric, page

_NO_MARKUP = str.maketrans("<>[]", "()()")
"""Labels end up in chat messages, where these brackets make mentions and links."""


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
    jobs, local = fresh_jobs(snap.config, state, now), _local_runs(snap, now)
    status = {
        "node": snap.config.node,
        "start": snap.start,
        "queued": state.jobs.queued if state.polled_at else None,
        "lost": jobs.lost if jobs else None,
        "contained_flows": [asdict(flow) for flow in jobs.flows if flow.state] if jobs else None,
        "orders": asdict(verdict.orders),
        "queued_here": None if local is None else sum(run.waiting for run in local),
        "queue_age": round(now - state.polled_at, 3) if state.polled_at else None,
        "orphans": len(verdict.orphans),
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
    age = now - state.polled_at if state.polled_at else float("inf")
    yield from gauge("runs_queue_age_seconds", "Age of the last read of the queue.", age)
    yield from gauge("runs_orphans", "Unfinished runs whose process is gone.", len(verdict.orphans))
    yield from gauge("runs_of_nobody", "Unfinished runs whose node is unknown.", verdict.unknown)
    # A stale count would hide the other nodes' current one in a maximum.
    if (jobs := fresh_jobs(snap.config, state, now)) and jobs.lost is not None:
        yield from gauge("runs_oldest_queued_seconds", "Longest wait in the queue.", jobs.oldest)
        yield from gauge(
            "runs_lost", "Lost runs that were neither retried nor dismissed.", jobs.lost
        )
        yield from gauge(
            "runs_untracked", "Accepted runs that are missing from the queue.", jobs.untracked
        )
    yield from _flow_metrics(jobs.flows if jobs else ())
    yield from gauge(
        "runs_claiming", "1 while this node is fit for queued runs.", verdict.orders.claim
    )
    yield from gauge("runs_fenced", "1 while this node is cut off.", verdict.orders.fence)
    yield from counter(
        "runs_closed_total", "Orphaned runs that were failed or requeued.", snap.closed
    )
    yield from counter(
        "runs_attempts_failed_total", "Failed updates of orphaned runs.", snap.failed
    )
    yield from counter("runs_journal_dropped_total", "Events dropped.", snap.journal_dropped)
    yield from gauge("runs_loop_age_seconds", "Age of the last decision.", _age(snap, now))


def _flow_metrics(flows: Sequence[ContainedFlow]) -> Iterator[str]:
    contained: list[Sample] = []
    incidents: list[Sample] = []
    for flow in flows:
        if flow.state:
            source = "operator" if flow.by_operator else "incident"
            contained.append(("", {"flow_id": flow.flow, "state": flow.state, "source": source}, 1))
        if flow.incident_at is not None:
            names = {"flow": flow.flow_name, "owner": flow.owner, "component": flow.component}
            names = {label: name.translate(_NO_MARKUP) for label, name in names.items()}
            incidents.append(("", {"flow_id": flow.flow, **names}, flow.incident_at))
    text = "1 for each isolated or paused flow."
    yield from metric("langflow_ha_flow_contained", "gauge", text, contained)
    text = "Time of a flow's last incident."
    yield from metric("langflow_ha_flow_incident_timestamp_seconds", "gauge", text, incidents)


def _local_runs(snap: Snapshot, now: float) -> list[Run] | None:
    """Return the runs that depend on this node's running LangFlow, or None if unknown."""
    jobs = fresh_jobs(snap.config, snap.decision.state, now)
    if snap.start is None or jobs is None:
        return None
    names = names_of(snap.start, snap.config.node)
    return [run for run in jobs.runs if run.owner in names]


def _age(snap: Snapshot, now: float) -> float:
    return round(now - (snap.decision.state.decided_at or 0.0), 3)
