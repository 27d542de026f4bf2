"""An HTTP server on the controller that flows call when they start and when they end.

It delays its answer to the start, which gives a run its duration without custom code in LangFlow.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import re
import secrets
import socket
import time
from collections import defaultdict
from collections.abc import AsyncIterator, Mapping

from langflow_ha.drills import tasks
from langflow_ha.drills.model import Run

MAX_BODY = 1 << 16
READ_S = 120.0
"""A frozen node may pause between a request's header and its body."""


def address_towards(host: str) -> str:
    """Return this machine's address on the route to `host`. Sends nothing."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
        probe.connect((host, 443))
        return str(probe.getsockname()[0])


class CallbackServer:
    """Records starts and ends in `runs`, by token. `names` maps the nodes' addresses to their names."""

    def __init__(self, seconds: float, names: Mapping[str, str]) -> None:
        self.seconds = seconds
        self.names = names
        self.url = ""
        self.runs: dict[str, Run] = {}
        self._secret = secrets.token_hex(16)
        self._released: defaultdict[str, asyncio.Event] = defaultdict(asyncio.Event)

    @contextlib.asynccontextmanager
    async def listening(self, address: str, port: int = 0) -> AsyncIterator[None]:
        """Serve on one address; raises OSError."""
        serving: set[asyncio.Task[None]] = set()

        def accept(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            task = asyncio.create_task(self._serve(reader, writer))
            serving.add(task)
            task.add_done_callback(serving.discard)

        server = await asyncio.start_server(accept, address, port, backlog=1024)
        self.url = f"http://{address}:{server.sockets[0].getsockname()[1]}/{self._secret}"
        try:
            yield
        finally:
            server.close()
            await tasks.end(list(serving))

    def release(self, token: str) -> None:
        """Let a run end now, or as soon as it starts."""
        self._released[token].set()

    def scheduled(self, event: str) -> Run:
        """Return the run of a schedule's event, which LangFlow accepts without a request."""
        return self.runs.setdefault(event, Run("schedule", event, time.time(), self.seconds, 202))

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError, EOFError):
            try:
                step, run = await asyncio.wait_for(self._read(reader), READ_S)
            except (ValueError, LookupError, TypeError, asyncio.LimitOverrunError):
                writer.write(_response("400 Bad Request", ""))
                return
            if step == "end":
                run.ends.append(time.time())
            else:
                peer = writer.get_extra_info("peername")[0]
                run.starts.append(time.time())
                run.ran_on.append(self.names.get(peer, peer))
                with contextlib.suppress(TimeoutError):
                    await asyncio.wait_for(self._released[run.token].wait(), run.seconds)
            writer.write(_response("200 OK", run.token))

    async def _read(self, reader: asyncio.StreamReader) -> tuple[str, Run]:
        head = (await reader.readuntil(b"\r\n\r\n")).decode("latin-1")
        path = re.match(rf"POST /{self._secret}/(start|end)(?:/(\w+))? ", head)
        length = re.search(r"(?im)^content-length: *(\d+)", head)
        if not path or not length or int(length[1]) > MAX_BODY:
            raise ValueError("not a request of the drill's flows")
        body = json.loads(await reader.readexactly(int(length[1])))
        if path[1] == "end":
            # The flow passes on the answer to its start, so a run that did not get it has no end.
            return "end", self.runs[body["result"]["token"]]
        if "event_id" in body:
            return "start", self.scheduled(body["event_id"])
        return "start", self.runs[path[2] or body["token"]]


def _response(status: str, token: str) -> bytes:
    body = json.dumps({"token": token})
    return (
        f"HTTP/1.1 {status}\r\ncontent-type: application/json\r\n"
        f"content-length: {len(body)}\r\nconnection: close\r\n\r\n{body}"
    ).encode()
