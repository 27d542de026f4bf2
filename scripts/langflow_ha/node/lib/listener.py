"""Single-threaded, non-blocking HTTP server for responses that are available at once.

It avoids asyncio streams, which use a third more CPU time at the eight peer requests a second that a health agent receives.
"""

from __future__ import annotations

import selectors
import socket
import time
import traceback
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from langflow_ha.node.lib import threads
from langflow_ha.node.lib.http import (
    END_OF_HEAD,
    LONGEST_REQUEST,
    MOST_CONNECTIONS,
    parse_request,
)

REQUEST_TIMEOUT = 1.0
"""Timeout in seconds for one request and its response."""


def bound(address: str, port: int) -> socket.socket:
    """Return a listening socket (port 0 = any). Raises `OSError` if the port is in use."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    return socket.create_server((address, port), family=family, backlog=MOST_CONNECTIONS)


@dataclass(frozen=True, slots=True)
class _Conversation:
    link: socket.socket
    waits: Iterator[int]
    """Advances the exchange until it would block, then yields the socket event to wait for."""
    until: float


class Listener:
    """Serves requests with `respond`, which maps a method and path to the bytes of a complete response."""

    def __init__(self, respond: Callable[[bytes, bytes], bytes]) -> None:
        self._respond = respond
        self._selector = selectors.DefaultSelector()
        self._waiting: set[_Conversation] = set()
        self._stopped = False

    def listen(self, address: str, port: int) -> int:
        """Bind a port as `bound` does, and return its number. Call this before `run`."""
        server_socket = bound(address, port)
        server_socket.setblocking(False)
        # Wake the thread only once, when the request has arrived too.
        server_socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_DEFER_ACCEPT, 1)
        self._selector.register(server_socket, selectors.EVENT_READ, server_socket)
        return int(server_socket.getsockname()[1])

    def run(self) -> None:
        """Start the server thread."""
        threads.start("server", self._serve)

    def stop(self) -> None:
        """Stop the thread when it next wakes. Only tests need this, because the thread ends with the process."""
        self._stopped = True

    def _serve(self) -> None:
        while not self._stopped:
            now = time.monotonic()
            for late in [one for one in self._waiting if one.until <= now]:
                self._take(late).link.close()
            next_late = min((one.until - now for one in self._waiting), default=None)
            for key, _ in self._selector.select(next_late):
                if isinstance(key.data, _Conversation):
                    self._advance(self._take(key.data))
                else:
                    self._accept(key.data)

    def _accept(self, server_socket: socket.socket) -> None:
        try:
            link, _ = server_socket.accept()
        except OSError:  # the client disconnected, or no file descriptors are left
            time.sleep(0.01)
            return
        link.setblocking(False)
        self._advance(
            _Conversation(link, self._handle_connection(link), time.monotonic() + REQUEST_TIMEOUT)
        )

    def _take(self, conversation: _Conversation) -> _Conversation:
        self._waiting.remove(conversation)
        self._selector.unregister(conversation.link)
        return conversation

    def _advance(self, conversation: _Conversation) -> None:
        """Advance a connection. Only waiting connections are capped, so slow clients cannot lock out complete requests."""
        try:
            event = next(conversation.waits, None)
        except (OSError, ValueError):
            event = None
        except Exception:  # a bug in one endpoint must not stop the server
            traceback.print_exc()
            event = None
        if event and len(self._waiting) < MOST_CONNECTIONS:
            self._waiting.add(conversation)
            self._selector.register(conversation.link, event, conversation)
        else:
            conversation.link.close()

    def _handle_connection(self, link: socket.socket) -> Iterator[int]:
        head = b""
        while END_OF_HEAD not in head:
            try:
                piece = link.recv(LONGEST_REQUEST)
            except BlockingIOError:
                yield selectors.EVENT_READ
                continue
            head += piece
            if not piece or len(head) > LONGEST_REQUEST:
                return
        rest = memoryview(self._respond(*parse_request(head)))
        while rest:
            try:
                # MSG_MORE holds back the end of the response, so that it shares a packet with the close.
                rest = rest[link.send(rest, socket.MSG_MORE) :]
            except BlockingIOError:
                yield selectors.EVENT_WRITE
