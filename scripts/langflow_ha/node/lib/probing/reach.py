"""Probe all addresses and ports of a host in parallel for any sign of life."""

from __future__ import annotations

import errno
import selectors
import socket
import time
from collections.abc import Iterable

_ANSWERS = {0, errno.ECONNREFUSED, errno.ECONNRESET}
"""Only a live host accepts, refuses or resets a connection."""
_SILENCES = {errno.ETIMEDOUT, errno.EHOSTUNREACH, errno.EHOSTDOWN, errno.ENETUNREACH}
"""Errors that mean no host at the address, or no route to it, for example without IPv6.

Any other error is a local problem and says nothing about the remote host.
"""


def who_answers(ways: Iterable[tuple[str, int]], timeout: float) -> str:
    """Connect to all (address, port) pairs in parallel, and return the first that responds as text, or "" if none does.

    A refused connection counts as a response. Takes at most `timeout` seconds. Raises `OSError` if a local error prevents an attempt.
    """
    with selectors.DefaultSelector() as waiting:
        try:
            for address, port in ways:
                family = socket.AF_INET6 if ":" in address else socket.AF_INET
                link = socket.socket(family, socket.SOCK_STREAM)
                link.setblocking(False)
                endpoint = f"{address} port {port}"
                waiting.register(link, selectors.EVENT_WRITE, endpoint)
                code = link.connect_ex((address, port))
                if code != errno.EINPROGRESS and _settled(waiting, link, code):
                    return endpoint
            end = time.monotonic() + timeout
            # Poll even after the deadline: a stall of this process must not hide an answer.
            while waiting.get_map() and (ready := waiting.select(end - time.monotonic())):
                for key, _ in ready:
                    link = key.fileobj  # type: ignore[assignment]
                    code = link.getsockopt(socket.SOL_SOCKET, socket.SO_ERROR)
                    if _settled(waiting, link, code):
                        return str(key.data)
            return ""
        finally:
            for key in list(waiting.get_map().values()):
                key.fileobj.close()  # type: ignore[union-attr]


def _settled(waiting: selectors.BaseSelector, link: socket.socket, code: int) -> bool:
    """Return whether the endpoint responded, and close the socket if it did not."""
    if code in _ANSWERS:
        return True
    if code not in _SILENCES:
        raise OSError(code, errno.errorcode.get(code, "unknown error"))
    waiting.unregister(link)
    link.close()
    return False
