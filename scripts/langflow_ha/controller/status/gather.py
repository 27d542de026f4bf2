"""Query all nodes of a site in parallel and build the cluster view."""

from __future__ import annotations

import asyncio
import json
import time
from typing import Any

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.node.cluster_status.model import ClusterView
from langflow_ha.node.cluster_status.report import cluster_view

REPORT = "langflow-ha report --json"
TIMEOUT_S = 15.0


async def ask(remote: Remote, node: Node) -> dict[str, Any] | str:
    """Return a node's report, or an error message."""
    try:
        done = await remote.run(node, REPORT, timeout=TIMEOUT_S)
    except (RemoteError, OSError) as error:
        return str(error)
    if done.code:
        lines = (done.stderr or done.stdout).strip().splitlines()
        return lines[-1] if lines else f"exit code {done.code}"
    try:
        report = json.loads(done.stdout)
    except ValueError:
        return "the report is not valid JSON"
    return report if isinstance(report, dict) else "the report is not a JSON object"


async def gather(site: Site, remote: Remote) -> ClusterView:
    """Return the view of the whole cluster; takes as long as the slowest node, at most `TIMEOUT_S`."""
    told = await asyncio.gather(*(ask(remote, node) for node in site.nodes))
    groups = {node.name: node.groups for node in site.nodes}
    answers = dict(zip(groups, told, strict=True))
    return cluster_view(site.name, site.vips, groups, answers, time.time())
