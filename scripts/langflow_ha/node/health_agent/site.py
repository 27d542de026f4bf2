"""Read what the site guard publishes on a node of a paired site (docs/sites.md)."""

from __future__ import annotations

import json
import os
from pathlib import Path
from typing import Any

from langflow_ha.node.lib.files import read_state

STATUS = Path("/run/langflow-ha-site/status.json")
STANDBY = Path("/var/lib/langflow-ha-site/standby")
STALE_S = 15.0
"""The guard rewrites its status every 2 s."""


def paired() -> bool:
    """Return whether this node has a site guard, running or not."""
    return STANDBY.parent.is_dir() or STATUS.exists()


def standby() -> bool:
    """Return whether this site does not write, so that LangFlow is stopped on purpose."""
    return os.access(STANDBY, os.F_OK)


def status(now: float) -> Any:
    """Return the guard's status. Raises `OSError`, `KeyError` or `ValueError` if it is missing, damaged or stale."""
    guard_status = json.loads(read_state(STATUS))
    age = now - guard_status["at"]
    if abs(age) > STALE_S:
        raise ValueError(f"its last status is {age:.0f} s old")
    return guard_status
