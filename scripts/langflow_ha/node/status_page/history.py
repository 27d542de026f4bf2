"""The PromQL behind the plots, and the parsing of its results. Pure.

Every query aggregates or takes a `topk`, so a result's size does not depend on the number of flows. Both flow exporters count the same
runs, hence `max by` before `sum`.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from langflow_ha.node.lib.prometheus import OTHER
from langflow_ha.node.status_page.model import (
    Failover,
    Failure,
    FlowCount,
    History,
    Points,
    Usage,
    Window,
)

HOUR = Window("hour", "Last hour", seconds=3600, step=60, tick=900, fresh=30)
DAY = Window("day", "Last 24 hours", seconds=86400, step=900, tick=21600, fresh=300)
WINDOWS = (HOUR, DAY)
MOST_FLOWS = 5
_LONGEST_NAME = 80
_OWNER_STEP = 15
"""Seconds between samples of a role's owner, which is the precision of a failover's time."""
_OWNERS = {"vip": "langflow_ha_vip_held", "database": "patroni_primary"}
_OF_USERS = {
    "failures": "max by (owner, flow, component) (langflow_failed_runs)",
    "usage": "max by (user, unit) (langflow_model_usage)",
}
_FAILED_RUNS = "langflow_throughput * langflow_error_rate"

Request = tuple[str, dict[str, str | int]]
"""An endpoint of Prometheus's API and its parameters."""
Result = Sequence[Mapping[str, Any]]
"""`data.result` of a response."""


def coverage(window: Window, end: int) -> Request:
    """Return the request that counts a Prometheus's scrapes in the window; one that was down has fewer."""
    query = f'max(count_over_time(up{{job="agent"}}[{window.seconds}s]))'
    return "query", {"query": query, "time": end}


def requests(window: Window, end: int, run_window: float) -> dict[str, Request]:
    """Return the requests for the window that ends at `end`, by name. `run_window` is the period of `langflow_throughput`."""

    def over_time(query: str, step: int) -> Request:
        start = end - window.seconds
        return "query_range", {"query": query, "start": start, "end": end, "step": step}

    def top(selector: str, gauge: str) -> Request:
        # A flow's counter first appears with its first runs in it, which `increase` misses. The gauge has them.
        span = f"{window.seconds}s"
        counted = f"sum without (result) (increase(langflow_runs_total{selector}[{span}]))"
        peak = f"{run_window:g} * max_over_time(({gauge})[{span}:{window.step // 3}s])"
        runs = f"round(max by (flow_id, flow) ({counted} > {peak} or {peak} or {counted}))"
        return "query", {"query": f"topk({MOST_FLOWS}, {runs} > 0)", "time": end}

    return {
        **{name: over_time(query, window.step) for name, query in _lines(window).items()},
        **{
            role: over_time(f"max by (node) ({metric}) == 1", _OWNER_STEP)
            for role, metric in _OWNERS.items()
        },
        "busiest": top("", "langflow_throughput"),
        "failing": top('{result="error"}', _FAILED_RUNS),
        **{name: ("query", {"query": query, "time": end}) for name, query in _OF_USERS.items()},
    }


def _lines(window: Window) -> dict[str, str]:
    def runs(gauge: str) -> str:
        # An exporter that works but has seen no run means zero, not unknown.
        total = f"sum(max by (flow_id) ({gauge})) or 0 * max(langflow_exporter_up == 1)"
        return f"avg_over_time(({total})[{window.step}s:{window.step // 3}s])"

    def per_second(counter: str) -> str:
        return f"sum(rate({counter}[{max(window.step, 120)}s]))"

    buckets = f"rate(langflow_run_duration_seconds_bucket[{max(window.step, 300)}s])"
    histogram = f"sum by (le) (max by (flow_id, le) ({buckets}))"
    return {
        "runs": runs("langflow_throughput"),
        "failed_runs": runs(_FAILED_RUNS),
        "errors": per_second('haproxy_frontend_http_responses_total{proxy="edge",code="5xx"}'),
        "shed": per_second(
            'haproxy_backend_connection_errors_total{job="haproxy",proxy=~"langflow.*",tenant=""}'
        ),
        "median": f"histogram_quantile(0.5, {histogram})",
        "p99": f"histogram_quantile(0.99, {histogram})",
    }


def history(window: Window, end: int, results: Mapping[str, Result]) -> History:
    """Build the history from the results of `requests`. Raises `LookupError`, `TypeError` or `ValueError` for malformed ones."""
    failovers = (failover for role in _OWNERS for failover in _failovers(role, results[role]))
    return History(
        end=end,
        lines={name: _points(results[name]) for name in _lines(window)},
        failovers=tuple(sorted(failovers, key=lambda failover: failover.at)),
        busiest=_flows(results["busiest"]),
        failing=_flows(results["failing"]),
        failures=_failures(results["failures"]),
        usage=_usage(results["usage"]),
    )


def _failures(result: Result) -> tuple[Failure, ...]:
    """Prometheus drops an empty label."""
    found = []
    for row in result:
        owner, flow, component = (
            _short(row["metric"].get(n, "")) for n in ("owner", "flow", "component")
        )
        found.append(Failure(owner, flow, component, float(row["value"][1])))
    return tuple(sorted(found, key=lambda failure: (-failure.runs, failure.owner, failure.flow)))


def _usage(result: Result) -> tuple[Usage, ...]:
    users: dict[str, dict[str, float]] = {}
    for row in result:
        labels = row["metric"]
        users.setdefault(labels.get("user", ""), {})[labels["unit"]] = float(row["value"][1])
    found = (Usage(_short(user), **counts) for user, counts in users.items())
    return tuple(sorted(found, key=lambda usage: (-usage.input - usage.output, usage.user)))


def _points(result: Result) -> Points:
    """Return the finite samples; a quantile is NaN while there are no runs."""
    samples = ((float(at), float(value)) for series in result[:1] for at, value in series["values"])
    return tuple(sample for sample in samples if math.isfinite(sample[1]))


def _failovers(role: str, result: Result) -> Iterator[Failover]:
    """Yield each change of the role's owner. A missed scrape, or a second owner that gives way, is no change."""
    owners: dict[float, list[str]] = {}
    for series in result:
        for at, _ in series["values"]:
            owners.setdefault(float(at), []).append(str(series["metric"]["node"]))
    owner = ""
    for at, nodes in sorted(owners.items()):
        if owner not in nodes:
            if owner:
                yield Failover(at, role, owner, nodes[0])
            owner = nodes[0]


def _flows(result: Result) -> tuple[FlowCount, ...]:
    flows = (FlowCount(_name(row["metric"]), float(row["value"][1])) for row in result)
    return tuple(sorted(flows, key=lambda flow: (-flow.runs, flow.name)))


def _name(labels: Mapping[str, str]) -> str:
    return _short("All other flows" if labels["flow_id"] == OTHER else labels["flow"])


def _short(name: str) -> str:
    return name if len(name) <= _LONGEST_NAME else f"{name[:_LONGEST_NAME]}…"
