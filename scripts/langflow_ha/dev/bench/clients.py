"""Clients that send requests on a schedule and record each result."""

from __future__ import annotations

import asyncio
import ssl
import time
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from urllib.parse import urlsplit

import httpx

Send = Callable[[], Awaitable[httpx.Response]]


@dataclass(frozen=True, slots=True)
class Result:
    """One request. Status 0 means that the client got no response."""

    seconds: float
    status: int
    retry_after: bool = False

    @property
    def ok(self) -> bool:
        return self.status == 200


async def post_fresh(
    url: str, context: ssl.SSLContext, headers: Mapping[str, str], body: bytes
) -> httpx.Response:
    """POST over a new connection; the response body is not decoded.

    On bare streams: in a lab the clients share the cluster's CPUs, and httpx needs several times as much.
    """
    parts = urlsplit(url)
    reader, writer = await asyncio.open_connection(parts.hostname, parts.port or 443, ssl=context)
    try:
        fields = {
            "host": parts.netloc,
            "connection": "close",
            "content-length": len(body),
            **headers,
        }
        lines = [
            f"POST {parts.path} HTTP/1.1",
            *(f"{name}: {value}" for name, value in fields.items()),
        ]
        writer.write("\r\n".join([*lines, "", ""]).encode() + body)
        status, *fields_sent = (await reader.readuntil(b"\r\n\r\n")).strip().split(b"\r\n")
        content = await reader.read()
    finally:
        writer.transport.abort()
    pairs = [(name, value) for name, _, value in (line.partition(b": ") for line in fields_sent)]
    return httpx.Response(int(status.split()[1]), headers=pairs, content=content)


async def one(send: Send, timeout: float) -> Result:
    """Send one request; give up after `timeout` seconds."""
    started = time.monotonic()
    try:
        async with asyncio.timeout(timeout):
            answer = await send()
    except (httpx.HTTPError, OSError, EOFError):
        return Result(time.monotonic() - started, 0)
    return Result(time.monotonic() - started, answer.status_code, "retry-after" in answer.headers)


async def open_loop(send: Send, rate: float, seconds: float, timeout: float) -> list[Result]:
    """Start `rate` requests a second, whether or not the earlier ones have been answered."""
    start_time = time.monotonic()
    started = []
    for number in range(max(1, round(rate * seconds))):
        await asyncio.sleep(start_time + number / rate - time.monotonic())
        started.append(asyncio.create_task(one(send, timeout)))
    return await asyncio.gather(*started)


async def closed_loop(send: Send, clients: int, total: int, timeout: float) -> list[Result]:
    """Send `total` requests, `clients` at a time."""
    slots = asyncio.Semaphore(clients)

    async def in_turn() -> Result:
        async with slots:
            return await one(send, timeout)

    return await asyncio.gather(*(in_turn() for _ in range(total)))
