"""Render the metrics and their sources as Markdown, from Prometheus metadata. Pure."""

from __future__ import annotations

import json
import re
from collections import defaultdict
from collections.abc import Iterator

from langflow_ha.controller.filters.scrapes import JOBS
from langflow_ha.node.site_files import held
from langflow_ha.node.site_guard import status

HEAD = """\
# Metrics

`langflow-ha reference metrics` generates this page from the Prometheus of a running site. Do not edit it by hand. It lists every stored metric by
scrape job. See [Monitoring](monitoring.md) for an overview. Components that the site did not have are missing, such as
[GPUs](../roles/gpu_metrics/README.md). Series with a colon in their names are computed in
[recording.yml](../roles/prometheus/files/rules/recording.yml). `up` shows whether each scrape succeeded.
"""
SOURCES = {
    "node": "prometheus-node-exporter.service, and files that the kit's timers leave for it",
    "units": "prometheus-node-exporter.service",
    "agent": "langflow-ha-agent.service",
    "status": "langflow-ha-page.service",
    "haproxy": "haproxy.service",
    "backend_proxy": "backend-proxy.service",
    "langflow": "langflow.service",
    "langflow_exporter": "langflow-ha-exporter.service",
    "runs": "langflow-ha-runs.service",
    "failover": "langflow-ha-failover.service",
    "etcd": "etcd.service",
    "patroni": "patroni.service",
    "postgresql": "prometheus-postgres-exporter.service",
    "valkey": "prometheus-redis-exporter.service",
    "minio": "minio.service",
    "prometheus": "prometheus.service",
    "alertmanager": "prometheus-alertmanager.service",
    "ship": "langflow-ha-ship.service",
    "traces": "langflow-ha-traces.service",
    "logs": "langflow-ha-log-store.service",
    "probe_certificates": "prometheus-blackbox-exporter.service",
    "probe_api": "prometheus-blackbox-exporter.service",
}
"""The unit behind each job of `__scrape_map` and `__probe_map` in playbooks/group_vars/all/monitoring.yml."""
_ADDED = ("up", "scrape_", "ALERTS")
"""Prefixes of the series that Prometheus adds itself."""
_PARTS = ("", "_total", "_bucket", "_sum", "_count", "_info")
"""Suffixes that a series name adds to its metric family's name."""


def metrics(known: str) -> str:
    """Return the page. `known` is what `known.py` printed; ValueError for anything else."""
    try:
        metadata, kept = (json.loads(known)[part] for part in ("told", "kept"))
        # Nodes on different releases may have different help texts. Sorting makes the choice deterministic.
        families = {
            (one["target"]["job"], one["metric"]): (one["type"], one["help"])
            for one in sorted(metadata, key=lambda one: (one["help"], one["type"]))
        }
        # The tenants' jobs repeat the metrics of `langflow` and `runs`.
        series = {(one["job"], one["__name__"]) for one in kept if one["job"] not in JOBS}
    except (KeyError, TypeError) as error:
        raise ValueError(f"unexpected response from Prometheus: {error!r}") from error
    found = {}
    for job, name in series:
        names = [name.removesuffix(part) for part in _PARTS]
        family = next((one for one in names if (job, one) in families), name)
        if ":" not in name and not name.startswith(_ADDED):
            kind, text = families.get((job, family), ("", ""))
            # OpenMetrics metadata names a counter without the `_total` suffix that queries use.
            found[job, family if kind in ("histogram", "summary") else name] = kind, text
    if unknown := {job for job, _ in found} - SOURCES.keys():
        raise ValueError(
            f"add the source of these scrape jobs to metrics.SOURCES: {', '.join(sorted(unknown))}"
        )
    for name in _site_guard():
        found.pop(("node", name), None)
    sections = "".join(f"{line}\n" for job in SOURCES for line in _section(job, found))
    return HEAD + sections + two_sites()


def two_sites() -> str:
    """Return the section of the site guard. It comes from the guard's code, because a single site has none."""
    source = "With [two sites](sites.md), the guard and the file copy add these to the job `node`."
    rows = [(name, *what) for name, what in sorted(_site_guard().items())]
    return "".join(f"{line}\n" for line in ("", "## Two sites", "", source, "", *_table(rows)))


def _site_guard() -> dict[str, tuple[str, str]]:
    # The guard omits a metric whose value is unknown, so every value is given.
    document = {"mode": "", "epoch": 0, "at": 0, "pair": defaultdict(int)}
    text = "\n".join(status.metrics(document, may_write=False))
    found = re.findall(r"^# HELP (\w+) (.*)\n# TYPE \w+ (\w+)$", text, re.MULTILINE)
    found.append((held.METRIC, held.HELP, "gauge"))
    return {name: (kind, meaning) for name, meaning, kind in found}


def _section(job: str, families: dict[tuple[str, str], tuple[str, str]]) -> Iterator[str]:
    rows = [(name, *what) for (of, name), what in sorted(families.items()) if of == job]
    if not rows:
        return
    yield from ("", f"## {job}", "", f"From {SOURCES[job]}.", "")
    yield from _table(rows)


def _table(rows: list[tuple[str, str, str]]) -> Iterator[str]:
    yield from ("| metric | type | meaning |", "|---|---|---|")
    for name, kind, text in rows:
        yield f"| `{name}` | {kind} | {_cell(text)} |"


def _cell(text: str) -> str:
    """Escape an exporter's help text for a Markdown table cell."""
    words = " ".join(text.split())
    for sign in "\\`*_[]<>|":
        words = words.replace(sign, f"\\{sign}")
    return words
