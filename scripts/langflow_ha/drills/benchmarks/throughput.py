"""Compare requests per second through the VIP with requests sent directly to one LangFlow."""

from __future__ import annotations

import json
from dataclasses import dataclass

from rich.table import Table

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote, SshRemote
from langflow_ha.drills.measure import quantile
from langflow_ha.drills.session import logged_in
from langflow_ha.node import archive

PORT = 7860
WAYS = {"vip": "VIP + TLS + HAProxy", "direct": "directly to one LangFlow"}


class ThroughputError(Exception):
    """The measurement failed; the message contains the node's output."""


@dataclass(frozen=True, slots=True)
class Throughput:
    """The result for one route at one concurrency."""

    way: str
    concurrency: int
    per_second: float
    p50_ms: float
    p99_ms: float
    failed: int


async def compare(
    site: Site, count: int, concurrency: int, remote: Remote | None = None
) -> list[Throughput]:
    """Measure both routes alternately, with one client (latency) and with `concurrency` clients (rate)."""
    api = await logged_in(site)
    node = next(node for node in site.nodes if "langflow" in node.groups)
    results = []
    try:
        for clients in dict.fromkeys((1, concurrency)):
            options = {
                "urls": {"vip": site.url, "direct": f"http://{node.cluster_address}:{PORT}"},
                "flow": api.echo_id,
                "key": api.key,
                "count": count,
                "concurrency": clients,
            }
            program = archive.as_source("drill-throughput", json.dumps(options))
            output = [
                line async for line in (remote or SshRemote()).stream(node, "python3 -u -", program)
            ]
            results += parse(output, clients)
    finally:
        await api.close()
    return results


def parse(output: list[str], clients: int) -> list[Throughput]:
    """Parse the results from the node's last output line; raises ThroughputError if there are none."""
    try:
        totals = json.loads(output[-1])
    except (IndexError, ValueError):
        raise ThroughputError(f"no measurements from the node: {''.join(output)[-300:]}") from None
    return [
        Throughput(
            route,
            clients,
            len(total["latencies"]) / total["seconds"] if total["seconds"] else 0.0,
            1000 * quantile(total["latencies"], 0.5),
            1000 * quantile(total["latencies"], 0.99),
            total["failed"],
        )
        for route, total in totals.items()
    ]


def table(results: list[Throughput]) -> Table:
    """Return the table for the terminal."""
    shown = Table(title="Echo flow runs", title_justify="left", pad_edge=False)
    shown.add_column("way")
    for name in ("clients", "runs/s", "p50 ms", "p99 ms", "failed"):
        shown.add_column(name, justify="right")
    for r in results:
        values = (
            r.concurrency,
            f"{r.per_second:.1f}",
            f"{r.p50_ms:.0f}",
            f"{r.p99_ms:.0f}",
            r.failed,
        )
        shown.add_row(WAYS.get(r.way, r.way), *map(str, values))
    return shown
