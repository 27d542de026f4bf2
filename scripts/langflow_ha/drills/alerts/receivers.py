"""Run a test webhook receiver next to each Alertmanager for the duration of the drill."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Sequence
from typing import Any

import yaml

from langflow_ha.controller.site.inventory import Node
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.drills import tasks
from langflow_ha.drills.alerts import alertmanager
from langflow_ha.drills.alerts.faults import REJECT_FLAG
from langflow_ha.drills.alerts.model import Notification
from langflow_ha.drills.faults import Fault
from langflow_ha.node import archive

PORT = 7969
FILE = "/etc/prometheus/alertmanager.yml"
BEFORE = f"{FILE}.before-drill"


class Receivers:
    """Collects the notifications from all Alertmanagers."""

    def __init__(self, nodes: Sequence[Node], remote: Remote) -> None:
        self.heard: list[Notification] = []
        self._nodes = nodes
        self._remote = remote
        self._tasks: list[asyncio.Task[None]] = []
        self._listening: set[str] = set()

    async def start(self, timeout: float = 15.0) -> list[str]:
        """Start the receivers and return the nodes where none is listening after `timeout` seconds."""
        self._tasks = [asyncio.create_task(self._listen(node)) for node in self._nodes]
        limit = time.monotonic() + timeout
        names = {node.name for node in self._nodes}
        while names - self._listening and time.monotonic() < limit:
            await asyncio.sleep(0.1)
        return sorted(names - self._listening)

    async def stop(self) -> None:
        """Stop the receivers."""
        await tasks.end(self._tasks)

    async def _listen(self, node: Node) -> None:
        source = archive.as_source("drill-receiver")
        while True:
            try:
                command = f"python3 -u - {PORT} {REJECT_FLAG}"
                async for line in self._remote.stream(node, command, source):
                    self._listening.add(node.name)
                    self.heard += parse(line, time.time())
            except (OSError, RemoteError):
                pass
            await asyncio.sleep(1)


def parse(line: str, at: float) -> list[Notification]:
    """Parse the alerts in one line; return [] for other output, such as a login banner."""
    try:
        return [Notification(at, bool(a["firing"]), dict(a["labels"])) for a in json.loads(line)]
    except (ValueError, KeyError, TypeError):
        return []


async def configuration(remote: Remote, node: Node) -> dict[str, Any]:
    """Return the site's own Alertmanager configuration; raises RemoteError."""
    # Prefer the backup: if the node lost power during a drill, the main file still has that drill's configuration.
    done = await remote.run(node, f"cat {BEFORE} 2>/dev/null || cat {FILE}")
    if done.code:
        raise RemoteError(f"{node.name}: {done.stderr.strip()[-200:]}")
    found: dict[str, Any] = yaml.safe_load(done.stdout)
    return found


def notify_drill_fault(config: dict[str, Any], run: str) -> Fault:
    """Return a `Fault` that makes an Alertmanager with this configuration also notify the drill."""
    url = f"http://127.0.0.1:{PORT}"
    text = yaml.safe_dump(
        alertmanager.with_drill_receivers(config, run, f"{url}/", f"{url}/refusing"),
        sort_keys=False,
    )
    return Fault(
        "alerts_heard",
        f"""\
umask 077
cat > {FILE}.drill <<'CONFIGURATION'
{text}CONFIGURATION
amtool check-config {FILE}.drill >&2
test -e {BEFORE} || cp -p {FILE} {BEFORE}
# Overwrite the file in place to keep its owner and mode.
cat {FILE}.drill > {FILE}
rm {FILE}.drill
systemctl reload prometheus-alertmanager.service""",
        f"""\
rm -f {FILE}.drill
test ! -e {BEFORE} || mv -f {BEFORE} {FILE}
systemctl reload-or-restart prometheus-alertmanager.service""",
    )
