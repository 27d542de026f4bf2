"""Clients that send requests on a schedule and record each result."""

from __future__ import annotations

import asyncio
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass

import httpx

from langflow_ha.drills.api import fresh

Send = Callable[[], Awaitable[httpx.Response | fresh.Response]]


@dataclass(frozen=True, slots=True)
class Result:
    """One request. Status 0 means that the client got no response."""

    seconds: float
    status: int
    retry_after: bool = False

    @property
    def ok(self) -> bool:
        return self.status == 200


async def one(send: Send, timeout: float) -> Result:
    """Send one request; give up after `timeout` seconds."""
    started = time.monotonic()
    try:
        async with asyncio.timeout(timeout):
            answer = await send()
    except (httpx.HTTPError, OSError, ValueError):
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
