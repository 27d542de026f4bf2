"""Fill one LangFlow's executor and queue with slow background runs before the fault.

The target gets more runs than it can execute at once. So does a second LangFlow, whose queue must be unaffected and which serves the event
readers. Right after the fault, the client resubmits the target's runs with their idempotency keys, which must return the same runs. It
later resubmits each run that was cancelled before it started, which must then execute once.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import time
import uuid
from collections.abc import AsyncIterator
from typing import Any

import httpx

from langflow_ha.controller.drill import remote_scripts, tasks
from langflow_ha.controller.drill.clients import flows
from langflow_ha.controller.drill.clients.heavy import follow
from langflow_ha.controller.drill.clients.http import FLOW_PREFIX, Api, ApiError
from langflow_ha.controller.drill.model import DEFINITE, BackgroundRun, Reader
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError

PORT = 7860
AT_ONCE = 5
"""Runs that one LangFlow executes concurrently (LANGFLOW_BACKGROUND_MAX_CONCURRENCY)."""
BEHIND = 2
"""Additional runs that wait in the queue."""
SLOW_S = 40
"""Duration of one run. It exceeds the budget, so a healthy LangFlow's queue does not shrink during the measurement."""
BEGIN_S = 60.0
"""Timeout for the first runs to start."""
POLL_S = 1.0
TIMEOUT_S = 30.0
"""How long the client retries a submission; a database failover takes several seconds."""
READ_S = 100.0
"""Read timeout of an event stream. LangFlow sends a keep-alive every 15 s."""


class BacklogError(Exception):
    """The background runs could not be set up; the message says why."""


def slow_flow(seconds: int = SLOW_S) -> dict[str, Any]:
    """Return an echo flow whose input component sleeps for `seconds` after storing its message."""
    return flows.echo_that("import asyncio", f"await asyncio.sleep({seconds})")


class Backlog:
    """The empty backlog of a cluster without LangFlow. `judge.py` evaluates `runs` and `readers`."""

    def __init__(self) -> None:
        self.runs: list[BackgroundRun] = []
        self.mine: list[BackgroundRun] = []
        """The target's runs."""
        self.readers: list[Reader] = []

    async def fill(self, target: str) -> None:
        """Submit the runs, wait until the first ones have started, and attach the readers.

        Raises BacklogError.
        """
        raise BacklogError("this cluster has no LangFlow")

    @property
    def settled(self) -> bool:
        """Whether all of the target's runs have a final state; true if there are none."""
        return all(run.state in DEFINITE for run in self.mine)

    async def retry(self) -> None:
        """Resubmit the target's runs with the same idempotency keys, right after the fault."""

    async def start_over(self) -> None:
        """Resubmit the runs that were cancelled before they started."""

    async def stop(self) -> None:
        """Stop polling and reading; `verify.settle` takes over."""


