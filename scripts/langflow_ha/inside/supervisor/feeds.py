"""Carry the events of a webhook's run to the worker of this node that has the flow's live feed open."""

import asyncio
import json
import os
from collections.abc import Awaitable, Callable
from contextlib import closing, suppress
from pathlib import Path
from typing import Any

from langflow_ha.inside.config.settings import directory

SEND_SECONDS = 1.0


class Feeds:
    """A worker listens on one socket for each flow that it has a feed of. `deliver` passes an event to its own feeds."""

    def __init__(self, deliver: Callable[[str, str, Any], Awaitable[None]]) -> None:
        self._deliver = deliver
        self._servers: dict[str, asyncio.Server] = {}
        # An event is sent only when the one before it was delivered.
        self._in_order = asyncio.Lock()

    def _own(self, flow: str) -> Path:
        return directory() / f"feed-{flow}-{os.getpid()}.sock"

    def elsewhere(self, flow: str) -> list[Path]:
        return [path for path in directory().glob(f"feed-{flow}-*.sock") if path != self._own(flow)]

    async def open(self, flow: str) -> None:
        async def receive(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            with closing(writer), suppress(OSError, ValueError):
                await self._deliver(flow, *json.loads(await reader.read()))

        if not self._own(flow).exists():
            self._servers[flow] = await asyncio.start_unix_server(receive, self._own(flow))

    def close(self, flow: str) -> None:
        self._own(flow).unlink(missing_ok=True)
        if server := self._servers.pop(flow, None):
            server.close()

    async def send(self, flow: str, kind: str, data: Any) -> None:
        for path in self.elsewhere(flow):
            async with self._in_order:
                with suppress(OSError):
                    await asyncio.wait_for(
                        _send(path, json.dumps([kind, data], default=str)), SEND_SECONDS
                    )


async def _send(path: Path, text: str) -> None:
    reader, writer = await asyncio.open_unix_connection(path)
    with closing(writer):
        writer.write(text.encode())
        writer.write_eof()
        await reader.read()
