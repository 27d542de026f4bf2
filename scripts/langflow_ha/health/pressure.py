"""Whether this machine has too few processors for what it is to do at this moment."""

from __future__ import annotations

from pathlib import Path

from langflow_ha.node.files import read_small

STARVED_PERCENT = 80.0
"""A LangFlow that runs wild keeps its own processors busy; others still get theirs, and the share stays below this."""


def starved(pressure: Path = Path("/proc/pressure/cpu")) -> bool:
    """Did something wait for a processor nearly all of the last ten seconds? False where the kernel does not tell.

    The line is `some avg10=91.88 avg60=…`, in percent of the time (kernel documentation, accounting/psi).
    """
    try:
        some = read_small(pressure).splitlines()[0].split()
    except OSError:
        return False
    return float(some[1].removeprefix("avg10=")) >= STARVED_PERCENT
