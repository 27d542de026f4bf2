"""A worker's side of its role: wait as the spare, serve everyone, serve one isolated run at a time, or retire."""

import asyncio
import os
import random
import socket
import sys
import time
import traceback
from collections.abc import Callable
from contextlib import suppress
from inspect import isawaitable
from typing import Any, NamedTuple

from langflow_ha.inside.config.settings import directory
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.queue import tasks
from langflow_ha.inside.queue.consumer import consumer
from langflow_ha.inside.queue.turns import Lane
from langflow_ha.inside.state.flows import ISOLATED
from langflow_ha.inside.supervisor.builds import end_builds
from langflow_ha.inside.supervisor.in_flight import InFlight
from langflow_ha.inside.supervisor.incidents import Incident, IncidentStore, Loss
from langflow_ha.inside.supervisor.metrics import Metrics
from langflow_ha.inside.supervisor.scoreboard import Phase, Role, Scoreboard
from langflow_ha.inside.supervisor.status_file import StatusFile
from langflow_ha.inside.supervisor.tracking import Tracker

TICK_SECONDS, POLL_SECONDS = 0.1, 1.0
IDLE_SECONDS = 60.0
"""An isolated worker that has had no run for this long gives its memory back."""
QUIET_SECONDS = 2.0
LINGER_SECONDS = 30
"""How long a retired worker without runs still serves downloads and live feeds."""


class Sockets(NamedTuple):
    """The master opens these, so that no worker's end closes them."""

    isolated: socket.socket
    metrics: socket.socket | None

    @classmethod
    def open(cls) -> "Sockets":
        from langflow.services.deps import get_settings_service

        settings, path = get_settings_service().settings, directory() / "isolated.sock"
        path.unlink(missing_ok=True)
        isolated, metrics = socket.create_server(str(path), family=socket.AF_UNIX), None
        isolated.setblocking(False)
        if settings.prometheus_enabled:
            try:
                metrics = socket.create_server(("", settings.prometheus_port))
                metrics.setblocking(False)
            except OSError as error:
                log(f"cannot serve metrics: {error}", "workers")
        return cls(isolated, metrics)


class LeaderTask:
    """A background service of LangFlow's that only shared workers run."""

    def __init__(self, start: Callable[[], Any]) -> None:
        self._start = start
        self._running: Any = None

    async def start(self) -> None:
        started = self._start()
        self._running = await started if isawaitable(started) else started

    async def stop(self) -> None:
        running, self._running = self._running, None
        if running:
            await running.stop()


