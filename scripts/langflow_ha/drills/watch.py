"""Run a watcher on each node and collect its samples, reconnecting when a node comes back."""

from __future__ import annotations

import asyncio
import json
import shlex
import time

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.drills import tasks
from langflow_ha.drills.model import Sample
from langflow_ha.node import archive

OFFSET_S = 0.25
"""Larger clock offsets are corrected. Below this, network delay is the larger error."""


class Watchers:
    """Collects the samples of all nodes while a drill runs."""

    def __init__(self, site: Site, remote: Remote) -> None:
        self.samples: list[Sample] = []
        self._site = site
        self._remote = remote
        self._tasks: list[asyncio.Task[None]] = []
        self._seen: dict[str, float] = {}
        self._source = archive.as_source("drill-watch")

    async def start(self, timeout: float = 15.0) -> list[str]:
        """Start the watchers and return the nodes that sent no sample within `timeout` seconds."""
        self._tasks = [asyncio.create_task(self._watch(node)) for node in self._site.nodes]
        limit = time.monotonic() + timeout
        names = {node.name for node in self._site.nodes}
        while names - self._seen.keys() and time.monotonic() < limit:
            await asyncio.sleep(0.1)
        return sorted(names - self._seen.keys())

    async def stop(self) -> None:
        """Stop the watchers."""
        await tasks.end(self._tasks)

    async def _watch(self, node: Node) -> None:
        options = json.dumps(
            {
                "vips": self._site.vips,
                "active_file": "/run/langflow-ha/active" if node.detection_s else "",
                "address": node.cluster_address,
                "postgresql": "postgresql" in node.groups,
                "valkey": "valkey" in node.groups,
            }
        )
        command = f"python3 -u - {shlex.quote(options)}"
        while True:
            try:
                offset = 0.0
                async for line in self._remote.stream(node, command, self._source):
                    sample = parse(node.name, line, offset)
                    if sample is None:
                        continue
                    if sample.kind == "hello":
                        offset = correction(sample.at, time.time())
                    else:
                        self._seen[node.name] = sample.at
                        self.samples.append(sample)
            except (OSError, RemoteError):
                pass
            await asyncio.sleep(1)


def correction(node_clock: float, controller_clock: float) -> float:
    """Return the offset to add to the node's timestamps; 0 if the clocks agree within `OFFSET_S`."""
    offset = controller_clock - node_clock
    return offset if abs(offset) > OFFSET_S else 0.0


def parse(node: str, line: str, offset: float = 0.0) -> Sample | None:
    """Parse one sample; return None for other output, such as a login banner."""
    try:
        values = json.loads(line)
        value = values["value"]
        return Sample(
            node,
            float(values["at"]) + offset,
            str(values["kind"]),
            None if value is None else bool(value),
            tuple(str(name) for name in values.get("by", ())),
        )
    except (ValueError, KeyError, TypeError):
        return None
