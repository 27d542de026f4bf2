"""Carry builds and logins over a change of Valkey's master, and answer 503 instead of 500 if it takes longer."""

import asyncio
import math
import time
from functools import cache
from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

WAIT_SECONDS, RETRY_SECONDS = 4.0, 0.1


def is_refusal(error: BaseException) -> bool:
    """redis-py turns the code READONLY into a class, and leaves NOREPLICAS in the message."""
    demoted = isinstance(error, import_module("redis.exceptions").ReadOnlyError)
    return demoted or str(error).startswith("NOREPLICAS ")


def is_unavailable(call: Call, exc: BaseException) -> bool:
    """Treat a refusal like a lost connection, which LangFlow answers with 503."""
    return call() or is_refusal(exc)


class Outage:
    """Bounds the wait for an outage as a whole, so that clients fail at once in a long one."""

    def __init__(self) -> None:
        self._began = self._last = -math.inf

    def is_young(self, now: float) -> bool:
        """Count a failure."""
        if now - self._last > WAIT_SECONDS:
            self._began = now
        self._last = now
        return now - self._began < WAIT_SECONDS


def patient_client(call: Call) -> Any:
    """The queue's commands can be repeated, except XADD, which LangFlow repeats anyway."""
    client, outage = call(), Outage()
    once, lost = client.execute_command, import_module("redis.exceptions").ConnectionError

    async def execute_command(*words: Any, **options: Any) -> Any:
        while True:
            try:
                return await once(*words, **options)
            except Exception as error:
                moving = words[0] != "PING" and (isinstance(error, lost) or is_refusal(error))
                if not (moving and outage.is_young(time.monotonic())):
                    raise
            await asyncio.sleep(RETRY_SECONDS)

    client.execute_command = execute_command
    return client


@cache
def _own_counters() -> Any:
    return import_module("limits.storage.memory").MemoryStorage()


def count(call: Call, key: str, expiry: int, amount: int) -> Any:
    """Count in this worker while Valkey cannot. The limiter is synchronous, so a wait would stop every request."""
    try:
        return call()
    except import_module("redis.exceptions").RedisError:
        return _own_counters().incr(key, expiry, amount=amount)


PATCHES = [
    Patch(
        target="langflow.services.job_queue.service",
        wraps={
            "_is_backend_connection_error": is_unavailable,
            "RedisJobQueueService._make_client": patient_client,
        },
        needs=("redis.exceptions:ReadOnlyError",),
        kind="correctness",
        reason="A build would fail while Valkey's master moves, with 500, which clients do not retry.",
    ),
    Patch(
        target="limits.storage.redis",
        wraps={"RedisStorage.incr": count},
        needs=("limits.storage.memory:MemoryStorage.incr(key, expiry, amount)",),
        kind="correctness",
        reason="A login or a trigger event would fail while Valkey's master moves.",
    ),
]
