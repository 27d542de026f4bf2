"""The HTTP server: this node's report for the other nodes, and the page for HAProxy."""

from __future__ import annotations

import asyncio
import json
import threading
import traceback

from langflow_ha.node.lib.http import (
    END_OF_HEAD,
    LONGEST_REQUEST,
    MOST_CONNECTIONS,
    answer,
    parse_request,
)
from langflow_ha.node.lib.listener import bound
from langflow_ha.node.lib.pages import JSON, TEXT
from langflow_ha.node.status_page import render, runbooks
from langflow_ha.node.status_page.assets import POLICY
from langflow_ha.node.status_page.config import Config
from langflow_ha.node.status_page.gather import (
    LATE_REPORT,
    REPORT,
    Fresh,
    age_of,
    gather,
    own_report,
)
from langflow_ha.node.status_page.history import WINDOWS
from langflow_ha.node.status_page.model import Answer, Page
from langflow_ha.node.status_page.prometheus import Cache

HTML, PLAIN = "text/html; charset=utf-8", "text/plain; charset=utf-8"
_SLACK_S = 2.0
"""Extra time for reading the request, rendering and sending."""
_HEADERS = (
    ("Cache-Control", "no-store"),
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "no-referrer"),
)
_NOTHING = (PLAIN, b"not found\n")
_PAGE = "/ha/"


class Server:
    """An asyncio server that queries the nodes only on request, so that it costs nothing when idle."""

    def __init__(self, config: Config) -> None:
        self._loop = asyncio.new_event_loop()
        self._connections = 0
        self._config = config
        self._report: Fresh[Answer] = Fresh(lambda: own_report(config))
        self._page: Fresh[Page] = Fresh(lambda: gather(config, self._report))
        self._plots = [Cache(config, window) for window in WINDOWS if config.prometheus_urls]
        self._failed = (
            f"The page failed to render. For the cause, run journalctl -u langflow-ha-page on {config.node}. "
            "For the status, run langflow-ha status on the controller.\n"
        ).encode()
        self.port = 0

    def start(self) -> None:
        """Listen. Raises `OSError` when the port is taken."""
        server_socket = bound(self._config.listen_address, self._config.port)
        self.port = server_socket.getsockname()[1]
        serving = asyncio.start_server(
            self._handle_connection, sock=server_socket, limit=LONGEST_REQUEST
        )
        self._loop.run_until_complete(serving)
        threading.Thread(target=self._loop.run_forever, name="server", daemon=True).start()

    def stop(self) -> None:
        """Stop serving, which only tests need to do before the process exits."""
        self._loop.call_soon_threadsafe(self._loop.stop)

    def turns(self, timeout: float) -> bool:
        """Return whether the event loop still responds."""
        turned = threading.Event()
        self._loop.call_soon_threadsafe(turned.set)
        return turned.wait(timeout)

    async def _handle_connection(
        self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
    ) -> None:
        """Handle one connection, with a timeout and a limit on concurrent connections."""
        if self._connections >= MOST_CONNECTIONS:
            writer.transport.abort()
            return
        self._connections += 1
        try:
            async with asyncio.timeout(self._config.limits.answer + _SLACK_S):
                writer.write(
                    await self._respond(*parse_request(await reader.readuntil(END_OF_HEAD)))
                )
                await writer.drain()
                writer.close()
                await writer.wait_closed()
        except (OSError, ValueError, EOFError, asyncio.LimitOverrunError):
            writer.transport.abort()
        finally:
            self._connections -= 1

    async def _respond(self, method: bytes, path: bytes) -> bytes:
        if method not in (b"GET", b"HEAD"):
            allow = ("Allow", "GET, HEAD")
            return answer("405 Method Not Allowed", PLAIN, b"GET or HEAD\n", (*_HEADERS, allow))
        try:
            found = await self._found(path.decode("ascii", "replace"))
        except Exception:  # the client must get a response even after an unexpected error
            traceback.print_exc()
            return answer("500 Internal Server Error", PLAIN, self._failed, _HEADERS)
        status, (kind, body) = ("200 OK", found) if found else ("404 Not Found", _NOTHING)
        headers = (*_HEADERS, ("Content-Security-Policy", POLICY)) if kind == HTML else _HEADERS
        return answer(status, kind, body, headers, with_body=method == b"GET")

    async def _found(self, path: str) -> tuple[str, bytes] | None:
        """Return a path's content type and body, or None for an unknown path."""
        if path == "/alive":
            return PLAIN, b"yes\n"
        fresh = self._config.limits.fresh
        if path in (REPORT, LATE_REPORT):
            report = await self._report.get(age_of(self._config, path))
            return JSON, json.dumps(
                {"error": report} if isinstance(report, str) else report
            ).encode()
        if self._config.page and path == _PAGE:
            for cache in self._plots:
                cache.refresh()
            page = await self._page.get(fresh)
            return HTML, render.html(page, [cache.plots() for cache in self._plots])
        if self._config.page and path == f"{_PAGE}status.json":
            return JSON, render.data(await self._page.get(fresh))
        if self._config.page and path == "/metrics":
            return TEXT, render.metrics(await gather(self._config, self._report, LATE_REPORT))
        if self._config.page and path.startswith(_PAGE):
            body = runbooks.html(path.removeprefix(_PAGE), runbooks.load())
            return (HTML, body) if body else None
        return None
