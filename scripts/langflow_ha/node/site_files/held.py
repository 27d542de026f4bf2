"""Record how many files the daily pass has refused to move aside, by tenant."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path

from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.prometheus import metric, page
from langflow_ha.node.site_files.config import Config

TEXTFILE = Path("/var/lib/prometheus/node-exporter/langflow_ha_site_files.prom")
METRIC = "langflow_ha_site_files_held"
HELP = "Files that the writing site lacks, and that stay until an operator confirms their deletion."


def read(config: Config) -> dict[str, int]:
    """Return the counts of this node's last daily pass."""
    try:
        saved = json.loads(Path(config.state_directory, "held.json").read_bytes())
    except (OSError, ValueError):
        saved = {}
    return {tenant: saved.get(tenant, 0) for tenant in config.instances()}


def write(config: Config, counts: Mapping[str, int]) -> None:
    """Save the counts, and publish them if the node has a node exporter."""
    write_atomically(Path(config.state_directory, "held.json"), json.dumps(counts))
    if TEXTFILE.parent.is_dir():
        samples = [("", {"tenant": name}, count) for name, count in counts.items()]
        write_atomically(TEXTFILE, page(metric(METRIC, "gauge", HELP, samples)).decode())
