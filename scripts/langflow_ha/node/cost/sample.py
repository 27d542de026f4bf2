"""Sample a node's processes by unit. It reads only /proc.

Prints JSON:
- `at`: monotonic time in seconds;
- `units`: name -> [CPU seconds, KiB of memory];
- `ended`: CPU seconds of systemd's exited children, such as timer jobs;
- `children`: "PID:start" -> CPU seconds of systemd's running children;
- `threads`: name -> CPU seconds of the health agent's threads.

systemd's own accounting is not used, because with cgroup v1 it is off unless a unit enables it.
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
"""Positions of user and system time in /proc/PID/stat, counted from 0 after the name: proc_pid_stat(5)."""
PARENT, START = 1, 19
"""Positions of the parent's PID and the start time, counted the same way."""


def look() -> dict[str, object]:
    """Return the sample described in the module docstring.

    An exited child's CPU time is added to its parent's, so a unit's total never falls while its main process lives.
    Memory is the proportional set size, so shared memory counts once.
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
        except OSError:  # the process has exited, or is a kernel thread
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
