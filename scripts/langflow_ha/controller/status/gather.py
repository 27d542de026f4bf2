"""Query all nodes of a site in parallel and build the cluster view."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Mapping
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


def _renamed(value: Any, names: Mapping[str, str]) -> Any:
    """Replace member names in a report. A derived name ends in a hash, so no other text contains it."""
    if isinstance(value, dict):
        return {_renamed(key, names): _renamed(item, names) for key, item in value.items()}
    if isinstance(value, list):
        return [_renamed(item, names) for item in value]
    if isinstance(value, str):
        for member, host in names.items():
            value = value.replace(member, host)
    return value


async def gather(site: Site, remote: Remote, *, inventory_names: bool = False) -> ClusterView:
    """Return the view of the whole cluster; takes as long as the slowest node, at most `TIMEOUT_S`.

    Nodes have their member names, or with `inventory_names` the names that playbooks take.
    """
    responses = await asyncio.gather(*(ask(remote, node) for node in site.nodes))
    names = {n.name: n.inventory_name for n in site.nodes if inventory_names and n.inventory_name}
    groups = {names.get(node.name, node.name): node.groups for node in site.nodes}
    answers = dict(zip(groups, _renamed(list(responses), names), strict=True))
    return cluster_view(site.name, site.vips, groups, answers, time.time())
