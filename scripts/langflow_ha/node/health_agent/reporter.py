"""Server that answers every connection to a socket with a node report, and reads no input.

The process is long-lived, because starting Python and systemd's sandbox costs more than the report itself. Each report runs in a child
process, so that one blocked on a mount can be killed and leaves no thread behind.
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
    """A server on an already listening socket. A report that takes longer than `longest_s` gives an empty response."""

    # The status page sends one request at a time.
    max_children = 4

    def __init__(
        self, listening: socket.socket, collect: Callable[[], object], longest_s: int = LONGEST_S
    ) -> None:
        super().__init__("", BaseRequestHandler, bind_and_activate=False)
        self.socket.close()
        self.socket, self._collect, self._longest_s = listening, collect, longest_s

    def finish_request(self, request: Any, client_address: Any) -> None:
        """Send the report. This runs in the child process."""
        signal.alarm(self._longest_s)
        # The status page may already have timed out.
        with suppress(ConnectionError):
            request.sendall(json.dumps(self._collect()).encode())
