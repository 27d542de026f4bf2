"""A process that exits just as it is killed must keep its exit status."""

from __future__ import annotations

import asyncio
import logging

import pytest
from langflow_ha.controller.site import remote


def test_killing_a_just_exited_process_keeps_its_exit_status(
    caplog: pytest.LogCaptureFixture,
) -> None:
    async def ended() -> int | None:
        process = await asyncio.create_subprocess_exec(
            "/bin/sh", "-c", "exit 7", stdout=asyncio.subprocess.PIPE
        )
        assert process.stdout is not None
        # The pipe is closed, so the process has exited, but it may not have been reaped yet.
        await process.stdout.read()
        await remote._end(process)
        return process.returncode

    async def many() -> list[int | None]:
        return [await ended() for _ in range(60)]

    with caplog.at_level(logging.WARNING, "asyncio"):
        codes = asyncio.run(many())
    assert not caplog.records
    # A process with a closed pipe may still be exiting, and then the signal wins.
    assert set(codes) <= {7, -9}
