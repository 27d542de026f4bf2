"""Main loop of the agent: gather, decide, act, five times a second and whenever a probe fails.

The agent fails closed in five ways:

- No verdict yet: -100 is written first.
- The process dies: the unit's ExecStopPost writes -100.
- The process is frozen: systemd's watchdog kills it, and ExecStopPost writes -100.
- Only the loop stalls: the guard thread writes -100 and exits the process.
- The machine was suspended: `decide` discards earlier observations.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Callable
from pathlib import Path

from langflow_ha.node.health_agent import act, gather
from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.decide import Decision, decide
from langflow_ha.node.health_agent.events import transitions
from langflow_ha.node.health_agent.model import WEIGHT_UNFIT, LocalFacts, State, VipEligibility
from langflow_ha.node.health_agent.server import Server
from langflow_ha.node.health_agent.snapshot import Snapshot
from langflow_ha.node.lib.clock import Clock, boottime
from langflow_ha.node.lib.files import ask_systemd, write_atomically
from langflow_ha.node.lib.journal import INFO, Event, Journal
from langflow_ha.node.lib.loop import Loop
from langflow_ha.node.lib.probing.board import Board, start

EXIT_STALLED = 70
_PULSE = 0.25
"""Seconds between watchdog notifications to systemd, a fraction of WatchdogSec."""


class Agent:
    """The health agent of one node. `step` is one iteration, and `run` repeats it until shutdown."""

    def __init__(self, config: Config, board: Board, clock: Clock, boot_id: str) -> None:
        self._config = config
        self._board = board
        self._clock = clock
        self._boot_id = boot_id
        self._last: Decision | None = None
        self._weight_file = act.WeightFile(Path(config.paths.weight_file))
        self._handover = act.Handover(Path(config.paths.handover_file), boot_id)
        paths = config.paths
        self._journal = Journal(Path(paths.journal), paths.journal_bytes, config.node)
        self._seq = self._transitions = self._restarts = self._recycles = 0
        self._weight = WEIGHT_UNFIT
        self._began = clock()
        self._inherited = self._handover.take(self._began, config.limits.restart_grace)
        self._weight_file.write(WEIGHT_UNFIT if self._inherited is None else self._inherited)

    def step(self, read_local_facts: Callable[[], LocalFacts]) -> Snapshot:
        """Wait up to one tick for observations, decide, act, and return the snapshot to publish."""
        observations = self._board.collect(self._config.limits.tick)
        before, now = self._last, self._clock()
        state = before.state if before else State()
        around = read_local_facts()
        new = decide(self._config, state, observations, around, now)
        self._last = new
        self._seq += 1
        self._weight = self._effective_weight(new, now)
        self._weight_file.write(self._weight)
        if self._config.active_file and new.verdict.active != around.vip_held:
            act.mark_active(Path(self._config.active_file), active=new.verdict.active)
        if new.verdict.restart_langflow:
            ask_systemd(Path(self._config.paths.restart_request))
            self._restarts += 1
        over = new.state.recycling.over_since is not None
        if not before or over != (state.recycling.over_since is not None):
            act.mark_active(Path(self._config.paths.memory_marker), active=over)
        if new.verdict.recycle_langflow:
            ask_systemd(Path(self._config.paths.recycle_request))
            self._recycles += 1
        if new.verdict.kill_keepalived:
            ask_systemd(Path(self._config.paths.keepalived_request))
        for event in transitions(self._config, before, new):
            self._journal.record(event)
            self._transitions += 1
        return Snapshot(
            config=self._config,
            decision=new,
            weight=self._weight,
            boot_id=self._boot_id,
            seq=self._seq,
            transitions=self._transitions,
            restarts=self._restarts,
            recycles=self._recycles,
            journal_dropped=self._journal.dropped,
            around=around,
        )

    def fail_closed(self) -> None:
        """Write the unfit weight before the guard exits a stalled process."""
        write_atomically(self._weight_file.path, f"{WEIGHT_UNFIT}\n")

    def stop_cleanly(self) -> None:
        """Save the weight for the next agent. The unit's ExecStopPost determines whether one follows."""
        self._handover.leave(self._weight, self._clock())
        self._journal.record(Event(INFO, "agent_stopped", f"saved weight {self._weight}"))
        self._journal.flush()

    def _effective_weight(self, new: Decision, now: float) -> int:
        """Return the verdict's weight, or the saved weight after a restart until there is a verdict."""
        if self._inherited is not None:
            just_started = now - self._began <= self._config.limits.restart_grace
            if just_started and new.verdict.standing is VipEligibility.UNKNOWN:
                return self._inherited
            self._inherited = None
        return new.verdict.weight


class Guard:
    """Exits the process when its loop has stalled.

    The guard is independent of systemd's watchdog. It fails closed sooner, because it writes the weight file itself.
    """

    def __init__(self, agent: Agent, limit: float, clock: Clock) -> None:
        self._agent = agent
        self._limit = limit
        self._clock = clock
        self._beat = clock()

    def beat(self) -> None:
        """Record that the loop completed an iteration."""
        self._beat = self._clock()

    def stalled(self) -> bool:
        """Return whether the last iteration is older than the limit."""
        return self._clock() - self._beat > self._limit

    def watch(self) -> None:
        """Watch the loop from a thread. Require two stalled checks in a row, so that the loop can recover after a suspend."""
        before = False
        while True:
            time.sleep(self._limit / 4)
            stalled = self.stalled()
            if stalled and before:
                self._agent.fail_closed()
                os._exit(EXIT_STALLED)
            before = stalled


def run(config: Config, boot_id: str) -> None:
    """Run until SIGTERM or SIGINT."""
    loop, server = Loop(), Server(boottime)
    all_probes = gather.probes_for(config, gather.Network())
    board = Board(all_probes, boottime)
    agent = Agent(config, board, boottime, boot_id)
    server.start(config.listen_address, config.http_port, config.agent_check_port)
    start(all_probes, board, boottime)
    guard = Guard(agent, config.limits.stall, boottime)
    threading.Thread(target=guard.watch, name="guard", daemon=True).start()

    def step() -> str:
        snapshot = agent.step(lambda: gather.read_local_facts(config))
        guard.beat()
        server.publish(snapshot)
        return f"{snapshot.decision.verdict.standing}, weight {snapshot.weight}"

    loop.run(step, _PULSE)
    agent.stop_cleanly()