class LangflowBacklog(Backlog):
    """The runs of one repetition."""

    def __init__(self, site: Site, remote: Remote, api: Api) -> None:
        super().__init__()
        self.site = site
        self.remote = remote
        self.api = api
        self._flow = ""
        self._tasks: list[asyncio.Task[None]] = []

    async def fill(self, target: str) -> None:
        """See `Backlog.fill`."""
        nodes = [node for node in self.site.nodes if "langflow" in node.groups]
        other = next((node for node in nodes if node.name != target), None)
        if other is None:
            raise BacklogError("the target has the only LangFlow")
        try:
            self._flow = await self.api.import_flow(
                f"{FLOW_PREFIX}slow-{SLOW_S}", replace=True, document=slow_flow()
            )
            places = (self.site.node(target), other)
            await asyncio.gather(*(self._submit(node) for node in places))
            await self._await_started()
        except (ApiError, httpx.HTTPError, RemoteError, ValueError) as error:
            raise BacklogError(f"{error}" or type(error).__name__) from error
        self.mine = [run for run in self.runs if run.node == target]
        self._tasks = [asyncio.create_task(follow(self.api, run, POLL_S)) for run in self.mine]
        self._tasks.append(asyncio.create_task(self._read(other)))
        await asyncio.sleep(1)

    async def _submit(self, node: Node) -> None:
        tokens = [f"{FLOW_PREFIX}slow-{uuid.uuid4().hex}" for _ in range(AT_ONCE + BEHIND)]
        async for answer in self._on(node, do="submit", flow=self._flow, tokens=tokens):
            run = BackgroundRun(answer["job"], answer["token"], time.time(), node=node.name)
            self.runs.append(run)
        accepted = sum(run.node == node.name for run in self.runs)
        if accepted < len(tokens):
            raise BacklogError(f"LangFlow on {node.name} took {accepted} of {len(tokens)} runs")

    async def _on(self, node: Node, **options: Any) -> AsyncIterator[dict[str, Any]]:
        """Run `node_runs.py` on a node and yield its output; the API key is passed on standard input."""
        url = f"http://{node.cluster_address}:{PORT}"
        source = remote_scripts.source("node_runs")
        text = json.dumps({"url": url, "key": self.api.key, **options})
        program = f"{source}\nmain({text!r})\n"
        async for line in self.remote.stream(node, "python3 -u -", program):
            with contextlib.suppress(ValueError):
                yield json.loads(line)

    async def _await_started(self) -> None:
        """Wait until both LangFlows execute `AT_ONCE` runs, and mark the queued runs."""
        places = {run.node for run in self.runs}
        limit = time.monotonic() + BEGIN_S
        while time.monotonic() < limit:
            states = await asyncio.gather(*(self.api.background_state(r.job) for r in self.runs))
            for run, state in zip(self.runs, states, strict=True):
                run.waiting = state == "queued"
            working = [
                run.node
                for run, state in zip(self.runs, states, strict=True)
                if state == "in_progress"
            ]
            if all(working.count(place) == AT_ONCE for place in places):
                return
            await asyncio.sleep(POLL_S)
        raise BacklogError(f"the slow runs did not begin within {BEGIN_S:g} s")

    async def _read(self, node: Node) -> None:
        """Read the events of one running and one queued run of the target through another LangFlow."""
        chosen = [next(run for run in self.mine if run.waiting is waits) for waits in (False, True)]
        self.readers = [Reader(run.job, node.name) for run in chosen]
        jobs = [reader.job for reader in self.readers]
        with contextlib.suppress(RemoteError, OSError):
            async for answer in self._on(node, do="read", jobs=jobs, seconds=READ_S):
                (reader,) = [reader for reader in self.readers if reader.job == answer["job"]]
                reader.attached = reader.attached or answer.get("attached")
                reader.ended = answer.get("ended")
                reader.error, reader.last = answer.get("error", ""), answer.get("last", "")

    async def retry(self) -> None:
        """See `Backlog.retry`."""
        jobs = await asyncio.gather(*(self._resubmit(run) for run in self.mine))
        for run, job in zip(self.mine, jobs, strict=True):
            run.retried = job

    async def _resubmit(self, run: BackgroundRun) -> str:
        """Resubmit a run until it is accepted; return the job id, or "" on timeout."""
        limit = time.monotonic() + TIMEOUT_S
        while time.monotonic() < limit:
            with contextlib.suppress(httpx.HTTPError, OSError, ValueError, KeyError):
                answer = await self.api.submit_background(run.token, self._flow)
                return str(answer.json()["job_id"])
            await asyncio.sleep(POLL_S)
        return ""

    async def start_over(self) -> None:
        """Resubmit the runs that were cancelled before they started.

        If a run was cancelled before `retry`, that retry already created the new run.
        """
        for run in self.mine:
            if run.waiting and run.state == "cancelled":
                same = run.retried in (run.job, "", None)
                job = await self._resubmit(run) if same else str(run.retried)
                if job:
                    self.runs.append(BackgroundRun(job, run.token, time.time()))

    async def stop(self) -> None:
        """See `Backlog.stop`."""
        await tasks.end(self._tasks)
