"""Pure functions that render the metrics and the daemon's status, without secrets.

All exporters read the same database and report the same values, so queries must take their maximum, never their sum.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import accumulate

from langflow_ha.node.langflow_exporter import users
from langflow_ha.node.langflow_exporter.config import Config
from langflow_ha.node.langflow_exporter.model import BUCKETS, Flow, State
from langflow_ha.node.lib.pages import as_json
from langflow_ha.node.lib.prometheus import Sample, metric, page


@dataclass(frozen=True, slots=True)
class Snapshot:
    """The configuration and state to publish."""

    config: Config
    state: State


def status_json(snap: Snapshot, now: float) -> bytes:
    """Return the daemon's status as JSON."""
    state = snap.state
    return as_json(
        {
            "error": state.error,
            "looked_ago": None if state.looked_at is None else round(now - state.looked_at, 1),
            "look_took": round(state.took, 3),
            "next_look_in": round(state.next_at - now, 1),
            "behind": state.behind,
            "failures": state.failures,
            "flows": {key: flow.name for key, flow in state.flows.items()},
        }
    )


def metrics_text(snap: Snapshot, now: float) -> bytes:
    """Return the metrics in Prometheus's text format."""
    # Omit stale gauges after a failed poll, because they could mask the other exporter's current values in a maximum. Counters stay, and catch up
    # later.
    gauges = (*_window(snap), *_pending(snap), *users.metrics(snap.state.users))
    present = gauges if _last_poll_succeeded(snap.state) else ()
    return page([*_flows(snap), *present, *_exporter_metrics(snap, now)])


def _last_poll_succeeded(state: State) -> bool:
    return state.looked_at is not None and not state.error


def _labels(key: str, flow: Flow) -> dict[str, str]:
    return {"flow_id": key, "flow": flow.name or key}


def _flows(snap: Snapshot) -> Iterator[str]:
    all_runs: list[Sample] = []
    tokens: list[Sample] = []
    durations: list[Sample] = []
    for key, flow in sorted(snap.state.flows.items()):
        labels = _labels(key, flow)
        all_runs.append(("", {**labels, "result": "success"}, flow.ok))
        all_runs.append(("", {**labels, "result": "error"}, flow.failed))
        tokens.append(("", labels, flow.tokens))
        durations.extend(_histogram(labels, flow))
    yield from metric("langflow_runs_total", "counter", "Finished flow runs.", all_runs)
    yield from metric("langflow_run_tokens_total", "counter", "Language model tokens used.", tokens)
    text = "Duration of flow runs."
    yield from metric("langflow_run_duration_seconds", "histogram", text, durations)


def _window(snap: Snapshot) -> Iterator[str]:
    state, window = snap.state, snap.config.limits.window
    flows = sorted(state.flows.items())
    ended = Counter(run.flow for run in state.recent)
    failed = Counter(run.flow for run in state.recent if not run.ok)
    throughput = [("", _labels(key, flow), ended[key] / window) for key, flow in flows]
    over = f"over the last {window:g} s"
    yield from metric(
        "langflow_throughput", "gauge", f"Finished runs per second, {over}.", throughput
    )
    # A rate is undefined for a flow without runs.
    rates = [
        (_labels(key, flow), failed[key] / ended[key]) for key, flow in flows if ended[key] > 0
    ]
    bad: list[Sample] = [("", labels, rate) for labels, rate in rates]
    good: list[Sample] = [("", labels, 1 - rate) for labels, rate in rates]
    yield from metric("langflow_error_rate", "gauge", f"Share of failed runs, {over}.", bad)
    yield from metric("langflow_success_rate", "gauge", f"Share of successful runs, {over}.", good)


def _histogram(labels: Mapping[str, str], flow: Flow) -> Iterator[Sample]:
    count = flow.ok + flow.failed
    for bound, below in zip(BUCKETS, accumulate(flow.buckets), strict=True):
        yield "_bucket", {**labels, "le": f"{bound:g}"}, below
    yield "_bucket", {**labels, "le": "+Inf"}, count
    yield "_sum", labels, flow.seconds
    yield "_count", labels, count


def _pending(snap: Snapshot) -> Iterator[str]:
    rows = snap.state.pending
    found: list[Sample] = [
        (
            "",
            {"flow_id": row.flow, "flow": row.name or row.flow, "state": row.state},
            row.count,
        )
        for row in rows
    ]
    text = "Unfinished background runs."
    yield from metric("langflow_runs_pending", "gauge", text, found)
    queued = max((row.oldest for row in rows if row.state == "queued"), default=0.0)
    text = "Age of the oldest queued background run; 0 if none is queued."
    yield from metric("langflow_oldest_queued_run_seconds", "gauge", text, [("", {}, queued)])


def _exporter_metrics(snap: Snapshot, now: float) -> Iterator[str]:
    state = snap.state
    age = float("inf") if state.looked_at is None else now - state.looked_at
    for name, kind, text, value in (
        (
            "up",
            "gauge",
            "1 if the last database poll succeeded.",
            float(_last_poll_succeeded(state)),
        ),
        ("look_seconds", "gauge", "Duration of the last database poll.", state.took),
        ("look_age_seconds", "gauge", "Age of the last successful database poll.", age),
        ("look_failures_total", "counter", "Failed database polls.", state.failures),
        ("behind", "gauge", "1 if more runs remain than one poll reads.", float(state.behind)),
        ("flows", "gauge", "Flows with metrics of their own.", len(state.flows)),
    ):
        yield from metric(f"langflow_exporter_{name}", kind, text, [("", {}, value)])
