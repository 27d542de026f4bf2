"""Client load for a cluster without LangFlow: commit rows on whichever node is the PostgreSQL primary.

A writer on every database node commits over the local socket while its server is the primary. This measures the database failover only,
without the network path from a client.
"""

from __future__ import annotations

import asyncio
import json
import shlex
import time
from collections.abc import Iterable, Sequence

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.drills import tasks
from langflow_ha.drills.clients.backlog import Backlog
from langflow_ha.drills.model import Acknowledged, BackgroundRun, Hook, Request
from langflow_ha.node import archive

INTERVAL_S = 0.5
TABLE = "langflow_ha_drill"
CREATE = f"create table if not exists {TABLE} (id uuid primary key)"
INSERT = f"insert into {TABLE} (id) values (%s)"  # noqa: S608 - the name is a constant
ALL_ROWS = f"select id from {TABLE} where not pg_is_in_recovery()"  # noqa: S608


class DatabaseLoad:
    """`Clients` that use only the database. Writers report only successes, so no request counts as failed."""

    def __init__(self, site: Site, remote: Remote) -> None:
        self.requests: list[Request] = []
        self.acknowledged: list[Acknowledged] = []
        self.runs: list[BackgroundRun] = []
        self.hooks: list[Hook] = []
        self._remote = remote
        self._nodes = [node for node in site.nodes if "postgresql" in node.groups]
        self._tasks: list[asyncio.Task[None]] = []
        self._source = archive.as_source("drill-writer")

    def start(self, classes: Iterable[str], patience: float = 1.0) -> None:
        """See `Clients.start`."""
        for cls in classes:
            self._tasks += [asyncio.create_task(self._write(cls, node)) for node in self._nodes]

    async def send_early(self, cls: str) -> bool:
        """See `Clients.send_early`. This load is never reduced."""
        return False

    async def stop(self) -> float:
        """See `Clients.stop`."""
        ended = time.time()
        await tasks.end(self._tasks)
        return ended

    async def _write(self, cls: str, node: Node) -> None:
        options = json.dumps({"create": CREATE, "insert": INSERT, "interval_s": INTERVAL_S})
        command = f"python3 -u - {shlex.quote(options)}"
        while True:
            try:
                async for line in self._remote.stream(node, command, self._source):
                    if commit := parse(line):
                        row, start, end = commit
                        self.requests.append(Request(cls, start, end, True, server=node.name))
                        self.acknowledged.append(Acknowledged("row", row, end, row))
            except (OSError, RemoteError):
                pass
            await asyncio.sleep(1)

    async def missing(self) -> list[Acknowledged]:
        """Return the acknowledged rows that the primary lacks. Raises RemoteError if there is no primary."""
        rows = await self._primary(ALL_ROWS)
        return [write for write in self.acknowledged if write.id not in rows]

    async def clean(self, writes: list[Acknowledged]) -> None:
        """See `Clients.clean`."""
        if writes:
            await self._primary(f"drop table {TABLE}")

    def backlog(self, site: Site, remote: Remote) -> Backlog:
        """See `Clients.backlog`: there are no runs."""
        return Backlog()

    async def settle(self, runs: Sequence[BackgroundRun], seconds: float) -> None:
        """See `Clients.settle`: there are no runs to wait for."""

    async def _primary(self, statement: str) -> frozenset[str]:
        """Try a statement on each node until it succeeds; on a standby it returns no rows or fails."""
        quoted = shlex.quote(statement)
        command = f"cd / && runuser -u postgres -- psql -XAtqc {quoted} postgres"
        last_error = "no database node"
        for node in self._nodes:
            try:
                done = await self._remote.run(node, command)
            except RemoteError as error:
                last_error = str(error)
                continue
            if done.code == 0 and (done.stdout or not statement.startswith("select")):
                return frozenset(done.stdout.split())
            last_error = f"{node.name}: {done.stderr.strip() or 'a standby'}"
        raise RemoteError(f"no primary answers: {last_error}")


def parse(line: str) -> tuple[str, float, float] | None:
    """Return the id, start and end of the commit in a line; None for other output, such as a login banner."""
    try:
        values = json.loads(line)
        return str(values["id"]), float(values["start"]), float(values["end"])
    except (ValueError, KeyError, TypeError):
        return None
