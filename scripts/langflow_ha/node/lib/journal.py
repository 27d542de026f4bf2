"""Journal of state changes, for later troubleshooting."""

from __future__ import annotations

import json
import os
import queue
import sys
import threading
import time
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path

INFO, WARNING, PAGE = "info", "warning", "page"


@dataclass(frozen=True, slots=True)
class Event:
    """A state change. `level` is info, warning, or page (an operator must act now)."""

    level: str
    event: str
    detail: str


class Journal:
    """Writes events as JSON lines to stdout and to a rotated file, which uses at most twice `bound` bytes.

    A separate thread writes, so that a hung disk or journald cannot block the loop. If the thread falls behind, events are dropped and
    counted.
    """

    def __init__(self, path: Path, bound: int, node: str) -> None:
        self._path = path
        self._bound = bound
        self._node = node
        self._lines: queue.Queue[str] = queue.Queue(maxsize=1000)
        self.dropped = 0
        threading.Thread(target=self._write_all, name="journal", daemon=True).start()

    def record(self, event: Event) -> None:
        """Record an event with the wall-clock time, so that operators can compare events across nodes."""
        stamp = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(now := time.time()))
        when = f"{stamp}.{int(now % 1 * 1000):03d}Z"
        line = json.dumps({"time": when, "node": self._node, **asdict(event)})
        try:
            self._lines.put_nowait(line)
        except queue.Full:
            self.dropped += 1

    def flush(self, timeout: float = 0.5) -> None:
        """Wait briefly for pending events to be written at a clean shutdown."""
        end = time.monotonic() + timeout
        while self._lines.unfinished_tasks and time.monotonic() < end:
            time.sleep(0.01)

    def _write_all(self) -> None:
        while True:
            line = self._lines.get()
            with suppress(OSError):  # a full disk loses the event but must not stop the daemon
                print(line, flush=True, file=sys.stdout)
                self._append(line)
            self._lines.task_done()

    def _append(self, line: str) -> None:
        if self._path.exists() and self._path.stat().st_size + len(line) > self._bound:
            self._path.replace(self._path.with_name(self._path.name + ".1"))
        with self._path.open("a+b") as file:
            # A power loss can leave a partial last line, which would make this one unreadable too.
            torn = file.tell() > 0 and os.pread(file.fileno(), 1, file.tell() - 1) != b"\n"
            file.write(b"\n" * torn + line.encode() + b"\n")