class Worker:
    """There is one in each worker."""

    def __init__(self, scoreboard: Scoreboard, sockets: Sockets, workers: int) -> None:
        self.scoreboard, self._sockets, self.several = scoreboard, sockets, workers > 1
        self.tracker = Tracker(scoreboard, lambda job, reason: consumer().interrupt(job, reason))
        self.in_flight = InFlight(scoreboard)
        self.leader_tasks: list[LeaderTask] = []
        self.status = StatusFile()
        self.restricted: dict[str, str] = {}
        """The isolated and paused flows. An isolated worker knows of none, because it runs what it gets."""
        self.writes = 0
        """The requests in progress that may start a run or change something."""
        self.flow = ""
        """The flow of the last run."""
        self._stored: dict[str, str] = {}
        self._polled_at = self._renewed_at = 0.0
        self._unrecorded = self._ended_builds = 0
        self._metrics = Metrics(sockets.metrics, several=self.several)

    async def serve(self, server: Any, listeners: list[socket.socket]) -> None:
        """Follow the worker's role, and end uvicorn's `server` after it."""

        def protocol() -> Any:
            state = {"server_state": server.server_state, "app_state": server.lifespan.state}
            return server.config.http_protocol_class(config=server.config, **state)

        own = self.scoreboard.from_worker
        try:
            await self.tracker.install()
            # Unlike Python's own generator, NumPy's is not seeded again by a fork.
            if generator := sys.modules.get("numpy.random"):
                generator.seed()
            own.phase = Phase.READY
            while self.scoreboard.role is Role.SPARE:
                await asyncio.sleep(TICK_SECONDS)
            if self.scoreboard.role is Role.SHARED:
                await self._serve_shared(server, protocol, listeners)
            else:
                await self._serve_isolated(server, protocol)
            own.phase = Phase.LEAVING
            await self._retire(server)
        except Exception:
            log(f"the worker {os.getpid()} gives up: {traceback.format_exc()}", "workers")
        finally:
            # The master must see that a start has failed.
            if own.phase != Phase.STARTING:
                own.phase = Phase.STOPPING
            with tasks.reported("metrics"):
                self._metrics.save()
        server.should_exit = True

    async def _serve_shared(
        self, server: Any, protocol: Callable[[], Any], listeners: list[socket.socket]
    ) -> None:
        loop = asyncio.get_running_loop()
        following = tasks.start_task("incidents", self._follow_incidents)
        # The database may be away, and pages do not need it.
        deadline = time.monotonic() + 0.5
        while not self._polled_at and time.monotonic() < deadline:
            await asyncio.sleep(0.01)
        for listener in listeners:
            backlog = server.config.backlog
            server.servers.append(
                await loop.create_server(protocol, sock=listener, backlog=backlog)
            )
        if self.several:
            path = directory() / f"worker-{os.getpid()}.sock"
            server.servers.append(await loop.create_unix_server(protocol, path))
        consumer().consume(self._for_shared)
        self._metrics.start()
        for task in self.leader_tasks:
            await task.start()
        while self.scoreboard.role is Role.SHARED:
            self._read_status()
            self.scoreboard.from_worker.failures = len(tasks.failures)
            await asyncio.sleep(2 * TICK_SECONDS)
        following.cancel()

    def _read_status(self) -> None:
        """An incident counts on this node at once, also while the database is away."""
        self.status = StatusFile.read()
        recorded = max(self.status.recorded, self.scoreboard.from_worker.recorded)
        new = {i.flow: ISOLATED for i in self.status.incidents if i.number > recorded}
        self.restricted = new | self._stored
        for loss in self.status.losses:
            if loss.number > self._ended_builds:
                self._ended_builds = loss.number
                with tasks.reported("builds"):
                    end_builds(loss.builds)

    async def _follow_incidents(self) -> None:
        """Do the master's work in the database, and read what the other nodes have found."""
        store, own = consumer().store, self.scoreboard.from_worker
        self._read_status()
        while True:
            with suppress(OSError):
                news: list[Incident | Loss] = [*self.status.incidents, *self.status.losses]
                for new in sorted(news, key=lambda new: new.number):
                    if new.number > max(self.status.recorded, own.recorded):
                        await self._record(new)
                        own.recorded = new.number
            with suppress(OSError):
                if self.status.silent and time.monotonic() >= self._renewed_at + POLL_SECONDS:
                    await store.renew_for(self.status.silent)
                    self._renewed_at = time.monotonic()
            if time.monotonic() >= self._polled_at + POLL_SECONDS:
                with suppress(OSError):
                    self._stored = await _incidents().restricted()
                    own.polls += 1
                    self._read_status()
                self._polled_at = time.monotonic()
            await asyncio.sleep(2 * TICK_SECONDS)

    async def _record(self, new: Incident | Loss) -> None:
        try:
            if isinstance(new, Loss):
                await _incidents().record_loss(new)
            else:
                await _incidents().record(new)
                self._stored.setdefault(new.flow, ISOLATED)
        except OSError as error:
            if new.number != self._unrecorded:
                self._unrecorded = new.number
                log(f"cannot record an incident yet: {error}", "workers")
            raise

    def _for_shared(self, lanes: list[Lane]) -> list[Lane]:
        isolated = any(lane.restriction == ISOLATED for lane in lanes)
        self.scoreboard.from_worker.wants_isolation = isolated
        return [lane for lane in lanes if not lane.restriction and lane.flow not in self.restricted]

    async def _serve_isolated(self, server: Any, protocol: Callable[[], Any]) -> None:
        """Take one request or one queued run at a time. Chance decides, because a killed worker forgets whose turn it is."""
        own, master = self.scoreboard.from_worker, self.scoreboard.from_master
        idle_since, claim_at = time.monotonic(), 0.0

        async def accept() -> bool:
            with suppress(BlockingIOError):
                client, _ = self._sockets.isolated.accept()
                await asyncio.get_running_loop().connect_accepted_socket(protocol, client)
                return True
            return False

        async def claim() -> bool:
            nonlocal claim_at
            with suppress(OSError):
                if time.monotonic() >= claim_at and await consumer().claim(_one_isolated):
                    return True
            claim_at = max(claim_at, time.monotonic()) + POLL_SECONDS * (
                time.monotonic() >= claim_at
            )
            return False

        while (
            self.scoreboard.role is Role.ISOLATED and time.monotonic() < idle_since + IDLE_SECONDS
        ):
            own.failures = len(tasks.failures)
            findings, self.flow = master.findings, ""
            first, second = random.sample([accept, claim], 2)
            if not (await first() or await second()):
                await asyncio.sleep(TICK_SECONDS / 2)
                continue
            own.busy = True
            while server.server_state.connections or self.writes or consumer().runs:
                await asyncio.sleep(0.02)
            self._metrics.save()
            if self.flow and master.findings == findings:
                with suppress(OSError):
                    await _incidents().count_clean_run(self.flow)
            own.busy, idle_since = False, time.monotonic()

    async def _retire(self, server: Any) -> None:
        """Take no more work, and wait for the runs however long they take."""
        consumer().consume(None)
        self._metrics.stop()
        for listener in server.servers:
            listener.close()
        for connection in list(server.server_state.connections):
            # This would cut a WebSocket at once. A connection that has just been accepted gets its answer.
            if getattr(connection, "cycle", None):
                connection.shutdown()
        for task in self.leader_tasks:
            await task.stop()
        busy_at = time.monotonic()
        while time.monotonic() < busy_at + QUIET_SECONDS:
            if self.writes or consumer().runs:
                busy_at = time.monotonic()
            await asyncio.sleep(TICK_SECONDS)
        server.config.timeout_graceful_shutdown = LINGER_SECONDS


def _incidents() -> IncidentStore:
    return IncidentStore(consumer().store.connection)


def _one_isolated(lanes: list[Lane]) -> list[Lane]:
    isolated = [lane for lane in lanes if lane.restriction == ISOLATED]
    random.shuffle(isolated)
    return [lane for lane in isolated if lane.kind == isolated[0].kind]


_next: Worker | None = None
_master = 0


def prepare(scoreboard: Scoreboard, sockets: Sockets, workers: int) -> None:
    """The master calls this before each fork."""
    global _next, _master
    _next, _master = Worker(scoreboard, sockets, workers), os.getpid()


def current() -> Worker | None:
    """Return this process's worker, or None if the supervisor has not forked it."""
    return _next if _master == os.getppid() else None
