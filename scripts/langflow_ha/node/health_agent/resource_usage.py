"""Resource usage of the local LangFlow: memory, CPU time, work in flight and restart count.

Only memory that stays allocated until the process exits is counted: anonymous memory, shared memory, tmpfs files and swap. `memory.current`
is unsuitable because it includes the page cache, which grows to any limit even without a leak. RSS is unsuitable because it counts shared
pages once per process, and because the unit's `ProtectProc=invisible` hides it from the agent.
"""

from __future__ import annotations

import json
import subprocess
from contextlib import suppress
from pathlib import Path

from langflow_ha.node.lib.probing.probes import http_get

_KEYS = {"cgroup": ("total_rss", "total_shmem", "total_swap"), "cgroup2": ("anon", "shmem")}
"""The fields of memory.stat to sum. In cgroup v2, swap has a separate file."""
_SLICE = "/system.slice/"
_ESTABLISHED, _CLOSE_WAIT = "01", "08"
"""States in /proc/net/tcp. In CLOSE_WAIT the client has disconnected, but LangFlow is still processing the request."""


def memory_held(unit: str, proc: Path = Path("/proc/self")) -> int:
    """Return the unit's memory use in bytes. Raises `OSError` if the unit is stopped or has no memory accounting."""
    kind, group = _memory_cgroup(unit, proc)
    try:
        lines = (group / "memory.stat").read_text(encoding="ascii").splitlines()
    except FileNotFoundError:
        raise FileNotFoundError(f"{unit} is not running, or has no memory accounting") from None
    stat = dict(line.split(" ", 1) for line in lines)
    held = sum(int(stat.get(key, "0")) for key in _KEYS[kind])
    if kind == "cgroup2":
        # The file is missing if the kernel has no swap accounting.
        with suppress(FileNotFoundError):
            held += int((group / "memory.swap.current").read_text(encoding="ascii"))
    return held


def work_in_flight(
    port: int, runs_url: str, timeout: float, net: Path = Path("/proc/self/net")
) -> int:
    """Return the number of requests in flight plus the background runs queued in LangFlow's memory.

    A balancer opens one connection per request, so connections are counted as requests. Executing runs are not counted, because LangFlow
    finishes them at shutdown. Only a process that predates the shared queue has runs queued in memory.
    Raises `OSError` or `ValueError` if the count is unavailable.
    """
    requests = sum(_connections(net / table, port) for table in ("tcp", "tcp6"))
    return requests + (_queued_here(runs_url, timeout) if runs_url else 0)


def restarts(unit: str, timeout: float) -> int:
    """Return systemd's count of automatic restarts since the last manual start. Raises the errors of `subprocess.run`."""
    return int(_unit_property(unit, "NRestarts", timeout))


def cpu_seconds(unit: str, timeout: float) -> float | None:
    """Return the unit's CPU time, or None without CPU accounting. Raises the errors of `subprocess.run`."""
    nanoseconds = _unit_property(unit, "CPUUsageNSec", timeout)
    return int(nanoseconds) / 1e9 if nanoseconds.isdigit() else None


def _unit_property(unit: str, name: str, timeout: float) -> str:
    command = ("systemctl", "show", f"--property={name}", "--value", unit)
    done = subprocess.run(command, capture_output=True, text=True, timeout=timeout, check=True)
    return done.stdout.strip()


class RestartCount:
    """Cache of `restarts` for one unit. Each query spawns a process, so a running unit is queried once per invocation."""

    def __init__(self, unit: str, units: Path = Path("/run/systemd/units")) -> None:
        self._unit = unit
        self._link = units / f"invocation:{unit}"
        self._known: tuple[Path | None, int] = (None, 0)

    def ask(self, timeout: float) -> int:
        """Return the restart count. Raises the errors of `restarts`."""
        try:
            invocation = self._link.readlink()
        except OSError:  # the unit is not running
            invocation = None
        if invocation is None or invocation != self._known[0]:
            self._known = invocation, restarts(self._unit, timeout)
        return self._known[1]


def _memory_cgroup(unit: str, proc: Path) -> tuple[str, Path]:
    """Return the version and directory of the unit's cgroup, derived from the agent's own: both are in system.slice.

    In a container, the mount may expose only a subtree, so the mount's root is stripped from the path.
    """
    controllers, own = _own_cgroup((proc / "cgroup").read_text(encoding="ascii"))
    kind = "cgroup" if controllers else "cgroup2"
    above, in_slice, _ = own.partition(_SLICE)
    if not in_slice:
        raise FileNotFoundError(
            f"the agent is in {own}, which is not a unit of {_SLICE.strip('/')}"
        )
    for line in (proc / "mountinfo").read_text(encoding="utf-8").splitlines():
        mount, _, source = line.partition(" - ")
        root, point = mount.split(" ")[3:5]
        filesystem, _, options = source.split(" ", 2)
        if filesystem == kind and (kind == "cgroup2" or "memory" in options.split(",")):
            below = above.removeprefix(root.rstrip("/"))
            return kind, Path(f"{point}{below}{_SLICE}{unit}")
    raise FileNotFoundError(f"no {kind} with the memory controller is mounted")


def _own_cgroup(text: str) -> tuple[str, str]:
    """Return the controllers and path of the memory hierarchy. The controller list is empty for cgroup v2."""
    lines = [line.split(":", 2)[1:] for line in text.splitlines()]
    counted = [(names, path) for names, path in lines if "memory" in names.split(",")]
    unified = [(names, path) for names, path in lines if not names]
    found = [*counted, *unified]
    if not found:
        raise FileNotFoundError("the agent's cgroup has no memory controller")
    return found[0]


def _connections(table: Path, port: int) -> int:
    try:
        rows = table.read_text(encoding="ascii").splitlines()[1:]
    except FileNotFoundError:  # IPv6 is disabled
        return 0
    ending, states = f":{port:04X}", (_ESTABLISHED, _CLOSE_WAIT)
    fields = (row.split() for row in rows)
    return sum(field[1].endswith(ending) and field[3] in states for field in fields)


def _queued_here(url: str, timeout: float) -> int:
    reply = http_get(url, timeout, want_body=True)
    queued = json.loads(reply.body).get("queued_here")
    if not isinstance(queued, int):
        raise ValueError(f"{url} does not report the runs queued on this node")
    return queued
