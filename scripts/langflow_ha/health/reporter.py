"""Answers every connection to a socket with a report, and reads nothing from it.

One process that stays, because most of what a report costs by itself is the start of Python and of systemd's sandbox. Each report is
a child's: one that hangs in a mount is ended, and leaves no thread behind.
"""

from __future__ import annotations

import json
import signal
import socket
from collections.abc import Callable
from contextlib import suppress
from socketserver import BaseRequestHandler, ForkingMixIn, UnixStreamServer
from typing import Any

LONGEST_S = 10


class Reporter(ForkingMixIn, UnixStreamServer):
    """A server on a socket that listens already. Whoever waits for longer than `longest_s` gets an empty answer."""

    # The page asks once at a time.
    max_children = 4

    def __init__(
        self, listening: socket.socket, collect: Callable[[], object], longest_s: int = LONGEST_S
    ) -> None:
        super().__init__("", BaseRequestHandler, bind_and_activate=False)
        self.socket.close()
        self.socket, self._collect, self._longest_s = listening, collect, longest_s

    def finish_request(self, request: Any, client_address: Any) -> None:
        """Answer; this is the child."""
        signal.alarm(self._longest_s)
        # The page may have given up meanwhile.
        with suppress(ConnectionError):
            request.sendall(json.dumps(self._collect()).encode())
