"""HTTP for answers that are at hand: one thread that waits for no client.

Not asyncio's streams: peers ask a health agent eight times a second, and with these it took a third more processor time.
"""

from __future__ import annotations

import selectors
import socket
import time
import traceback
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from langflow_ha.node import threads
from langflow_ha.node.http import END_OF_HEAD, LONGEST_REQUEST, MOST_CONNECTIONS, asked

PATIENCE = 1.0
"""Seconds that a conversation may take."""


def bound(address: str, port: int) -> socket.socket:
    """Return a socket that listens (port 0 = any). Raises `OSError` when the port is taken."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    return socket.create_server((address, port), family=family, backlog=MOST_CONNECTIONS)


@dataclass(frozen=True, slots=True)
class _Conversation:
    link: socket.socket
    waits: Iterator[int]
    """Goes on as far as it can, and says for which event of the link it waits then."""
    until: float


class Listener:
    """Ports whose requests `respond` answers: from method and path to the bytes of a whole answer."""

    def __init__(self, respond: Callable[[bytes, bytes], bytes]) -> None:
        self._respond = respond
        self._selector = selectors.DefaultSelector()
        self._waiting: set[_Conversation] = set()
        self._stopped = False

    def listen(self, address: str, port: int) -> int:
        """Bind a port as `bound` does, before the thread runs; the port."""
        door = bound(address, port)
        door.setblocking(False)
        # Woken once, when the request is there too.
        door.setsockopt(socket.IPPROTO_TCP, socket.TCP_DEFER_ACCEPT, 1)
        self._selector.register(door, selectors.EVENT_READ, door)
        return int(door.getsockname()[1])

    def run(self) -> None:
        """Run the thread."""
        threads.start("server", self._serve)

    def stop(self) -> None:
        """End the thread when it wakes next; for tests, the process' end does the same."""
        self._stopped = True

    def _serve(self) -> None:
        while not self._stopped:
            now = time.monotonic()
            for late in [one for one in self._waiting if one.until <= now]:
                self._take(late).link.close()
            next_late = min((one.until - now for one in self._waiting), default=None)
            for key, _ in self._selector.select(next_late):
                if isinstance(key.data, _Conversation):
                    self._go_on(self._take(key.data))
                else:
                    self._accept(key.data)

    def _accept(self, door: socket.socket) -> None:
        try:
            link, _ = door.accept()
        except OSError:  # the client has hung up, or there are no descriptors left
            time.sleep(0.01)
            return
        link.setblocking(False)
        self._go_on(_Conversation(link, self._converse(link), time.monotonic() + PATIENCE))

    def _take(self, conversation: _Conversation) -> _Conversation:
        self._waiting.remove(conversation)
        self._selector.unregister(conversation.link)
        return conversation

    def _go_on(self, conversation: _Conversation) -> None:
        """Only those that have to wait are bounded in number: who dawdles takes no place from a whole request."""
        try:
            event = next(conversation.waits, None)
        except (OSError, ValueError):
            event = None
        except Exception:  # a page with a bug must not end the others
            traceback.print_exc()
            event = None
        if event and len(self._waiting) < MOST_CONNECTIONS:
            self._waiting.add(conversation)
            self._selector.register(conversation.link, event, conversation)
        else:
            conversation.link.close()

    def _converse(self, link: socket.socket) -> Iterator[int]:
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
        rest = memoryview(self._respond(*asked(head)))
        while rest:
            try:
                # The end of the answer waits for the close, and is one packet with it.
                rest = rest[link.send(rest, socket.MSG_MORE) :]
            except BlockingIOError:
                yield selectors.EVENT_WRITE
