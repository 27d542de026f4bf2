"""A daemon's main loop, with systemd's ready, watchdog and stopping notifications."""

from __future__ import annotations

import signal
import threading
from collections.abc import Callable
from types import FrameType

from langflow_ha.node.lib.clock import boottime
from langflow_ha.node.lib.notify import Notifier


class Loop:
    """Repeats a step until SIGTERM or SIGINT. The signal handlers are installed on construction.

    A hung step sends no watchdog notification, so systemd kills the process.
    """

    def __init__(self) -> None:
        self._stopping = threading.Event()
        signal.signal(signal.SIGTERM, self._stop)
        signal.signal(signal.SIGINT, self._stop)

    def run(self, step: Callable[[], str], watchdog_interval: float) -> None:
        """Repeat `step`, which returns the line that `systemctl status` shows.

        `watchdog_interval` is the interval between watchdog notifications in seconds, a fraction of WatchdogSec. A changed line is sent at once.
        """
        notifier, notify_at, shown = Notifier(), 0.0, ""
        notifier.send("READY=1")
        while not self._stopping.is_set():
            status = step()
            now = boottime()
            if now >= notify_at or status != shown:
                notifier.send("WATCHDOG=1", f"STATUS={status}")
                notify_at, shown = now + watchdog_interval, status
        notifier.send("STOPPING=1")

    def _stop(self, _signal: int, _frame: FrameType | None) -> None:
        self._stopping.set()
