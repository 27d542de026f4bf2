"""Main loop: gather, decide, act. A daemon that is dead, frozen or lacks evidence fails no run."""

from __future__ import annotations

import json
import os
from collections.abc import Sequence
from dataclasses import asdict
from pathlib import Path

from langflow_ha.node.background_runs import events
from langflow_ha.node.background_runs.config import Config, Secrets
from langflow_ha.node.background_runs.database import Database
from langflow_ha.node.background_runs.decide import QUEUE, decide, fresh_jobs
from langflow_ha.node.background_runs.gather import local_facts, probes_for
from langflow_ha.node.background_runs.model import Decision, Jobs, Orders, Orphan, State
from langflow_ha.node.background_runs.snapshot import Snapshot, metrics_text, status_json
from langflow_ha.node.lib.clock import Clock, boottime
from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.lib.journal import INFO, WARNING, Event, Journal
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.pages import JSON, TEXT, PageServer
from langflow_ha.node.lib.probing.board import Board, start
from langflow_ha.node.lib.probing.hosts import Suspects
from langflow_ha.node.lib.probing.model import Observation

_PULSE = 0.5
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""
_IDLE_TICK = 0.7
"""Seconds between decisions while there is nothing to watch. A failed probe still wakes the loop at once."""
_ORDERS_INTERVAL = 1.0
"""LangFlow ignores orders that are older than 5 s."""


class Daemon:
    """The daemon of one node. `step` is one iteration, and `run` repeats it until shutdown."""

    def __init__(
        self,
        config: Config,
        board: Board,
        suspects: Suspects,
        database: Database,
        orders: Path,
    ) -> None:
        self._config = config
        self._board = board
        self._suspects = suspects
        self._database = database
        self._orders = orders
        self._written: Orders | None = None
        self._written_at = 0.0
        self._last: Decision | None = None
        self.journal = Journal(Path(config.journal), config.journal_bytes, config.node)
        self._closed = self._failed = 0
        self._unreadable = False

    def step(self, clock: Clock) -> Snapshot:
        """Wait up to one tick for observations, decide, act, and return the snapshot to publish."""
        before, limits = self._last, self._config.limits
        state = before.state if before else State()
        idle = before and not state.jobs.runs and not state.unanswered
        observations = self._board.collect(min(_IDLE_TICK, limits.poll) if idle else limits.tick)
        polls = [state.jobs, *(o.found for o in observations if isinstance(o.found, Jobs))]
        # Read these after the poll, so that they are at least as new as any process that it names.
        local, now = local_facts(self._config, polls[-1].runs), clock()
        new = decide(self._config, state, observations, local, now)
        self._write(new.verdict.orders, now)
        self._last = new
        self._suspects.names = new.verdict.suspects
        for event in events.transitions(before, new):
            self.journal.record(event)
        self._report_polls(observations, fresh_jobs(self._config, new.state, now))
        for result in self._database.results():
            self._closed += isinstance(result, Orphan)
            self._failed += isinstance(result, OSError)
            self.journal.record(events.attempt(result))
        self._database.order(new.verdict.orphans, now)
        return Snapshot(
            self._config, new, local.start, self._closed, self._failed, self.journal.dropped
        )

    def _report_polls(self, observations: Sequence[Observation], jobs: Jobs | None) -> None:
        errors = [seen.detail for seen in observations if seen.check == QUEUE and seen.detail]
        if errors and not jobs and not self._unreadable:
            self._unreadable = True
            self.journal.record(Event(WARNING, "queue_unreadable", errors[-1]))
        elif jobs and self._unreadable:
            self._unreadable = False
            self.journal.record(Event(INFO, "queue_readable", ""))

    def _write(self, orders: Orders, now: float) -> None:
        if orders != self._written or now - self._written_at >= _ORDERS_INTERVAL:
            write_atomically(self._orders, json.dumps(asdict(orders)))
            self._written, self._written_at = orders, now


def run(config: Config, secrets: Secrets) -> None:
    """Run until SIGTERM or SIGINT."""
    loop, suspects = Loop(), Suspects()
    database = Database(secrets.database, config.limits, boottime)
    all_probes = probes_for(config, database.poll, suspects)
    board = Board(all_probes, boottime)
    orders = Path(os.environ["RUNTIME_DIRECTORY"], "orders.json")
    daemon = Daemon(config, board, suspects, database, orders)
    pages = {b"/status": (JSON, status_json), b"/metrics": (TEXT, metrics_text)}
    server: PageServer[Snapshot] = PageServer(pages, boottime)
    server.serve(config.listen_addresses, config.http_port)
    start(all_probes, board, boottime)

    def step() -> str:
        snapshot = daemon.step(boottime)
        server.publish(snapshot)
        return f"{len(snapshot.decision.verdict.orphans)} orphaned runs"

    loop.run(step, _PULSE)
    daemon.journal.flush()
