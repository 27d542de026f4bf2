"""Occupy every background slot before the fault, and queue more runs on the target.

The queue is shared, so runs wait only while all LangFlows are busy. After the fault, the client resubmits the queued
runs with their idempotency keys. The first answer shows that the database serves, and the callback server then lets half of the
healthy nodes' runs end, which makes room. The other runs go on until after the undo.

Without a callback server, the runs sleep for a fixed time and stored messages count their executions.
"""

from __future__ import annotations

import asyncio
import contextlib
import json
import time
import uuid
from collections.abc import AsyncIterator, Callable
from dataclasses import replace
from typing import Any

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.drills import tasks
from langflow_ha.drills.api import flows
from langflow_ha.drills.api.http import FLOW_PREFIX, Api
from langflow_ha.drills.clients import verify
from langflow_ha.drills.clients.heavy import follow
from langflow_ha.drills.judge import Evidence
from langflow_ha.drills.model import DEFINITE, BackgroundRun, BudgetKind, Drill, Reader
from langflow_ha.drills.runs import lost
from langflow_ha.drills.runs.client import FAILURES, CountedRuns, Runs, RunsError
from langflow_ha.drills.runs.flow import MAX_SECONDS
from langflow_ha.node import archive

PORT = 7860
AT_ONCE = 5
"""Runs that one LangFlow executes concurrently by default (`langflow_background_concurrency`)."""
MAX_RUNS = 300
SLOW_S = 40
"""Duration of a run without a callback server."""
BEGIN_S = 120.0
"""Timeout for filling the slots."""
FULL_S = 4.0
"""All slots are taken if no queued run is claimed for this long."""
POLL_S = 1.0
RETRY_S = 2.0
"""Timeout of the first resubmission, which may go to the lost node."""
OUTLAST_S = 20.0
"""How long runs go on after the recovery: longer than a lease, so that a wrong verdict has time to show."""
END_S = 120.0
"""Timeout for runs to end once they may."""
READ_S = 100.0
"""Read timeout of an event stream. LangFlow sends a keep-alive every 15 s."""


class BacklogError(Exception):
    """The background runs could not be set up; the message says why."""


def slow_flow(seconds: int = SLOW_S) -> dict[str, Any]:
    """Return an echo flow whose input component sleeps for `seconds` after storing its message."""
    return flows.echo_that("import asyncio", f"await asyncio.sleep({seconds})")


async def _until(condition: Callable[[], bool], seconds: float) -> None:
    limit = time.monotonic() + seconds
    while time.monotonic() < limit:
        if condition():
            return
        await asyncio.sleep(POLL_S / 4)


class Backlog:
    """The empty backlog of a cluster without LangFlow."""

    uncounted = ""
    """Why there is no callback server."""

    async def fill(
        self, drill: Drill, targets: tuple[str, ...], counted_runs: CountedRuns | None
    ) -> None:
        """Submit runs until some stay queued. Raises BacklogError."""
        if drill.budget.kind is BudgetKind.SETTLED:
            raise BacklogError("this cluster has no LangFlow")

    @property
    def settled(self) -> bool:
        """Whether the fault has lasted long enough for the runs."""
        return True

    def after_fault(self) -> None:
        """Start to resubmit the queued runs and to poll all states."""

    def after_undo(self) -> None:
        """Start the wait after which the remaining runs may end."""

    async def finish(self, evidence: Evidence) -> Evidence:
        """Wait for the runs and add them to the evidence."""
        return evidence

    async def stop(self) -> None:
        """Stop polling, and remove the callback server and its user."""


