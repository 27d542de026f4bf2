"""Detect whether this machine is currently short of CPU."""

from __future__ import annotations

from pathlib import Path

from langflow_ha.node.lib.files import read_small

STARVED_PERCENT = 80.0
"""A runaway LangFlow occupies only its own CPUs. Other tasks still run, so the pressure stays below this value."""


def starved(pressure: Path = Path("/proc/pressure/cpu")) -> bool:
    """Return whether tasks waited for a CPU for most of the last ten seconds, or False if the kernel does not report it.

    The line has the form `some avg10=91.88 avg60=…`, in percent of the time (kernel documentation, accounting/psi).
    """
    try:
        some = read_small(pressure).splitlines()[0].split()
    except OSError:
        return False
    return float(some[1].removeprefix("avg10=")) >= STARVED_PERCENT
