"""When a process may claim its next run."""

import asyncio
import time
from collections import deque
from math import inf

# The next claim waits until a light request would be answered quickly. The cap keeps the queue moving under overload.
LAG_TURNS, MAX_LAG_SECONDS, MAX_PAUSE_SECONDS = 64, 0.1, 2.0
# A burst lasts while this many submissions arrive within the window. Its senders time out, but stored runs can wait,
# so the cap does not apply in its first BURST_SECONDS.
BURST_SUBMISSIONS, BURST_WINDOW_SECONDS, BURST_SECONDS = 8, 8.0, 45.0


class ClaimRateLimit:
    """The pause between two claims."""

    def __init__(self) -> None:
        self._submissions = deque([-inf] * BURST_SUBMISSIONS, maxlen=BURST_SUBMISSIONS)
        self._burst_began = -inf

    def submitted(self, now: float) -> None:
        if not self._in_burst(now):
            self._burst_began = now
        self._submissions.append(now)

    def senders_go_first(self, now: float) -> bool:
        return self._in_burst(now) and now < self._burst_began + BURST_SECONDS

    def _in_burst(self, now: float) -> bool:
        return now < self._submissions[0] + BURST_WINDOW_SECONDS

    async def wait(self) -> None:
        """Let the runs that have just started use the CPU, and return when the event loop has room for more."""
        deadline = time.monotonic() + MAX_PAUSE_SECONDS
        while (began := time.monotonic()) < deadline or self.senders_go_first(began):
            await asyncio.sleep(0.02)
            for _ in range(LAG_TURNS):
                await asyncio.sleep(0)
                if time.monotonic() - began > MAX_LAG_SECONDS:
                    break
            else:
                return
