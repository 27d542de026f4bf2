"""Network probes over plain sockets, each with one timeout for the whole exchange.

They avoid `http.client`, because about twenty probes a second must use almost no CPU on a machine that runs LangFlow. A failed probe raises
`OSError`, or `TimeoutError` on a timeout.
"""

from __future__ import annotations

import ipaddress
import socket
import time
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from urllib.parse import urlsplit

from langflow_ha.node.lib.files import read_small

_LONGEST_ANSWER = 64 * 1024
_INTERFACES = "/sys/class/net"
_parsed = cache(ipaddress.ip_address)


@dataclass(frozen=True, slots=True)
class Reply:
    """An HTTP response: status code and body. The body is complete only if it was requested."""

    status: int
    body: bytes = b""


class _Deadline:
    """A deadline for a whole exchange, however slowly the other side sends."""

    def __init__(self, timeout: float) -> None:
        self._end = time.monotonic() + timeout

    def arm(self, connection: socket.socket) -> None:
        left = self._end - time.monotonic()
        if left <= 0:
            raise TimeoutError("timed out")
        connection.settimeout(left)


@cache
def _prepared(url: str) -> tuple[socket.AddressFamily, tuple[str, int], bytes]:
    """Return the address family, endpoint and request for a URL, so that a probe neither parses nor resolves."""
    parts = urlsplit(url)
    address = parts.hostname or ""
    request = f"GET {parts.path} HTTP/1.1\r\nHost: {parts.netloc}\r\nConnection: close\r\n\r\n"
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    return family, (address, parts.port or 80), request.encode("ascii")


def http_get(url: str, timeout: float, *, want_body: bool = False) -> Reply:
    """GET a plain HTTP URL with a literal address."""
    family, endpoint, request = _prepared(url)
    deadline = _Deadline(timeout)
    with socket.socket(family) as connection:
        connection.settimeout(timeout)
        connection.connect(endpoint)
        deadline.arm(connection)
        connection.sendall(request)
        answer = b""
        while want_body or b"\r\n" not in answer:
            deadline.arm(connection)
            piece = connection.recv(_LONGEST_ANSWER)
            answer += piece
            if not piece or len(answer) >= _LONGEST_ANSWER:
                break
    return _parse_reply(answer)


def _parse_reply(answer: bytes) -> Reply:
    head, _, body = answer.partition(b"\r\n\r\n")
    words = head.split(b"\r\n", 1)[0].split(b" ")
    if len(words) < 2 or not words[0].startswith(b"HTTP/1.") or not words[1].isdigit():
        raise ConnectionError("no HTTP answer")
    return Reply(int(words[1]), body)


def tcp_stays_open(address: str, port: int, timeout: float, linger: float = 0.1) -> None:
    """Connect and check that the other side does not close the connection within `linger` seconds.

    A TCP proxy without a backend accepts and closes at once, which a plain connect would count as healthy. Nothing is sent, because
    PostgreSQL does not log a silent client.
    """
    with socket.create_connection((address, port), timeout) as connection:
        connection.settimeout(min(linger, timeout))
        with suppress(TimeoutError):
            if not connection.recv(1):
                raise ConnectionResetError("the connection was closed immediately")


def resp_ping(address: str, port: int, timeout: float) -> None:
    """PING a Valkey. `-NOAUTH` counts as success like `+PONG`, so the probe needs no password."""
    deadline = _Deadline(timeout)
    with socket.create_connection((address, port), timeout) as connection:
        deadline.arm(connection)
        connection.sendall(b"PING\r\n")
        deadline.arm(connection)
        answer = connection.recv(128)
    if not answer.startswith((b"+PONG", b"-NOAUTH")):
        raise ConnectionError(f"answered {answer[:40]!r}" if answer else "closed without an answer")


def host_answers(address: str, port: int, timeout: float) -> None:
    """Check that the host is reachable. A refused connection counts as success."""
    with suppress(ConnectionRefusedError):
        socket.create_connection((address, port), timeout).close()


def address_present(addresses: tuple[str, ...], proc: Path = Path("/proc/self/net")) -> bool:
    """Return whether this machine has one of the addresses, according to the kernel's tables.

    Binding a socket would prove nothing, because `ip_nonlocal_bind` lets that succeed on any node.
    """
    for address in map(_parsed, addresses):
        if address.version == 4:
            table = read_small(f"{proc}/fib_trie")
            leaves = table.split(f"|-- {address}\n")[1:]
            if any("/32 host LOCAL" in leaf.partition("|--")[0] for leaf in leaves):
                return True
        elif _has_ipv6(f"{proc}/if_inet6", address.packed.hex()):
            return True
    return False


def link_up(interface: str) -> bool:
    """Return whether the interface exists and is up and running, which is Keepalived's test for a tracked interface."""
    try:
        # "unknown" is the state of a running interface whose driver reports no carrier, such as a tunnel.
        return read_small(f"{_INTERFACES}/{interface}/operstate").strip() in ("up", "unknown")
    except OSError:
        return False


def _has_ipv6(table: str, address: str) -> bool:
    try:
        lines = read_small(table).splitlines()
    except FileNotFoundError:  # IPv6 is disabled
        return False
    return any(line.startswith(address + " ") for line in lines)
