"""Waits and checks for counted runs. The callback server shares the test's event loop, so nothing here blocks."""

from __future__ import annotations

import asyncio
import json
import time
from collections.abc import Callable, Sequence
from typing import Any

from lab_commands import run as command
from lab_fixtures import until
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.model import DEFINITE, Run
from langflow_ha.drills.runs import count
from langflow_ha.drills.runs.client import Runs

WAIT_S = 180
"""Only ends a test that hangs."""
HELD_S = 1800
"""The duration of a run that lasts until the test releases it."""


async def eventually(condition: Callable[[], object], what: str) -> None:
    end = time.monotonic() + WAIT_S
    while not condition():
        assert time.monotonic() < end, f"still waiting after {WAIT_S} s for: {what}"
        await asyncio.sleep(0.2)


async def started(sent: Sequence[Run]) -> None:
    assert [run.note for run in sent if not run.accepted] == []
    await eventually(lambda: all(run.starts for run in sent), "the runs have started")


def release(runs: Runs) -> None:
    for run in runs.all:
        runs.callbacks.release(run.token)


async def final_state(runs: Runs, run: Run) -> str:
    end = time.monotonic() + WAIT_S
    while (state := await runs.state(run)) not in DEFINITE and time.monotonic() < end:
        await asyncio.sleep(1)
    return state


async def all_finish_once(runs: Runs) -> None:
    """Check that every request was answered and ran once, and that LangFlow reports each job as completed."""
    await runs.settle(WAIT_S)
    checks = count.planned_work_checks(runs.all, runs.all[0].sent, outage=False)
    failed = [f"{check.name}: {check.detail}" for check in checks if not check.ok]
    assert not failed, "\n".join(failed)


def runs_command(site: Site, *words: str) -> Any:
    """Run `langflow-ha runs`. Call it in a thread."""
    return json.loads(command(site, tool("langflow-ha"), "runs", *words, "--json"))


async def listed(site: Site, runs: Runs, at_least: int, *options: str) -> list[dict[str, Any]]:
    """Wait for `langflow-ha runs list` to show that many of the test's runs, and return them."""

    def own() -> list[dict[str, Any]]:
        lost = runs_command(site, "list", *options)["lost"]
        return [row for row in lost if row["flow"] in runs.flow_ids.values()]

    await asyncio.to_thread(until, lambda: len(own()) >= at_least, f"{at_least} runs are listed")
    return await asyncio.to_thread(own)
