"""Use most of a node's CPU or memory until stopped.

It immediately releases what other processes need, and takes nothing on a machine that is already above the target.
"""

from __future__ import annotations

import os
import sys
import time
from pathlib import Path

BUSY = 0.96
"""Target CPU utilisation, above the alert threshold of 0.9."""
USED = 0.85
"""Target memory utilisation, above the alert threshold of 0.8."""
STEP_S = 0.2
CHUNK = 64 * 1024 * 1024
"""Bytes allocated or released per step."""


def _ticks() -> tuple[int, int]:
    """Return the total and idle ticks of all CPUs since boot."""
    numbers = [int(field) for field in Path("/proc/stat").read_text().split("\n")[0].split()[1:9]]
    return sum(numbers), numbers[3]


def cpu() -> None:
    """Keep total CPU utilisation, including that of other processes, at `BUSY`."""
    for _ in range((os.cpu_count() or 1) - 1):
        if os.fork() == 0:
            break
    own_share, (total, idle) = 0.0, _ticks()
    while True:
        started = time.monotonic()
        while time.monotonic() - started < own_share * STEP_S:
            pass
        time.sleep(max(0.0, started + STEP_S - time.monotonic()))
        before, idle_before = total, idle
        total, idle = _ticks()
        others_leave = (idle - idle_before) / max(1, total - before) - (1 - BUSY)
        # Correct by only a third, because several instances may share the CPUs and react to the same reading.
        own_share = min(1.0, max(0.0, own_share + others_leave / 3))


def memory() -> None:
    """Keep `USED` of the memory in use."""
    held: list[bytes] = []
    while True:
        lines = (line.split() for line in Path("/proc/meminfo").read_text().splitlines())
        sizes = {words[0]: int(words[1]) * 1024 for words in lines}
        spare = sizes["MemAvailable:"] - (1 - USED) * sizes["MemTotal:"]
        if spare > CHUNK:
            held.append(b"\1" * CHUNK)
        elif spare < 0 and held:
            held.pop()
            continue
        time.sleep(0.05)


if __name__ == "__main__":
    {"cpu": cpu, "memory": memory}[sys.argv[1]]()
