"""A switchover can be killed after any step and run again."""

from __future__ import annotations

import asyncio
import contextlib
import os
import re
import signal

import pytest
from lab_pair import Pair
from langflow_ha.controller.drill.sites import command

pytestmark = pytest.mark.anyio
MOST_RUNS = 40


async def killed_at_a_new_line(words: list[str], seen: set[str]) -> bool:
    """Kill the command at its first line that is not in `seen`; return False if it succeeds without one."""
    process = await asyncio.create_subprocess_exec(
        *command.PROGRAM,
        *words,
        stdin=asyncio.subprocess.DEVNULL,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.STDOUT,
        start_new_session=True,
    )
    line = b""
    try:
        async with asyncio.timeout(command.TIMEOUT_S):
            async for line in process.stdout:
                # Times, lags and WAL positions differ between runs.
                if (step := re.sub(r"\S*\d\S*|\s", "", line.decode())) not in seen:
                    print(f"killed after: {line.decode().strip()}")
                    seen.add(step)
                    return True
            assert await process.wait() == 0, line.decode()
            return False
    finally:
        if process.returncode is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, signal.SIGKILL)
            await process.wait()


async def test_a_switchover_that_is_killed_after_every_step_completes(pair: Pair) -> None:
    """Each run gets one step further than the last, so a single switchover covers every interruption."""
    _, standby = await pair.states()
    words, seen = command.arguments("switchover", standby.site, standby.name), set()
    async with pair.writes():
        while await killed_at_a_new_line(words, seen):
            assert len(seen) < MOST_RUNS
    assert len(seen) >= 4, f"too few steps were printed: {seen}"
    assert (await pair.healthy())[0].name == standby.name
