"""A daemon's HTTP endpoints, rendered from its latest snapshot.

They run in a separate thread, so a flood of requests or a slow client can delay a response but cannot block the decision loop.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping, Sequence
from typing import Generic, TypeVar

from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.http import answer
from langflow_ha.node.lib.listener import Listener

JSON, TEXT = "application/json", "text/plain; version=0.0.4"

S = TypeVar("S")


def as_json(value: object) -> bytes:
    """Encode a value as a JSON response body."""
    return json.dumps(value).encode()


class PageServer(Listener, Generic[S]):
    """Serves `pages` (path: content type, renderer). Returns 503 until a snapshot is published."""

    def __init__(
        self, pages: Mapping[bytes, tuple[str, Callable[[S, float], bytes]]], clock: Clock
    ) -> None:
        super().__init__(self._page)
        self._pages = pages
        self._clock = clock
        self.snapshot: S | None = None
        self.http_port = 0

    def publish(self, snapshot: S) -> None:
        """Replace the snapshot that is served."""
        self.snapshot = snapshot

    def serve(self, addresses: Sequence[str], http_port: int) -> None:
        """Listen for HTTP (port 0 = any) and run the thread. Raises `OSError` when the port is taken."""
        self.http_port = http_port
        for address in dict.fromkeys(addresses):
            self.http_port = self.listen(address, self.http_port)
        self.run()

    def _page(self, method: bytes, path: bytes) -> bytes:
        snapshot, page = self.snapshot, self._pages.get(path)
        if method != b"GET":
            return answer("405 Method Not Allowed", TEXT, b"GET only\n")
        if page is None:
            return answer("404 Not Found", TEXT, b", ".join(sorted(self._pages)) + b"\n")
        if snapshot is None:
            return answer("503 Service Unavailable", TEXT, b"no decision yet\n")
        kind, render = page
        return answer("200 OK", kind, render(snapshot, self._clock()))
