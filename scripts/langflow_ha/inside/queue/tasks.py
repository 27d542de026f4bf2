"""Keep the runtime's background tasks and threads alive. One that has failed gets its worker replaced."""

import asyncio
import threading
import time
import traceback
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager

from langflow_ha.inside.logs.journal import log

RESTART_SECONDS = 1.0
failures: set[tuple[str, str]] = set()
"""The name and the type of error of each task that has failed in this process."""


@contextmanager
def reported(name: str) -> Iterator[None]:
    """Note an error instead of raising it. One that comes again is logged once."""
    try:
        yield
    except Exception as error:
        if (failure := (name, type(error).__name__)) not in failures:
            failures.add(failure)
            log(f"the task {name} has failed: {traceback.format_exc()}", "workers")


def start_task(name: str, work: Callable[[], Awaitable[None]]) -> asyncio.Task[None]:
    """Start `work` again after an error, because the worker's runs need it until they end."""

    async def until_done() -> None:
        while True:
            with reported(name):
                return await work()
            await asyncio.sleep(RESTART_SECONDS)

    return asyncio.create_task(until_done(), name=name)


def start_thread(name: str, work: Callable[[], None]) -> None:
    """Do as `start_task`, in a thread."""

    def until_done() -> None:
        while True:
            with reported(name):
                return work()
            time.sleep(RESTART_SECONDS)

    threading.Thread(target=until_done, name=name, daemon=True).start()
