"""Causes that are no fault of a node: what users do. Ends with the controller, so it needs no undo on a node."""

from __future__ import annotations

import asyncio
import contextlib
import uuid
from collections.abc import AsyncIterator, Callable
from contextlib import AbstractAsyncContextManager

import httpx

from langflow_ha.drill import tasks
from langflow_ha.drill.backlog import AT_ONCE, slow_flow
from langflow_ha.drill.flows import echo_that
from langflow_ha.drill.http import FLOW_PREFIX, Api, ApiError
from langflow_ha.drill.model import Acknowledged
from langflow_ha.status.site import Site

PAUSE_S = 2.0
"""Between two runs that fail."""
WAITING = 25
"""Runs that wait at each LangFlow: one or two may be lost meanwhile, and more than 20 have to be left."""
TRIES = 8
"""To submit one run, with longer and longer pauses: half a minute."""
SLEEP_S = 1800
"""How long one of them would take: longer than the drill."""


@contextlib.asynccontextmanager
async def _flow(api: Api, name: str, document: dict[str, object]) -> AsyncIterator[str]:
    """Yield the id of a flow that is there for this block only."""
    flow = await api.import_flow(f"{FLOW_PREFIX}{name}", replace=True, document=document)
    try:
        yield flow
    finally:
        with contextlib.suppress(httpx.HTTPError, ApiError):
            await api.clean([Acknowledged("flow", flow, 0, "")])


@contextlib.asynccontextmanager
async def failing_runs(api: Api, _: Site) -> AsyncIterator[None]:
    """Run a flow that fails, again and again, as long as the block lasts. Raises httpx.HTTPError and ApiError."""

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
    """Return the job of a new run. Other causes keep the nodes busy meanwhile, so one refusal is none."""
    for attempt in range(TRIES):
        try:
            answer = await api.submit_background(token, flow)
            if answer.status_code < 300:
                return str(answer.json()["job_id"])
            text = f"a background run was refused: {answer.status_code} {answer.text[:200]}"
        except httpx.HTTPError as error:
            text = f"a background run was not taken: {str(error) or type(error).__name__}"
        await asyncio.sleep(attempt)
    raise ApiError(text)


@contextlib.asynccontextmanager
async def queued_runs(api: Api, site: Site) -> AsyncIterator[None]:
    """Submit more slow background runs than are executed at once, and end them after the block. Raises as above."""
    places = sum("langflow" in node.groups for node in site.nodes)
    tokens = [f"{FLOW_PREFIX}slow-{uuid.uuid4().hex}" for _ in range(places * (AT_ONCE + WAITING))]
    jobs: list[str] = []
    async with _flow(api, f"slow-{SLEEP_S}", slow_flow(SLEEP_S)) as flow:
        try:
            for token in tokens:
                jobs.append(await _submitted(api, token, flow))
            yield
        finally:
            # The last first: what waits would begin when one ends.
            for job in reversed(jobs):
                with contextlib.suppress(httpx.HTTPError, ApiError):
                    await api.stop_background(job)
            with contextlib.suppress(httpx.HTTPError, ApiError):
                await api.forget_sessions(tokens)


TRAFFIC: dict[str, Callable[[Api, Site], AbstractAsyncContextManager[None]]] = {
    "failing_runs": failing_runs,
    "queued_runs": queued_runs,
}
