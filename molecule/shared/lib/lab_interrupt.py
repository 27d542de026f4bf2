"""Run a site change so that it is killed once after every step."""

from __future__ import annotations

import asyncio
import contextlib
import os
import re
import signal

from langflow_ha.drills.sites import command
from langflow_ha.drills.sites.state import State

MOST_RUNS = 40


async def run_interrupted(action: str, target: State, confirm: str = "") -> None:
    """Run `langflow-ha sites` until it succeeds. Each run gets one line further than the last."""
    words = command.arguments(action, target.site, confirm or target.name)
    seen: set[str] = set()
    while await _killed_at_a_new_line(words, seen):
        assert len(seen) < MOST_RUNS
    assert len(seen) >= 4, f"too few steps were printed: {seen}"


async def _killed_at_a_new_line(words: list[str], seen: set[str]) -> bool:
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
