"""Main loop: gather, decide, act.

A daemon that is dead, frozen or lacks evidence does nothing. Patroni then waits for the lease to expire, as it does without the daemon.
"""

from __future__ import annotations

from contextlib import closing
from pathlib import Path

from langflow_ha.node.fast_failover import act, events
from langflow_ha.node.fast_failover.config import Config
from langflow_ha.node.fast_failover.decide import decide, next_decision_in
from langflow_ha.node.fast_failover.etcd_leader import Mover
from langflow_ha.node.fast_failover.gather import probes_for
from langflow_ha.node.fast_failover.model import Decision, Lease, State
from langflow_ha.node.fast_failover.snapshot import Snapshot, metrics_text, status_json
from langflow_ha.node.lib import threads
from langflow_ha.node.lib.clock import Clock, boottime
from langflow_ha.node.lib.etcd import Gateway
from langflow_ha.node.lib.files import ask_systemd
from langflow_ha.node.lib.journal import Journal
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.pages import JSON, TEXT, PageServer
from langflow_ha.node.lib.probing.board import Board, start
from langflow_ha.node.lib.probing.hosts import Suspects
from langflow_ha.node.lib.probing.model import Observation

_PULSE = 0.5
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""


class Daemon:
    """The daemon of one node. `step` is one iteration, and `run` repeats it until shutdown."""

    def __init__(self, config: Config, board: Board, suspects: Suspects, etcd: Gateway) -> None:
        self._config = config
        self._board = board
        self._suspects = suspects
        self._etcd = etcd
        self._last: Decision | None = None
        self._results: list[Observation] = []
        self.journal = Journal(Path(config.journal), config.journal_bytes, config.node)
        self._ended = self._failed = self._fences = 0

    def step(self, clock: Clock) -> Snapshot:
        """Wait for observations, decide, act, and return the snapshot to publish."""
        before = self._last
        state = before.state if before else State()
        observations = [*self._results, *self._board.collect(next_decision_in(self._config, state))]
        self._results = []
        new = decide(self._config, state, observations, clock())
        self._last = new
        self._suspects.names = new.verdict.to_probe
        for event in events.transitions(before, new):
            self.journal.record(event)
        if new.verdict.fence:
            ask_systemd(Path(self._config.fence_request))
            self._fences += 1
        if new.verdict.end:
            self._end(new.verdict.end, new.verdict.evidence, clock)
        return Snapshot(
            self._config, new, self._ended, self._failed, self._fences, self.journal.dropped
        )

    def _end(self, lease: Lease, evidence: dict[str, object], clock: Clock) -> None:
        config = self._config
        # Close the connection: it would be dead by the next failover and waste an attempt.
        with closing(self._etcd) as etcd:
            result = act.end_lease(
                etcd.post, config.key_prefix, lease, config.limits.not_renewed_for, clock
            )
        self._results.append(result)
        self._ended += result.ok
        self._failed += not result.ok
        self.journal.record(events.attempt(result, evidence))


def run(config: Config) -> None:
    """Run until SIGTERM or SIGINT."""
    loop, timeout, suspects = Loop(), config.limits.timeout, Suspects()
    # The loop needs its own connection, because the probe thread may have a request in progress.
    for_probe, for_loop = Gateway(config.etcd, timeout), Gateway(config.etcd, timeout)
    all_probes = probes_for(config, for_probe, suspects)
    board = Board(all_probes, boottime)
    daemon = Daemon(config, board, suspects, for_loop)
    pages = {b"/status": (JSON, status_json), b"/metrics": (TEXT, metrics_text)}
    server: PageServer[Snapshot] = PageServer(pages, boottime)
    server.serve(config.listen_addresses, config.http_port)
    start(all_probes, board, boottime)
    threads.start("etcd-leader", lambda: Mover(config).run(daemon.journal))

    def step() -> str:
        snapshot = daemon.step(boottime)
        server.publish(snapshot)
        return f"leader {snapshot.decision.verdict.evidence['leader'] or 'unknown'}"

    loop.run(step, _PULSE)
    daemon.journal.flush()
