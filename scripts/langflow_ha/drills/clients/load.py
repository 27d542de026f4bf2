"""The client load: classes of requests sent through the VIP on fixed schedules.

The load is open-loop: each class starts a request at every interval, even if earlier ones are pending, so a stall is always visible. At
most `OUTSTANDING` requests per class are pending. A request that cannot be sent counts as failed.
"""

from __future__ import annotations

import asyncio
import contextlib
import hashlib
import secrets
import ssl
import time
import uuid
from collections.abc import Awaitable, Callable, Collection, Sequence
from typing import Protocol

import httpx

from langflow_ha.controller.models.client import Streamed
from langflow_ha.controller.models.server import ModelError
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote
from langflow_ha.drills import tasks
from langflow_ha.drills.api.http import FLOW_PREFIX, Api, fetch_fresh
from langflow_ha.drills.clients import verify
from langflow_ha.drills.clients.backlog import Backlog, LangflowBacklog
from langflow_ha.drills.clients.heavy import STREAM_S, HeavyClients, judged
from langflow_ha.drills.model import Acknowledged, Answer, BackgroundRun, Hook, Request

OUTSTANDING = 120
UI_PATH = "/health"
"""LangFlow answers this in 3 ms without the database, so the gap reflects only the balancers and LangFlow."""
UI_SLOWEST_S = 0.2
"""Interval of `ui` when heavy classes run, where `ui` has no gap budget.

At 50 ms, three nodes sharing two cores have no CPU left to restart a killed LangFlow.
"""
UI_SPARSE_S = 0.1
"""Longest interval of `ui` under reduced load. The interval adds to the measured gap, so it must be small relative to the budget."""
WRITE_SPARSE_S = 1.0
"""Longest interval of `write` under reduced load, which is the resolution of a database outage."""
MODEL_DELAYS = "wait 0.2 s, stream for 0.2 s"
"""Read by the scripted model server. Short, so that a healthy run stays below `measure.SLOW_S`."""
HEAVY = frozenset({"update", "large", "stream", "background", "webhook"})
"""Classes that slow `ui` to `UI_SLOWEST_S`. Do not add any default class here."""


class Clients(Protocol):
    """A client population. `requests` and `acknowledged` grow while it runs."""

    requests: list[Request]
    acknowledged: list[Acknowledged]

    @property
    def runs(self) -> list[BackgroundRun]:
        """Return the background runs that were accepted."""

    @property
    def hooks(self) -> list[Hook]:
        """Return the webhook calls that were accepted."""

    def backlog(self, site: Site, remote: Remote) -> Backlog:
        """Return a `Backlog` that can fill one node with background runs before the fault."""

    def start(self, classes: Collection[str], patience: float = 1.0) -> None:
        """Start sending and return immediately. `patience` multiplies the time that a background run may take."""

    async def send_early(self, cls: str) -> bool:
        """Under a reduced load, send one more request of a class whose last one succeeded. Tell whether it was sent."""

    async def stop(self) -> float:
        """Stop sending, wait a limited time for pending requests, and return when sending stopped."""

    async def missing(self) -> list[Acknowledged]:
        """Return the acknowledged writes that are missing; errors from reading them propagate."""

    async def clean(self, writes: list[Acknowledged]) -> None:
        """Delete what was written."""

    async def settle(self, runs: Sequence[BackgroundRun], seconds: float) -> None:
        """Wait up to `seconds` for unfinished runs, then count the executions of runs and webhooks."""


