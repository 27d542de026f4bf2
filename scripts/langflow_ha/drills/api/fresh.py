"""One HTTP request on a new connection, as from a new user.

In a lab the clients share the cluster's CPUs. httpx needs several times the CPU of this, and asyncio's TLS streams a third more.
"""

from __future__ import annotations

import asyncio
import socket
import ssl
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial
from typing import TypeVar
from urllib.parse import urlsplit

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class Response:
    """A response with lower-case header names. The body is not decoded."""

    status_code: int
    headers: Mapping[str, str]
    content: bytes


async def request(
    url: str,
    context: ssl.SSLContext | None,
    headers: Mapping[str, str],
    body: bytes | None = None,
    connect_s: float | None = None,
) -> Response:
    """GET `url`, or POST a body to it. Raises OSError (including TimeoutError) and ValueError."""
    parts = urlsplit(url)
    secure = parts.scheme == "https"
    fields = {"host": parts.netloc, "connection": "close", **headers}
    if body is not None:
        fields["content-length"] = str(len(body))
    lines = [f"{'GET' if body is None else 'POST'} {parts.path or '/'} HTTP/1.1"]
    lines += [f"{name}: {value}" for name, value in fields.items()]
    unsent = "\r\n".join([*lines, "", ""]).encode() + (body or b"")
    host = parts.hostname or ""
    async with asyncio.timeout(connect_s) as connecting:
        link = await _connect(host, parts.port or (443 if secure else 80))
        try:
            if secure:
                link = (context or ssl.create_default_context()).wrap_socket(
                    link, server_hostname=headers.get("host", host), do_handshake_on_connect=False
                )
                await _when_ready(link, link.do_handshake)
            connecting.reschedule(None)
            while unsent:
                sent = await _when_ready(link, partial(link.send, unsent), writes=True)
                unsent = unsent[sent:]
            received = b""
            while chunk := await _when_ready(link, partial(link.recv, 65536)):
                received += chunk
        finally:
            link.close()
    return _parse(received)


def _parse(received: bytes) -> Response:
    head, complete, content = received.partition(b"\r\n\r\n")
    if not complete:
        raise ConnectionResetError("closed before the answer")
    status, *lines = head.decode("latin-1").split("\r\n")
    pairs = (line.partition(":") for line in lines)
    headers = {name.lower(): value.strip() for name, _, value in pairs}
    return Response(int(status.partition(" ")[2][:3]), headers, content)


async def _connect(host: str, port: int) -> socket.socket:
    """Connect to the first of the host's addresses that accepts."""
    loop = asyncio.get_running_loop()
    try:
        found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM, flags=socket.AI_NUMERICHOST)
    except socket.gaierror:
        found = await loop.getaddrinfo(host, port, type=socket.SOCK_STREAM)
    for number, (family, *_, address) in enumerate(found, 1):
        link = socket.socket(family)
        try:
            link.setblocking(False)
            link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            await loop.sock_connect(link, address)
        except BaseException as error:
            link.close()
            if number == len(found) or not isinstance(error, OSError):
                raise
        else:
            break
    return link


async def _when_ready(link: socket.socket, call: Callable[[], T], *, writes: bool = False) -> T:
    """Repeat a call on a non-blocking socket until it no longer has to wait."""
    loop = asyncio.get_running_loop()
    while True:
        try:
            return call()
        except ssl.SSLWantReadError:
            for_writing = False
        except ssl.SSLWantWriteError:
            for_writing = True
        except BlockingIOError:
            for_writing = writes
        ready = asyncio.Event()
        (loop.add_writer if for_writing else loop.add_reader)(link, ready.set)
        try:
            await ready.wait()
        finally:
            (loop.remove_writer if for_writing else loop.remove_reader)(link)