class LangflowBacklog(Backlog):
    """The runs of one repetition."""

    def __init__(self, site: Site, remote: Remote, api: Api) -> None:
        self.site = site
        self.remote = remote
        self.api = api
        self.runs: list[BackgroundRun] = []
        self.readers: list[Reader] = []
        self._nodes = [node for node in site.nodes if "langflow" in node.groups]
        self._targets: tuple[str, ...] = ()
        self._timed = self._frozen = False
        self._counted_runs: Runs | None = None
        self._flow = ""
        self._bodies: dict[str, dict[str, Any]] = {}
        self._tasks: list[asyncio.Task[None]] = []
        self._ending: list[asyncio.Task[None]] = []
        self._stack = contextlib.AsyncExitStack()

    async def fill(
        self, drill: Drill, targets: tuple[str, ...], counted_runs: CountedRuns | None
    ) -> None:
        """See `Backlog.fill`. Only a drill whose budget is about runs has any without a callback server."""
        self._targets = targets
        self._timed = drill.budget.kind is BudgetKind.SETTLED
        self._frozen = drill.fault.endswith("_frozen")
        self._nodes.sort(key=lambda node: node.name not in targets)
        if self._timed and (len(self._nodes) < 2 or self._nodes[0].name not in targets):
            raise BacklogError("the target has the only LangFlow, or none")
        try:
            self._counted_runs = await self._callback_server(counted_runs)
            self.api = self._counted_runs.api
        except RunsError as error:
            self.uncounted = str(error)
            if not self._timed:
                return
        try:
            async with asyncio.timeout(BEGIN_S):
                await self._saturate()
        except TimeoutError:
            raise BacklogError(f"the slow runs did not begin within {BEGIN_S:g} s") from None
        except (*FAILURES, RemoteError) as error:
            raise BacklogError(f"{error}" or type(error).__name__) from error
        if self._counted_runs and self._timed:
            if not self._exposed:
                raise BacklogError("the target executes none of the runs")
            self._tasks.append(asyncio.create_task(self._read(self._nodes[-1])))
            await asyncio.sleep(POLL_S)

    async def _callback_server(self, counted_runs: CountedRuns | None) -> Runs:
        if not counted_runs:
            raise RunsError("there is no callback server")
        runs = await self._stack.enter_async_context(counted_runs())
        if runs.probed_from not in (node.name for node in self._nodes):
            raise RunsError(
                f"flows reach this machine from {runs.probed_from}, which hides their node; "
                "exempt this machine from the proxy or NAT"
            )
        return runs

    @property
    def _queued(self) -> list[BackgroundRun]:
        return [run for run in self.runs if run.waiting]

    @property
    def _exposed(self) -> list[BackgroundRun]:
        """The runs that the targets execute."""
        return [run for run in self.runs if run.node in self._targets]

    async def _saturate(self) -> None:
        if not self._counted_runs:
            # No stock component sleeps.
            self.api = self.api.admin
            name = f"{FLOW_PREFIX}slow-{uuid.uuid4().hex}"
            self.api.made.add(name)
            self._flow = await self.api.import_flow(name, document=slow_flow())
        await asyncio.gather(*(self._submit(node) for node in self._nodes))
        while True:
            await self._submit(self._nodes[0])
            await self._await_full()
            if self._queued:
                break
            if len(self.runs) >= MAX_RUNS:
                raise BacklogError(f"none of {len(self.runs)} runs had to wait")
        self._release(self._queued)

    def _new_body(self) -> dict[str, Any]:
        if runs := self._counted_runs:
            return runs.request(runs.new("background", seconds=MAX_SECONDS))[1]
        token = f"{FLOW_PREFIX}slow-{uuid.uuid4().hex}"
        named = dict.fromkeys(("input_value", "session_id", "idempotency_key"), token)
        return {"flow_id": self._flow, "mode": "background", **named}

    async def _submit(self, node: Node) -> None:
        bodies = [self._new_body() for _ in range(AT_ONCE)]
        self._bodies |= {body["idempotency_key"]: body for body in bodies}
        answers = [answer async for answer in self._on(node, do="submit", bodies=bodies)]
        for answer in answers:
            self.runs.append(
                BackgroundRun(answer["job"], answer["token"], time.time(), waiting=True)
            )
            if self._counted_runs:
                seen = self._counted_runs.callbacks.runs[answer["token"]]
                seen.status, seen.job, seen.node = 200, answer["job"], node.name
        if len(answers) < AT_ONCE:
            raise BacklogError(f"LangFlow on {node.name} took {len(answers)} of {AT_ONCE} runs")

    async def _on(self, node: Node, **options: Any) -> AsyncIterator[dict[str, Any]]:
        """Run `drill-runs` on a node and yield its output; the API key is passed on standard input."""
        url = f"http://{node.cluster_address}:{PORT}"
        text = json.dumps({"url": url, "key": self.api.key, **options})
        program = archive.as_source("drill-runs", text)
        async for line in self.remote.stream(node, "python3 -u -", program):
            with contextlib.suppress(ValueError):
                yield json.loads(line)

    async def _await_full(self) -> None:
        """Wait until all runs have started, or some have and the others stay queued."""
        changed_at = time.monotonic()
        while self._queued:
            polled_at = time.monotonic()
            for run in self._queued:
                if not await self._stays_queued(run):
                    changed_at = time.monotonic()
            if polled_at - changed_at >= FULL_S and len(self._queued) < len(self.runs):
                return
            await asyncio.sleep(POLL_S)

    async def _stays_queued(self, run: BackgroundRun) -> bool:
        """Tell whether LangFlow reports the run as queued, and note its start."""
        if self._counted_runs and (nodes := self._counted_runs.callbacks.runs[run.token].ran_on):
            run.waiting, run.node = False, nodes[0]
            return False
        state = await self._state(run)
        if not self._counted_runs and state == "in_progress":
            run.waiting = False
        return state == "queued"

    async def _state(self, run: BackgroundRun) -> str:
        with contextlib.suppress(*FAILURES):
            return await self.api.background_state(run.job)
        return ""

    async def _read(self, node: Node) -> None:
        """Read the events of one running and one queued run of the target through another LangFlow."""
        jobs = [self._exposed[0].job, self._queued[-1].job]
        self.readers = [Reader(job, node.name) for job in jobs]
        with contextlib.suppress(RemoteError, OSError):
            async for answer in self._on(node, do="read", jobs=jobs, seconds=READ_S):
                (reader,) = [reader for reader in self.readers if reader.job == answer["job"]]
                reader.attached = reader.attached or answer.get("attached")
                reader.ended = answer.get("ended")
                reader.error, reader.last = answer.get("error", ""), answer.get("last", "")

    def _release(self, runs: list[BackgroundRun]) -> None:
        if self._counted_runs:
            for run in runs:
                self._counted_runs.callbacks.release(run.token)

    @property
    def settled(self) -> bool:
        """See `Backlog.settled`."""
        awaited = self._queued + (self._exposed if self._timed else [])
        return all(run.state in DEFINITE for run in awaited)

    def after_fault(self) -> None:
        """See `Backlog.after_fault`."""
        self._tasks += [asyncio.create_task(self._follow(run)) for run in self.runs]
        self._tasks.append(asyncio.create_task(self._retry()))

    async def _follow(self, run: BackgroundRun) -> None:
        measured = self._timed and (run.node in self._targets or not self._counted_runs)
        every_s = POLL_S if measured else 5 * POLL_S
        # Spread the polls, so that they do not come as a burst during the failover.
        await asyncio.sleep(every_s * (1 + self.runs.index(run) / len(self.runs)))
        await follow(self.api, run, every_s)
        # A run that was failed but goes on now reports its end. A frozen process learns the verdict too late.
        if not self._frozen:
            self._release([run])

    async def _retry(self) -> None:
        # Not the executing runs: a failed run frees its key, so the retry would rightly start it again.
        for run in self._queued:
            limit = RETRY_S
            while not run.retried:
                try:
                    answer = await self.api.http.post(
                        "/api/v2/workflows",
                        headers={"x-api-key": self.api.key},
                        json=self._bodies[run.token],
                        timeout=limit,
                    )
                    run.retried = str(answer.json()["job_id"])
                except FAILURES:
                    limit += POLL_S / 2
                    await asyncio.sleep(POLL_S / 2)
            healthy = [n for n in self._nodes if n.name not in self._targets] or self._nodes
            for node in healthy:
                executing = [other for other in self.runs if other.node == node.name]
                self._release(executing[: max(1, len(executing) // 2)])

    def after_undo(self) -> None:
        """See `Backlog.after_undo`."""
        if self._counted_runs:
            self._ending.append(asyncio.create_task(self._outlast()))

    async def _outlast(self) -> None:
        await _until(lambda: all(run.state in DEFINITE for run in self._queued), END_S)
        await asyncio.sleep(OUTLAST_S)
        self._release(self.runs)
        # Time for a run to show that it went on.
        await asyncio.sleep(3 * POLL_S)

    async def finish(self, evidence: Evidence) -> Evidence:
        """See `Backlog.finish`."""
        if not self.runs:
            return replace(evidence, uncounted=self.uncounted or evidence.uncounted)
        await asyncio.gather(*self._ending)
        await _until(lambda: all(run.state in DEFINITE for run in self.runs), END_S)
        if self._counted_runs:
            for run in self.runs:
                run.later = await self._state(run)
                run.executions = len(self._counted_runs.callbacks.runs[run.token].starts)
        else:
            await verify.settle(self.api, self.runs, 0)
            for run in self.runs:
                if not run.waiting and run.state != "completed":
                    # Only a callback server can tell where a run executed.
                    run.node = self._targets[0]
        return replace(
            evidence,
            runs=[*evidence.runs, *self.runs],
            readers=self.readers,
            counted_runs=self._counted_runs.all if self._counted_runs else (),
            uncounted=self.uncounted,
            listed=await lost.listed(self.site, self.remote),
        )

    async def stop(self) -> None:
        """See `Backlog.stop`."""
        await tasks.end(self._tasks)
        await tasks.end(self._ending)
        await self._stack.aclose()
