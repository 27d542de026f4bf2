"""Causes that consist of client traffic. They stop with the controller, so they need no undo on a node."""

from __future__ import annotations

import asyncio
import contextlib
import uuid
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager

import httpx

from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import tasks
from langflow_ha.drills.api.flows import echo_that
from langflow_ha.drills.api.http import FLOW_PREFIX, Api, ApiError
from langflow_ha.drills.clients.backlog import AT_ONCE, slow_flow
from langflow_ha.drills.model import Acknowledged

PAUSE_S = 2.0
"""Pause between two failing runs."""
WAITING = 25
"""Runs queued per LangFlow. More than 20 must remain even if one or two are lost."""
TRIES = 8
"""Attempts to submit one run, with increasing pauses that total about 30 s."""
SLEEP_S = 1800
"""Duration of one slow run, which must outlast the drill."""


@contextlib.asynccontextmanager
async def _flow(api: Api, name: str, document: dict[str, object]) -> AsyncIterator[str]:
    """Yield the id of a flow that exists only for the duration of the block."""
    flow = await api.import_flow(f"{FLOW_PREFIX}{name}", replace=True, document=document)
    try:
        yield flow
    finally:
        with contextlib.suppress(httpx.HTTPError, ApiError):
            await api.clean([Acknowledged("flow", flow, 0, "")])


@contextlib.asynccontextmanager
async def failing_runs(api: Api, _: Site) -> AsyncIterator[None]:
    """Run a failing flow repeatedly for the duration of the block. Raises httpx.HTTPError and ApiError."""

    async def call() -> None:
        while True:
            with contextlib.suppress(httpx.HTTPError):
                await api.run_echo("drill", flow)
            await asyncio.sleep(PAUSE_S)

    async with _flow(api, "failing", echo_that("raise RuntimeError('a drill')")) as flow:
        running = [asyncio.create_task(call())]
        try:
            yield
        finally:
            await tasks.end(running)


async def _submitted(api: Api, token: str, flow: str) -> str:
    """Submit a run and return its job id, with retries because other causes keep the nodes busy."""
    for attempt in range(TRIES):
        try:
            answer = await api.submit_background(token, flow)
            if answer.status_code < 300:
                return str(answer.json()["job_id"])
            text = f"a background run was refused: {answer.status_code} {answer.text[:200]}"
        except httpx.HTTPError as error:
            text = f"a background run could not be submitted: {str(error) or type(error).__name__}"
        await asyncio.sleep(attempt)
    raise ApiError(text)


@contextlib.asynccontextmanager
async def queued_runs(api: Api, site: Site) -> AsyncIterator[None]:
    """Queue slow background runs and cancel them after the block. Raises httpx.HTTPError and ApiError."""
    places = sum("langflow" in node.groups for node in site.nodes)
    tokens = [f"{FLOW_PREFIX}slow-{uuid.uuid4().hex}" for _ in range(places * (AT_ONCE + WAITING))]
    jobs: list[str] = []
    async with _flow(api, f"slow-{SLEEP_S}", slow_flow(SLEEP_S)) as flow:
        try:
            for token in tokens:
                jobs.append(await _submitted(api, token, flow))
            yield
        finally:
            # Cancel in reverse order, because a queued run would start as soon as a running one ends.
            for job in reversed(jobs):
                with contextlib.suppress(httpx.HTTPError, ApiError):
                    await api.stop_background(job)
            with contextlib.suppress(httpx.HTTPError, ApiError):
                await api.forget_sessions(tokens)


TRAFFIC: dict[str, Callable[[Api, Site], AbstractAsyncContextManager[None]]] = {
    "failing_runs": failing_runs,
    "queued_runs": queued_runs,
}
