"""Main loop: gather, decide, act. A daemon that is dead, frozen or lacks evidence closes nothing."""

from __future__ import annotations

from collections.abc import Iterable
from pathlib import Path
from typing import Protocol

from langflow_ha.node.background_runs import events
from langflow_ha.node.background_runs.config import Config, Secrets
from langflow_ha.node.background_runs.database import Database
from langflow_ha.node.background_runs.decide import decide
from langflow_ha.node.background_runs.gather import probes_for, running_start
from langflow_ha.node.background_runs.langflow import Closer, signer
from langflow_ha.node.background_runs.model import Closing, Decision, State
from langflow_ha.node.background_runs.snapshot import Snapshot, metrics_text, status_json
from langflow_ha.node.probing.board import Board, start
from langflow_ha.node.probing.hosts import Suspects
from langflow_ha.node.probing.model import Observation
from langflow_ha.node.runtime.clock import Clock, boottime
from langflow_ha.node.runtime.journal import Journal
from langflow_ha.node.runtime.loop import Loop
from langflow_ha.node.runtime.pages import JSON, TEXT, PageServer

_PULSE = 0.5
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""


class Closes(Protocol):
    """The part of `Closer` that the loop uses. Tests replace it with a fake."""

    def order(self, closings: Iterable[Closing]) -> None: ...
    def results(self) -> list[Observation]: ...


class Daemon:
    """The daemon of one node. `step` is one iteration, and `run` repeats it until shutdown."""

    def __init__(self, config: Config, board: Board, suspects: Suspects, closer: Closes) -> None:
        self._config = config
        self._board = board
        self._suspects = suspects
        self._closer = closer
        self._last: Decision | None = None
        self.journal = Journal(Path(config.journal), config.journal_bytes, config.node)
        self._closed = self._failed = 0

    def step(self, clock: Clock) -> Snapshot:
        """Wait up to one tick for observations, decide, act, and return the snapshot to publish."""
        observations = self._board.collect(self._config.limits.tick)
        # Read this after the observations, so that it is at least as new as any invocation that accepted one of their runs.
        own_start = running_start(Path(self._config.invocation))
        before = self._last
        new = decide(
            self._config, before.state if before else State(), observations, own_start, clock()
        )
        self._last = new
        self._suspects.names = new.verdict.suspects
        for event in events.transitions(before, new):
            self.journal.record(event)
        for result in self._closer.results():
            self._closed += result.ok
            self._failed += not result.ok
            self.journal.record(events.attempt(result))
        self._closer.order(new.verdict.close)
        return Snapshot(
            self._config, new, own_start, self._closed, self._failed, self.journal.dropped
        )


def run(config: Config, secrets: Secrets) -> None:
    """Run until SIGTERM or SIGINT."""
    loop, timeout, suspects = Loop(), config.limits.timeout, Suspects()
    database = Database(secrets.database, timeout)
    # Try the local LangFlow first, because it needs no network.
    hosts = sorted(config.langflows, key=lambda host: (host.name != config.node, host.name))
    addresses = [host.addresses[0] for host in hosts]
    sign = signer(secrets.secret_key)
    closer = Closer(addresses, config.langflow_port, sign, config.limits, boottime)
    all_probes = probes_for(config, database.queued, suspects)
    board = Board(all_probes, boottime)
    daemon = Daemon(config, board, suspects, closer)
    pages = {b"/status": (JSON, status_json), b"/metrics": (TEXT, metrics_text)}
    server: PageServer[Snapshot] = PageServer(pages, boottime)
    server.serve(config.listen_addresses, config.http_port)
    start(all_probes, board, boottime)

    def step() -> str:
        snapshot = daemon.step(boottime)
        server.publish(snapshot)
        return f"{len(snapshot.decision.verdict.close)} to close"

    loop.run(step, _PULSE)
    daemon.journal.flush()
