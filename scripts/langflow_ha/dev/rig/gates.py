"""The server that the rig's flows call: gates, which make a flow slow and count its executions."""

from __future__ import annotations

import json
import threading
import uuid
from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from langflow_ha.dev.rig.processes import wait_for

HOLD_SECONDS = 600
# In a container, LangFlow replaces 127.0.0.1 in a model's URL with the address of the host.
ADDRESS = "127.0.0.2"


class Gate:
    """A URL that records each request with a body, and answers it once the gate is open."""

    def __init__(self, url: str) -> None:
        self.url = url
        self.requests: list[Any] = []
        self.headers: list[dict[str, str]] = []
        """Of every request, also one without a body. The names are in lower case."""
        self.answer: Callable[[str, Any], tuple[str, str]] = lambda *_: ("application/json", "{}")
        """Returns the content type and body for a request's path below the URL and its JSON."""
        self._open = threading.Event()

    def open(self) -> Gate:
        self._open.set()
        return self

    def close(self) -> None:
        self._open.clear()

    def reached(self, count: int = 1) -> None:
        wait_for(lambda: len(self.requests) >= count, f"{count} requests at the gate", 45)

    def pass_through(self, path: str, body: bytes) -> tuple[str, str]:
        # A model client lists the models before it asks.
        if (request := json.loads(body or "null")) is not None:
            self.requests.append(request)
            self._open.wait(HOLD_SECONDS)
        return self.answer(path, request)


class Gates(ThreadingHTTPServer):
    """Serves all gates of a rig."""

    request_queue_size = 1024

    def __init__(self, address: str = ADDRESS) -> None:
        super().__init__((address, 0), _Handler)
        self.url = f"http://{address}:{self.server_port}"
        self.gates: dict[str, Gate] = defaultdict(lambda: Gate("").open())
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def new(self) -> Gate:
        name = uuid.uuid4().hex
        gate = self.gates[name] = Gate(f"{self.url}/{name}")
        return gate

    def open_all(self) -> None:
        for gate in list(self.gates.values()):
            gate.open()


class _Handler(BaseHTTPRequestHandler):
    server: Gates

    def do_POST(self) -> None:
        name, _, path = self.path.removeprefix("/").partition("/")
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        self.server.gates[name].headers.append({n.lower(): v for n, v in self.headers.items()})
        kind, text = self.server.gates[name].pass_through(path, body)
        # The run may have been killed meanwhile.
        with suppress(OSError):
            self.send_response(200)
            self.send_header("content-type", kind)
            self.send_header("content-length", str(len(text.encode())))
            self.end_headers()
            self.wfile.write(text.encode())

    do_GET = do_POST  # noqa: N815 - the base class's name

    def log_message(self, *_: Any) -> None:
        """Log nothing."""
