"""Restart Patroni and PostgreSQL after the clock was set back.

Patroni 4.0 schedules its loop and its lease renewals by the wall clock (`schedule_next_run` in patroni/__main__.py,
`_do_refresh_lease` in patroni/dcs/etcd3.py). If the clock is set back by a minute, Patroni sleeps for a minute. A leader then
loses its lease and another member is promoted, while the old primary still accepts statements until Patroni wakes or a watchdog
resets the host. A stop signal wakes Patroni, and a leader steps down cleanly.

PostgreSQL must restart too, because Patroni identifies it by its start time, which the step has changed
(`_is_postmaster_process` in patroni/postgresql/postmaster.py). A step forward only makes one loop run early.

systemd runs this script at boot and after each clock step (`OnClockChange`). The size of a step is the change in the boot time,
computed as wall clock minus uptime. Slewing changes both equally, so it does not count. The drill `clock-behind` tests this.

Exit code: 0, or that of systemctl.
"""

from __future__ import annotations

import argparse
import subprocess
import sys
import time
from pathlib import Path

UNIT = "patroni.service"


def step(before: float | None, now: float) -> float:
    """Return the clock step in seconds, negative for a step back, or 0 if `before` is unknown."""
    return 0.0 if before is None else now - before


def read(path: Path) -> float | None:
    """Return the boot time that the previous run saved, or None."""
    try:
        return float(path.read_text())
    except (OSError, ValueError):
        return None


def systemctl(*words: str) -> int:
    """Return the exit code of systemctl."""
    return subprocess.run(["systemctl", *words], check=False).returncode


def main() -> int:
    """Measure the clock step, and restart Patroni after a step back."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--state", type=Path, required=True, metavar="FILE")
    parser.add_argument("--harmless", type=float, required=True, metavar="SECONDS")
    arguments = parser.parse_args()
    booted = time.time() - time.clock_gettime(time.CLOCK_BOOTTIME)
    moved = step(read(arguments.state), booted)
    arguments.state.write_text(f"{booted}\n")
    if moved >= -arguments.harmless or systemctl("is-active", "--quiet", UNIT) != 0:
        return 0
    print(f"the clock was set back by {-moved:.1f} s: restarting Patroni and PostgreSQL")
    return systemctl("restart", UNIT)


if __name__ == "__main__":
    sys.exit(main())
