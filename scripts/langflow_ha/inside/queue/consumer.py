"""Claim runs at the rate that this process can take, keep their heartbeats, and wait for them at a stop."""

import asyncio
import os
import threading
import time
from collections import deque
from collections.abc import Awaitable, Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import Context
from functools import cache

from langflow_ha.inside.config.settings import WEBHOOK, Settings, settings
from langflow_ha.inside.config.site_secrets import environment
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.logs.log_lines import chain, described
from langflow_ha.inside.queue import failures, tasks, turns
from langflow_ha.inside.queue.model import CURRENT, SIDE, USER_CANCELLED, Run
from langflow_ha.inside.queue.node import Report, read_control
from langflow_ha.inside.queue.rate_limit import ClaimRateLimit
from langflow_ha.inside.queue.store import Store

Execute = Callable[[Run], Awaitable[None]]
Select = Callable[[list[turns.Lane]], list[turns.Lane]]

POLL_SECONDS, TICK_SECONDS, LOG_SECONDS = 1.0, 0.5, 15.0
# A build is answered before it becomes a job.
QUIET_SECONDS = 2.0


class Consumer:
    """The queue's consumer in one process."""

    def __init__(self, store: Store, settings: Settings) -> None:
        self.store, self.settings = store, settings
        self._runs: dict[str, Run] = {}
        self._preferred: deque[str] = deque(maxlen=100)
        self._served: dict[str, float] = {}
        self._wake = asyncio.Event()
        self._rate_limit = ClaimRateLimit()
        self._tasks: list[asyncio.Task[None]] = []
        self._executors: Mapping[str, Execute] = {}
        self._select: Select | None = list
        self._claiming = False
        self._stop_at: float | None = None
        self._log_at = 0.0
        self._renewed_at = time.monotonic()

    @property
    def started(self) -> bool:
        return bool(self._tasks)

    @property
    def runs(self) -> list[Run]:
        # A copy, because other threads read and add runs.
        return list(self._runs.values())

    def start(self, executors: Mapping[str, Execute]) -> None:
        loop = asyncio.get_running_loop()
        self._executors = executors
        self._tasks = [
            tasks.start_task("consumer", self._consume),
            tasks.start_task("report", self._watch),
        ]
        tasks.start_thread("heartbeats", lambda: self._beat(loop))

    def consume(self, select: Select | None) -> None:
        """Claim from the lanes that `select` returns from now on, or nothing."""
        self._select = select
        self._wake.set()

    def wake(self, preferred: str | None = None) -> None:
        """Look at the queue, because a run was submitted. A `preferred` job goes before older ones."""
        self._rate_limit.submitted(time.monotonic())
        if preferred:
            self._preferred.append(preferred)
        self._wake.set()

    @contextmanager
    def attached(self, job: str, flow: str) -> Iterator[Run]:
        """Give heartbeats to a job that does not come from the queue, and make a stop wait for it."""
        run = self._runs[job] = Run(job, flow)
        outer = CURRENT.set(CURRENT.get() or run)
        # A task of another thread's event loop cannot be cancelled from here.
        if threading.current_thread() is threading.main_thread():
            run.task = asyncio.current_task()
        try:
            yield run
        finally:
            run.ending = True
            self._runs.pop(job, None)
            CURRENT.reset(outer)

    def ending(self, job: str) -> None:
        """Note that a job without a claim is writing its last status."""
        if run := self._runs.get(job):
            run.ending = True

    def keep_alive(self, job: str) -> None:
        """Give heartbeats to a job that a run has started on the side, until `let_go` or the end of the current task."""
        if job not in self._runs and (task := asyncio.current_task()):
            self._runs[job] = Run(job, outer.flow if (outer := CURRENT.get()) else "", SIDE)
            task.add_done_callback(lambda _: self.let_go(job))

    def let_go(self, job: str) -> None:
        if (run := self._runs.get(job)) and run.kind == SIDE:
            del self._runs[job]

    def cancel(self, job: str) -> bool:
        """Stop a run for its user, if it executes here."""
        run = self._runs.get(job)
        if not run or not run.claim or not run.task or run.ending:
            return False
        run.ending = True
        return run.task.cancel(USER_CANCELLED)

    def interrupt(self, job: str, reason: str) -> None:
        """Keep a queued run's request for a retry, when that run fails."""
        if run := self._runs.get(job):
            run.interrupted = reason

    async def stop(self) -> None:
        """Claim nothing more and wait for the runs. The time limit counts from the first call."""
        busy_at = time.monotonic()
        self._stop_at = self._stop_at or busy_at + self.settings.stop_seconds
        while (now := time.monotonic()) < min(self._stop_at, busy_at + QUIET_SECONDS) or (
            self._runs and now < self._stop_at
        ):
            if self._claiming:
                busy_at = now
            if (runs := self.runs) and now >= self._log_at:
                names = ", ".join(f"{run.job} ({run.kind})" for run in runs[:10])
                log(
                    f"the stop waits up to {self._stop_at - now:.0f} s for {len(runs)} runs: {names}"
                )
                self._log_at = now + LOG_SECONDS
            await asyncio.sleep(0.05)
        for run in self.runs:
            self._abandon(run, "it did not finish within langflow_graceful_timeout")

    async def _consume(self) -> None:
        failing = False
        while self._stop_at is None:
            self._wake.clear()
            started = False
            try:
                started, failing = bool(self._select and await self.claim(self._select)), False
            except OSError as error:
                if not failing:
                    log(f"cannot claim runs: {error}")
                failing = True
            if started:
                await self._rate_limit.wait()
            else:
                # In Python 3.11, wait_for loses a cancellation that comes together with the event.
                with suppress(TimeoutError):
                    async with asyncio.timeout(POLL_SECONDS):
                        await self._wake.wait()

    async def claim(self, select: Select) -> bool:
        """Start the next run of each kind, and tell whether there was one."""
        control = read_control(self.settings)
        if control.drained or not control.claim or self._stop_at:
            select([])
            return False
        started, self._claiming = False, True
        try:
            waiting = select(await self.store.lanes())
            self._served = {lane.user: self._served.get(lane.user, 0.0) for lane in waiting}
            for kind, slots in self.settings.slots.items():
                runs = [run for run in self.runs if run.kind == kind]
                of_kind = [lane for lane in waiting if lane.kind == kind]
                if not (lanes := turns.in_turn(of_kind, slots, runs, self._served)):
                    continue
                job = self._preferred.popleft() if self._preferred and kind == WEBHOOK else None
                if job:
                    self._wake.set()
                if run := await self.store.claim(lanes, list(self._runs), job):
                    self._served[run.user], started = time.monotonic(), True
                    self._launch(run, self._executors[kind])
        finally:
            self._claiming = False
        return started

    def _launch(self, run: Run, execute: Execute) -> None:
        async def work() -> None:
            CURRENT.set(run)
            try:
                await execute(run)
            except Exception as error:
                if run.ending or failures.is_outage(error):
                    raise
                log("\n".join([f"the run {run.job} has failed:", *described(chain(error))]))
                await self.store.fail(run, error)

        def ended(task: asyncio.Task[None]) -> None:
            del self._runs[run.job]
            self._wake.set()
            if not task.cancelled() and (error := task.exception()):
                # Its heartbeats end, so langflow-ha-runs lists it, and an operator can retry it.
                log(f"gave up the run {run.job}: {type(error).__name__}")

        self._runs[run.job] = run
        # An empty context, so that no run inherits another user's identity.
        run.task = asyncio.create_task(work(), context=Context())
        run.task.add_done_callback(ended)

    async def _watch(self) -> None:
        """Report the runs, and stop them before the majority declares this node dead. Needs no database."""
        report = Report(self.settings.runtime_directory)
        while True:
            control = read_control(self.settings)
            report.write(self.runs, control.drained and not self._claiming)
            silent_for = time.monotonic() - self._renewed_at
            if control.fence and silent_for > 2 * self.settings.heartbeat_seconds:
                for run in self.runs:
                    self._abandon(run, "this node is cut off from the cluster")
            await asyncio.sleep(TICK_SECONDS)

    def _beat(self, loop: asyncio.AbstractEventLoop) -> None:
        while not loop.is_closed() and threading.main_thread().is_alive():
            with suppress(OSError):
                runs = [run for run in self.runs if not run.abandoned]
                if runs and (doubtful := self.store.renew(runs)):
                    asyncio.run_coroutine_threadsafe(self._follow(doubtful), loop)
                self._renewed_at = time.monotonic()
            time.sleep(self.settings.heartbeat_seconds)

    async def _follow(self, runs: list[Run]) -> None:
        """Stop the runs that were declared lost, or that a user stopped through another node."""
        # After an error, the next heartbeat asks again.
        with tasks.reported("statuses"), suppress(OSError):
            statuses = await self.store.statuses(runs)
            for run in runs:
                if run.job not in statuses:
                    self._abandon(run, "it was declared lost")
                elif statuses[run.job] == "cancelled":
                    self.cancel(run.job)

    def _abandon(self, run: Run, reason: str) -> None:
        if run.task and not run.ending and run.task.cancel():
            run.ending = run.abandoned = True
            log(f"gave up the run {run.job}: {reason}")


@cache
def consumer() -> Consumer:
    """Return this process's consumer."""
    store = Store(environment["LANGFLOW_DATABASE_URL"], settings(), settings().direct_port)
    return Consumer(store, settings())


os.register_at_fork(after_in_child=consumer.cache_clear)
