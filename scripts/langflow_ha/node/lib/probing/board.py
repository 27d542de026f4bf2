"""Probes that each run in their own thread and post their results to a board.

A probe that hangs past its timeout blocks nothing else. The board detects the overdue result and reports a timeout, so the probe counts as
failed.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from langflow_ha.node.lib import threads
from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.probing.model import Observation, Outcome, Pace, PeerView

_OVERDUE_SLACK = 0.25
"""Extra seconds allowed for CPU contention before the board reports a probe as timed out."""
_NAP = 1.0
"""A longer gap in seconds between reads of the board means that the process was suspended, so no probe is overdue."""


class HttpError(ConnectionError):
    """An HTTP status other than 200."""


@dataclass(frozen=True, slots=True)
class Probe:
    """A named probe and its timing. `ask` returns the result or raises on failure."""

    check: str
    pace: Pace
    ask: Callable[[], object]


def observe(probe: Probe, clock: Clock) -> Observation:
    """Run a probe once, and turn any exception into a failed observation.

    The observation carries the probe's start time, so it never appears newer than it is.
    """
    started = clock()
    try:
        found = probe.ask()
    except TimeoutError:
        detail = f"no answer in {probe.pace.timeout:g} s"
        return Observation(probe.check, started, Outcome.TIMED_OUT, detail)
    except ConnectionRefusedError as error:
        return Observation(probe.check, started, Outcome.FAILED, str(error), refused=True)
    except HttpError as error:
        return Observation(probe.check, started, Outcome.FAILED, str(error), answered=True)
    except Exception as error:  # a bug in a probe must not count as healthy
        return Observation(probe.check, started, Outcome.FAILED, str(error) or type(error).__name__)
    peer = found if isinstance(found, PeerView) else None
    return Observation(probe.check, started, Outcome.OK, peer=peer, found=found)


class Board:
    """Thread-safe mailbox that passes observations from the probes to the loop."""

    def __init__(self, all_probes: tuple[Probe, ...], clock: Clock) -> None:
        self._clock = clock
        self._posted = threading.Condition()
        self._waiting: list[Observation] = []
        self._overdue_after = {p.check: _overdue_after(p.pace) for p in all_probes}
        self._looked = clock()
        self._last = dict.fromkeys(self._overdue_after, self._looked)

    def post(self, observation: Observation) -> None:
        """Post an observation. Only a failure wakes the loop, because successes are frequent."""
        with self._posted:
            self._last[observation.check] = observation.at
            self._waiting.append(observation)
            if not observation.ok:
                self._posted.notify()

    def collect(self, wait: float) -> list[Observation]:
        """Wait `wait` seconds or until a failure, then return new observations and overdue timeouts, oldest first."""
        with self._posted:
            if all(observation.ok for observation in self._waiting):
                self._posted.wait(wait)
            observations, self._waiting = self._waiting, []
            now = self._clock()
            if now - self._looked > _NAP:
                self._last = dict.fromkeys(self._overdue_after, now)
            self._looked = now
            for check, last in self._last.items():
                if now - last > self._overdue_after[check]:
                    self._last[check] = now
                    observations.append(Observation(check, now, Outcome.TIMED_OUT, "probe hangs"))
        return sorted(observations, key=lambda observation: observation.at)


def start(all_probes: tuple[Probe, ...], board: Board, clock: Clock) -> None:
    """Start one daemon thread per probe; they end with the process."""
    for probe in all_probes:
        threads.start(probe.check, partial(_keep_asking, probe, board, clock))


def _keep_asking(probe: Probe, board: Board, clock: Clock) -> None:
    failures = 0
    while True:
        started = clock()
        observation = observe(probe, clock)
        board.post(observation)
        failures = 0 if observation.ok else failures + 1
        time.sleep(max(0.01, started + next_after(probe.pace, failures) - clock()))


def next_after(pace: Pace, failures: int) -> float:
    """Return the seconds until the next probe, given the number of consecutive failures."""
    failure_unconfirmed = 0 < failures < max(pace.fall, pace.fall_timeout)
    return min(pace.retry, pace.interval) if failure_unconfirmed else pace.interval


def _overdue_after(pace: Pace) -> float:
    return max(pace.interval, pace.timeout) + pace.timeout + _OVERDUE_SLACK
