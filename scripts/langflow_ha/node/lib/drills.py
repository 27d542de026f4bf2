"""Results of the last drill runs, stored on every node as metrics for the node exporter and the node report."""

from __future__ import annotations

import math
import re
from pathlib import Path
from typing import Any

from langflow_ha.node.lib.files import read_state

COLLECTED = "/var/lib/prometheus/node-exporter"
"""The node exporter's textfile collector directory (role node_exporter)."""
PREFIX = "langflow_ha_drill_"

_SAMPLE = re.compile(
    rf'^{PREFIX}(\w+?)(?:_seconds|_requests)?{{.*drill="([^"]+)",kind="([^"]*)"}} ([\w.+-]+)\n',
    re.M,
)


def last_runs(directory: Path) -> list[dict[str, Any]]:
    """Return the metrics of each drill, keyed by metric name without the unit suffix.

    Non-finite values, such as the length of an outage that never ended, are omitted because JSON cannot represent them. A renamed site has
    files under both names, so a drill may appear twice.
    """
    found: dict[tuple[Path, str], dict[str, Any]] = {}
    for file in sorted(directory.glob(f"{PREFIX}*.prom")):
        for name, drill, kind, value in _SAMPLE.findall(read_state(file)):
            row = found.setdefault((file, drill), {"drill": drill, "kind": kind})
            if math.isfinite(number := float(value)):
                row[name] = number
    return list(found.values())
