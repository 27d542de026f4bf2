"""Background tasks that run for the duration of a drill."""

from __future__ import annotations

import asyncio


async def end(tasks: list[asyncio.Task[None]]) -> None:
    """Cancel the tasks, wait for them to finish and clear the list."""
    for task in tasks:
        task.cancel()
    await asyncio.gather(*tasks, return_exceptions=True)
    tasks.clear()
