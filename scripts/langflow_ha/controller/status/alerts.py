"""The firing alerts, as the balancers get them from Alertmanager."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Iterator, Mapping
from typing import Any

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.node_program import reason_of
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.controller.status.gather import TIMEOUT_S

COMMAND = "/usr/local/bin/langflow-ha-node alerts"


def _unknown(reason: str) -> dict[str, Any]:
    return {"configured": True, "error": reason, "firing": [], "fed": False}


async def _ask(remote: Remote, node: Node) -> dict[str, Any]:
    try:
        done = await remote.run(node, COMMAND, timeout=TIMEOUT_S)
        return (
            _unknown(f"{node.name}: {reason_of(done)}")
            if done.code
            else dict(json.loads(done.stdout))
        )
    except (RemoteError, OSError, ValueError) as error:
        return _unknown(f"{node.name}: {error}")


async def gather(site: Site, remote: Remote) -> dict[str, Any]:
    """Return an `Alerting` as data. Two balancers are asked, because one may be cut off."""
    balancers = [node for node in site.nodes if "balancer" in node.groups][:2]
    answers = await asyncio.gather(*(_ask(remote, node) for node in balancers))
    return min(
        answers, key=lambda answer: bool(answer["error"]), default=_unknown("no balancer is up")
    )


def lines(alerting: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each line with its style."""
    if alerting["error"]:
        yield f"alerts: unknown, because no Alertmanager answers ({alerting['error']})", "yellow"
    elif alerting["configured"] and not alerting["fed"]:
        yield "alerts: incomplete, because no Prometheus reports to Alertmanager", "yellow"
    elif alerting["configured"] and not alerting["firing"]:
        yield "alerts: none is firing", ""
    for alert in alerting["firing"]:
        since = alert["since"][:16].replace("T", " ")
        style = "yellow" if alert["severity"] in ("warning", "info") else "red"
        yield (
            f"alert ({alert['severity']}, since {since} UTC): {alert['name']}: {alert['summary']}",
            style,
        )