class Load:
    """`Clients` of LangFlow.

    `share` scales the request rate. Without heavy classes, `ui` stays at ten or more requests per second, because its interval is the
    resolution of the gap.
    """

    def __init__(
        self, url: str, context: ssl.SSLContext | None, api: Api, share: float = 1.0
    ) -> None:
        self.url = url
        self.context = context
        self.api = api
        self.share = share
        self.requests: list[Request] = []
        self.acknowledged: list[Acknowledged] = []
        self.heavy = HeavyClients(api, self.acknowledged)
        self._tasks: list[asyncio.Task[None]] = []
        self._outstanding: dict[str, set[asyncio.Task[None]]] = {}
        self.classes: dict[str, tuple[float, Callable[[], Awaitable[Answer]]]] = {
            "ui": (0.05, self._ui),
            "api": (0.25, self._api),
            "write": (0.5, self._write),
            "upload": (1.0, self._upload),
            "run": (1.0, self._run),
            "editor": (3.0, self._editor),
            "model": (4.0, self._model),
            "build": (1.0, self._build),
            "update": (1.0, self.heavy.update),
            "large": (1.0, self.heavy.large),
            "stream": (3.0, self.heavy.stream),
            "background": (3.0, self.heavy.background),
            "webhook": (3.0, self.heavy.webhook),
            # LangFlow allows five logins per minute per address, and the drill's own logins use two.
            "login": (20.0, self.heavy.login),
        }

    @property
    def runs(self) -> list[BackgroundRun]:
        """See `Clients.runs`."""
        return self.heavy.runs

    @property
    def hooks(self) -> list[Hook]:
        """See `Clients.hooks`."""
        return self.heavy.hooks

    def backlog(self, site: Site, remote: Remote) -> Backlog:
        """See `Clients.backlog`."""
        return LangflowBacklog(site, remote, self.api)

    def start(self, classes: Collection[str], patience: float = 1.0) -> None:
        """See `Clients.start`."""
        self.heavy.patience = patience
        for cls in classes:
            interval, action = self.classes[cls]
            interval /= self.share
            if cls == "ui":
                interval = (
                    UI_SLOWEST_S if HEAVY.intersection(classes) else min(interval, UI_SPARSE_S)
                )
            elif cls == "write":
                interval = min(interval, WRITE_SPARSE_S)
            self._outstanding[cls] = set()
            self._tasks.append(asyncio.create_task(self._schedule(cls, interval, action)))

    async def send(self, cls: str) -> None:
        """Send and record one request outside the schedule."""
        await self._one(cls, self.classes[cls][1])

    async def send_early(self, cls: str) -> bool:
        """See `Clients.send_early`."""
        works = next((r.ok for r in reversed(self.requests) if r.cls == cls), False)
        if self.share >= 1 or not works or all(task.done() for task in self._tasks):
            return False
        await self.send(cls)
        return True

    async def stop(self) -> float:
        """See `Clients.stop`."""
        ended = time.time()
        await tasks.end(self._tasks)
        waiting = [task for started in self._outstanding.values() for task in started]
        if waiting:
            await asyncio.wait(waiting, timeout=15)
        for task in waiting:
            task.cancel()
        # Cancelled requests record themselves as failed.
        await asyncio.gather(*waiting, return_exceptions=True)
        self.heavy.stop()
        return ended

    async def missing(self) -> list[Acknowledged]:
        """See `Clients.missing`."""
        return await verify.missing(self.api, self.acknowledged, self.heavy.updates)

    async def clean(self, writes: list[Acknowledged]) -> None:
        """See `Clients.clean`."""
        await self.api.clean(writes)

    async def settle(self, runs: Sequence[BackgroundRun], seconds: float) -> None:
        """See `Clients.settle`."""
        await verify.settle(self.api, runs, seconds)
        await verify.count_hooks(self.api, self.hooks)

    async def _schedule(
        self, cls: str, interval: float, action: Callable[[], Awaitable[Answer]]
    ) -> None:
        running = self._outstanding[cls]
        due = time.monotonic()
        while True:
            if len(running) < OUTSTANDING:
                task = asyncio.create_task(self._one(cls, action))
                running.add(task)
                task.add_done_callback(running.discard)
            else:
                now = time.time()
                self.requests.append(
                    Request(cls, now, now, False, note="not sent: too many waiting")
                )
            # If this process stalls, drop the missed ticks instead of catching up.
            due = max(due + interval, time.monotonic() - interval)
            await asyncio.sleep(max(0.0, due - time.monotonic()))

    async def _one(self, cls: str, action: Callable[[], Awaitable[Answer]]) -> None:
        start = time.time()
        answer = Answer(False, 0, "no answer until the end")
        try:
            answer = await action()
        except Exception as error:
            # Any exception counts as a failed request and must not stop the schedule.
            answer = Answer(False, getattr(error, "status", 0), type(error).__name__)
        finally:
            self.requests.append(
                Request(
                    cls, start, time.time(), answer.ok, answer.status, answer.note, answer.retries
                )
            )

    async def _ui(self) -> Answer:
        status = await fetch_fresh(f"{self.url}{UI_PATH}", self.context)
        return Answer(status == 200, status, "" if status == 200 else f"HTTP {status}")

    async def _api(self) -> Answer:
        """List the projects, retrying once if the persistent connection is dead.

        Browsers do the same (RFC 9110, 9.2.2: a client may repeat an idempotent request if the connection broke before a response). An
        error response from the balancer is never retried.
        """
        path, headers = "/api/v1/projects/", self.api.bearer
        try:
            return judged(await self.api.http.get(path, headers=headers))
        except (httpx.RemoteProtocolError, httpx.ReadError, httpx.WriteError):
            return judged(await self.api.http.get(path, headers=headers), retries=1)

    async def _write(self) -> Answer:
        name = f"{FLOW_PREFIX}{uuid.uuid4()}"
        answer = await self.api.post_flow(name)
        if answer.status_code == 201:
            self.acknowledged.append(
                Acknowledged("flow", str(answer.json()["id"]), time.time(), name)
            )
        return judged(answer)

    async def _upload(self) -> Answer:
        content = secrets.token_hex(512).encode()
        answer = await self.api.upload(f"{FLOW_PREFIX}{uuid.uuid4().hex}.txt", content)
        if answer.status_code == 201:
            checksum = hashlib.sha256(content).hexdigest()
            self.acknowledged.append(
                Acknowledged("file", str(answer.json()["id"]), time.time(), checksum)
            )
        return judged(answer)

    async def _run(self) -> Answer:
        text = f"echo-{uuid.uuid4().hex}"
        answer = await self.api.run_echo(text)
        if answer.status_code == 200 and text not in answer.text:
            return Answer(False, 200, "wrong answer")
        return judged(answer)

    async def _editor(self) -> Answer:
        text = f"editor-{uuid.uuid4().hex}"
        return await _streamed(self.api.run_echo_in_editor(text), text)

    async def _model(self) -> Answer:
        if self.api.model_flow is None:
            return Answer(False, 0, "no model flow")
        text = f"model-{uuid.uuid4().hex} {MODEL_DELAYS}"
        return await _streamed(
            self.api.client.stream(self.api.model_flow, text), f"You said: {text}"
        )

    async def _build(self) -> Answer:
        """Build a flow through the v1 API, which needs the job queue on the Valkey master."""
        answer = await self.api.http.post(
            f"/api/v1/build/{self.api.echo_id}/flow",
            params={"event_delivery": "polling", "log_builds": "false"},
            headers=self.api.bearer,
            json={"inputs": {"input_value": "echo"}},
        )
        if answer.status_code != 200:
            return judged(answer)
        job = answer.json()["job_id"]
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(8):
                while True:
                    events = await self.api.http.get(
                        f"/api/v1/build/{job}/events",
                        params={"event_delivery": "polling"},
                        headers=self.api.bearer,
                    )
                    if events.status_code != 200:
                        return judged(events)
                    if '"end"' in events.text:
                        return judged(events)
                    await asyncio.sleep(0.2)
        return Answer(False, 200, "build did not end")


async def _streamed(run: Awaitable[Streamed], expected: str) -> Answer:
    try:
        async with asyncio.timeout(STREAM_S):
            answer = await run
    except ModelError as error:
        note = str(error)[:80] if error.status == 200 else f"HTTP {error.status}"
        return Answer(False, error.status, note)
    return Answer(True, 200) if expected in answer.text else Answer(False, 200, "wrong answer")
