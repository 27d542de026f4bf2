"""The main loop: gather, decide, publish; a separate thread polls the database, so that a hung query blocks no scrape."""

from __future__ import annotations

import queue
import threading
from collections.abc import Callable

from langflow_ha.node.langflow_exporter.config import Config, Secrets
from langflow_ha.node.langflow_exporter.database import Database
from langflow_ha.node.langflow_exporter.decide import decide
from langflow_ha.node.langflow_exporter.model import Poll, Question, State
from langflow_ha.node.langflow_exporter.snapshot import Snapshot, metrics_text, status_json
from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.pages import JSON, TEXT, PageServer

_PULSE = 3.0
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""
_TICK = 1.0
"""Seconds that a step waits for a poll result."""


class Reader:
    """A thread that runs polls one at a time."""

    def __init__(self, look: Callable[[Question], Poll]) -> None:
        self._look = look
        self._questions: queue.SimpleQueue[Question] = queue.SimpleQueue()
        self._results: queue.SimpleQueue[Poll] = queue.SimpleQueue()
        threading.Thread(target=self._work, name="reader", daemon=True).start()

    def ask(self, question: Question) -> None:
        """Queue a poll, whose result `results` returns later."""
        self._questions.put(question)

    def results(self, timeout: float) -> list[Poll]:
        """Return the next result as a list, which is empty if none arrives within `timeout` seconds."""
        try:
            return [self._results.get(timeout=timeout)]
        except queue.Empty:
            return []

    def _work(self) -> None:
        while True:
            self._results.put(self._look(self._questions.get()))


def run(config: Config, secrets: Secrets) -> None:
    """Run until SIGTERM or SIGINT. Raises `OSError` when the port is taken."""
    loop, limits = Loop(), config.limits
    database = Database(secrets.database, limits.timeout, limits.runs, boottime)
    reader = Reader(database.look)
    pages = {b"/status": (JSON, status_json), b"/metrics": (TEXT, metrics_text)}
    server: PageServer[Snapshot] = PageServer(pages, boottime)
    server.serve(config.listen_addresses, config.http_port)
    state = State()

    def step() -> str:
        nonlocal state
        decision = decide(config, state, reader.results(_TICK), boottime())
        state = decision.state
        if decision.ask:
            reader.ask(decision.ask)
        server.publish(Snapshot(config, state))
        return state.error or f"{len(state.flows)} flows"

    loop.run(step, _PULSE)
