"""The numbers of lost runs in the nodes' reports, by tenant; "" is the default instance."""

from __future__ import annotations

import json
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from langflow_ha.node.lib.http_client import request

_CONFIGS = Path("/etc/langflow-ha")
_TIMEOUT = 0.5


def gather(configs: Path = _CONFIGS) -> dict[str, int]:
    """Ask each langflow-ha-runs on this node. A daemon without a current count is left out."""
    return {tenant: n for tenant, n in published("lost", configs).items() if isinstance(n, int)}


def published(key: str, configs: Path = _CONFIGS) -> dict[str, object]:
    """Return one value from the status of each langflow-ha-runs on this node, by tenant."""
    found = {}
    for file in configs.glob("runs*.json"):
        with suppress(OSError, ValueError, KeyError, TypeError):
            config = json.loads(file.read_bytes())
            _, body = request("GET", f"http://127.0.0.1:{config['http_port']}/status", _TIMEOUT)
            found[config["tenant"]] = json.loads(body)[key]
    return found


def merge(reports: Iterable[object]) -> dict[str, int]:
    """Return each instance's count. All nodes read the same table, so this is a maximum and not a sum."""
    found: dict[str, int] = {}
    for report in reports:
        counts = report.get("lost_runs") if isinstance(report, dict) else None
        for tenant, count in counts.items() if isinstance(counts, dict) else ():
            if isinstance(count, int):
                found[tenant] = max(count, found.get(tenant, 0))
    return found
