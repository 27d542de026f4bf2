"""One look at a node's processes, unit by unit. Runs on the node: standard library only, reads /proc and nothing else.

Prints JSON: `at`, seconds; `units`, name -> [seconds of processor time, KiB of memory]; `ended`, seconds of processor time of
processes that systemd itself has seen end, such as jobs of timers; `children`, "PID:start" -> seconds of processor time, of
those that it will see end; `threads`, name -> seconds of processor time, of the health agent.

Not systemd's own accounting: with version 1 of control groups it has none unless a unit asks for it.
"""

from __future__ import annotations

import json
import os
import re
import time
from pathlib import Path

TICK_S = 1 / os.sysconf("SC_CLK_TCK")
UNIT = re.compile(r"/([^/\n]+\.service)$", re.MULTILINE)
AGENT = "langflow-ha-agent.service"
OWN, CHILDREN = (11, 12), (13, 14)
"""Positions of the times as user and as system in /proc/PID/stat after the name, counted from 0: proc_pid_stat(5)."""
PARENT, START = 1, 19
"""Likewise of the parent's PID, and of the time of the start."""


def look() -> dict[str, object]:
    """Return what is described above.

    Time of children that have ended is their parent's, so the sum of a unit only grows as long as its main process lives.
    Memory is the proportional set size: what processes share counts once.
    """
    units: dict[str, list[float]] = {}
    threads: dict[str, float] = {}
    children: dict[str, float] = {}
    for process in Path("/proc").glob("[0-9]*"):
        try:
            stat = _stat(process)
            seconds = _seconds(stat, OWN + CHILDREN)
            if stat[PARENT] == "1":
                children[f"{process.name}:{stat[START]}"] = seconds
            unit = UNIT.search((process / "cgroup").read_text())
            if not unit:
                continue
            shares = (process / "smaps_rollup").read_text()
            if unit[1] == AGENT:
                for thread in process.glob("task/*"):
                    name = (thread / "comm").read_text().strip()
                    threads[name] = threads.get(name, 0.0) + _seconds(_stat(thread), OWN)
        except OSError:  # it has ended, or is the kernel's
            continue
        found = units.setdefault(unit[1], [0.0, 0.0])
        found[0] += seconds
        found[1] += sum(
            int(line.split()[1]) for line in shares.splitlines() if line.startswith("Pss:")
        )
    return {
        "at": time.monotonic(),
        "units": units,
        "ended": _seconds(_stat(Path("/proc/1")), CHILDREN),
        "children": children,
        "threads": threads,
    }


def _stat(task: Path) -> list[str]:
    return (task / "stat").read_text().rpartition(")")[2].split()


def _seconds(stat: list[str], positions: tuple[int, ...]) -> float:
    return sum(int(stat[position]) for position in positions) * TICK_S


if __name__ == "__main__":
    print(json.dumps(look()))
