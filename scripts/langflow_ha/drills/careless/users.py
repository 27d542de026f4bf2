"""The drill's two users: one with the careless flow, and one who just wants to be served."""

from __future__ import annotations

import asyncio
import contextlib
import time
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable

import httpx

from langflow_ha.drills import tasks
from langflow_ha.drills.api.http import FLOW_PREFIX, Api
from langflow_ha.drills.careless import flow
from langflow_ha.drills.model import Request
from langflow_ha.drills.runs import user
from langflow_ha.drills.runs.client import FAILURES

EVERY_S = 1.0


class Careless:
    """A user and their flow. Methods raise one of `FAILURES`."""

    def __init__(self, api: Api, flow_id: str) -> None:
        self._api, self.flow_id = api, flow_id

    async def send(self, text: str) -> None:
        """Post one webhook."""
        await user.call(self._api, "POST", f"/api/v1/webhook/{self.flow_id}", json={"text": text})

    async def completes(self, seconds: float) -> bool:
        """Send a good input, and tell whether the flow's last component stores it in time."""
        text, limit = f"Report {uuid.uuid4().hex}", time.monotonic() + seconds
        await self.send(text)
        query = {"params": {"flow_id": self.flow_id}, "headers": self._api.bearer}
        while time.monotonic() < limit:
            await asyncio.sleep(EVERY_S)
            with contextlib.suppress(*FAILURES):
                stored = await user.call(self._api, "GET", "/api/v1/monitor/messages", **query)
                if any(message["text"] == text for message in stored):
                    return True
        return False


@contextlib.asynccontextmanager
async def careless(admin: Api, http: httpx.AsyncClient) -> AsyncIterator[Careless]:
    """Yield a temporary ordinary user who has saved the flow, and delete both afterwards."""
    async with user.temporary(admin, http) as api:
        data = flow.graph(await user.components(api))
        body = {"name": f"{FLOW_PREFIX}careless-{uuid.uuid4().hex}", "data": data}
        flow_id = (await user.call(api, "POST", "/api/v1/flows/", json=body))["id"]
        try:
            yield Careless(api, flow_id)
        finally:
            # LangFlow removes a deleted user's flows only later.
            with contextlib.suppress(*FAILURES):
                await user.call(api, "DELETE", f"/api/v1/flows/{flow_id}")


@contextlib.asynccontextmanager
async def bystander(api: Api) -> AsyncIterator[list[Request]]:
    """Ask for the start page and run the echo flow, each once a second. The list is complete after the block."""
    requests: list[Request] = []
    pending: list[asyncio.Task[None]] = []

    async def ask(cls: str, send: Callable[[], Awaitable[httpx.Response]]) -> None:
        start = time.time()
        try:
            status = (await send()).status_code
            note = "" if status == 200 else f"HTTP {status}"
        except httpx.HTTPError as error:
            status, note = 0, type(error).__name__
        requests.append(Request(cls, start, time.time(), not note, status, note))

    async def repeat() -> None:
        while True:
            pending.append(asyncio.create_task(ask("ui", lambda: api.http.get("/"))))
            pending.append(asyncio.create_task(ask("run", lambda: api.run_echo("Hello"))))
            await asyncio.sleep(EVERY_S)

    timer = [asyncio.create_task(repeat())]
    try:
        yield requests
    finally:
        await tasks.end(timer)
        await asyncio.gather(*pending)
