"""Collect the canary's health, and the balancers' traffic statistics for the canary and the other nodes."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterable
from dataclasses import dataclass

from langflow_ha.controller.canary.decide import Traffic, Verdict, decide, health_problems, together
from langflow_ha.controller.filters.members import member_name
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.controller.status.gather import gather
from langflow_ha.node.cluster_status.model import ClusterView, NodeStatus

TRAFFIC = "/usr/local/bin/langflow-ha-node canary-traffic"
AGE = "systemctl show langflow.service --property=ActiveEnterTimestampMonotonic --value; cut -d' ' -f1 /proc/uptime"
TIMEOUT_S = 120.0
"""Allows for reading a journal with several hundred thousand requests."""


class NoCanaryError(Exception):
    """There is not exactly one usable node to compare; the message gives the reason."""


@dataclass(frozen=True, slots=True)
class Comparison:
    """A comparison of the canary with the other nodes over the last `seconds`."""

    node: str
    versions: dict[str, str]
    seconds: float
    canary: Traffic
    rest: Traffic
    verdict: Verdict


def the_canary(view: ClusterView, wanted: str) -> NodeStatus:
    """Return the node to compare: the named one, or else the only canary."""
    names = view.canaries
    if not wanted and len(names) != 1:
        raise NoCanaryError(
            f"{len(names)} nodes are canaries ({', '.join(names) or 'none'}): name one with --node, "
            "or make one with playbooks/canary.yml"
        )
    found = next((node for node in view.nodes if node.name == (wanted or names[0])), None)
    if found is None or "langflow" not in found.groups:
        raise NoCanaryError(f"--node {wanted}: this is not a LangFlow node")
    if found.error:
        raise NoCanaryError(f"{found.name} does not answer: {found.error}")
    return found


async def compare(
    site: Site, remote: Remote, *, wanted: str, seconds: float, requests: int
) -> Comparison:
    """Compare the traffic of the last `seconds`, limited to the uptime of the canary's LangFlow."""
    view = await gather(site, remote)
    node = the_canary(view, wanted and member_name(wanted))
    rest = [n for n in view.nodes if "langflow" in n.groups and n is not node and n.reachable]
    since = min(seconds, await _age(remote, site.node(node.name)))
    seen = await _traffic(site, remote, since)
    canary = seen.get(node.name, Traffic())
    others = together(seen.get(n.name, Traffic()) for n in rest)
    return Comparison(
        node.name,
        {n.name: n.versions.get("langflow", "?") for n in (node, *rest)},
        since,
        canary,
        others,
        decide(canary, others, health_problems(node, rest), requests),
    )


async def _age(remote: Remote, node: Node) -> float:
    """Return the uptime of the node's LangFlow in seconds, or 0 if it has not started."""
    fields = (await remote.run(node, AGE)).stdout.split()
    if len(fields) != 2:
        raise RemoteError(f"{node.name}: the start time of its LangFlow is unknown")
    started, now = float(fields[0]) / 1e6, float(fields[1])
    return max(0.0, now - started) if started else 0.0


async def _traffic(site: Site, remote: Remote, seconds: float) -> dict[str, Traffic]:
    """Return each node's traffic summed over all balancers, so that VIP moves do not matter."""
    script = f"{TRAFFIC} {seconds:.0f}"
    balancers = [node for node in site.nodes if "balancer" in node.groups]
    results = await asyncio.gather(*(remote.run(b, script, timeout=TIMEOUT_S) for b in balancers))
    for node, done in zip(balancers, results, strict=True):
        if done.code:
            raise RemoteError(f"{node.name}: {done.stderr.strip()}")
    return _sum_by_server(json.loads(done.stdout) for done in results)


def _sum_by_server(reports: Iterable[dict[str, dict[str, object]]]) -> dict[str, Traffic]:
    parts: dict[str, list[Traffic]] = {}
    for report in reports:
        for server, stats in report.items():
            parts.setdefault(server, []).append(_parsed(stats))
    return {server: together(of_server) for server, of_server in parts.items()}


def _parsed(stats: dict[str, object]) -> Traffic:
    requests, errors, times = stats["requests"], stats["errors"], stats["times"]
    if not isinstance(requests, int) or not isinstance(errors, int) or not isinstance(times, dict):
        raise ValueError(f"unexpected output from a balancer: {stats}")
    return Traffic(requests, errors, {int(step): int(number) for step, number in times.items()})
