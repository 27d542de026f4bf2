"""A model of LangFlow's event loop on a slow host. It sleeps where LangFlow would compute."""

from __future__ import annotations

import threading
import time
from dataclasses import dataclass, field


@dataclass
class EventLoop:
    """Requests take turns on one thread, so each delays all others, and the health checks too."""

    start_s: float
    """The loop's time for one run."""
    model_s: float = 0.0
    store_s: float = 0.045
    """The loop's time to store a webhook or a background run."""
    _free_at: float = 0.0
    _lock: threading.Lock = field(default_factory=threading.Lock)

    def compute(self, seconds: float, turns: int) -> None:
        for _ in range(turns):
            with self._lock:
                done = self._free_at = max(self._free_at, time.monotonic()) + seconds / turns
            time.sleep(max(0.0, done - time.monotonic()))

    def serve(self, path: str, *, lag_probe: bool) -> None:
        if path.startswith("/api/v1/run/"):
            self.compute(0.8 * self.start_s, turns=10)
            time.sleep(self.model_s)
            self.compute(0.2 * self.start_s, turns=3)
        elif path.startswith(("/api/v1/webhook/", "/api/v2/workflows")):
            self.compute(self.store_s, turns=4)
        elif path.startswith("/health"):
            self.compute(0.001, turns=4 if lag_probe else 2)
        else:
            self.compute(0.01, turns=4)
