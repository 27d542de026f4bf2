"""Carry out a decision on this node: permits for Patroni, fencing, and starting or stopping LangFlow."""

from __future__ import annotations

import json
import subprocess
from dataclasses import asdict
from pathlib import Path

from langflow_ha.node.lib.files import write_atomically
from langflow_ha.node.site_guard import gather
from langflow_ha.node.site_guard.config import RUNTIME, STATE, Config
from langflow_ha.node.site_guard.decide import KILL, Decision
from langflow_ha.node.site_guard.model import Record

CONFIRMED = RUNTIME / "confirmed"
"""Under /run, so that a reboot ends the confirmation."""
STANDBY = STATE / "standby"
"""langflow.service does not start while this file exists."""
_LANGFLOW_IS_UP = Path("/run/systemd/units/invocation:langflow.service")


def _systemctl(*words: str) -> None:
    subprocess.run(["systemctl", "--no-block", *words], check=False, timeout=10)


def save(record: Record) -> None:
    """Keep a copy of the record on this node."""
    write_atomically(gather.SAVED, json.dumps(asdict(record)))


def control_database(config: Config, decision: Decision) -> bool:
    """Write the permits that Patroni waits for. Return True if PostgreSQL had to be fenced."""
    if decision.may_rewind_until is None:
        (RUNTIME / "may-rewind").unlink(missing_ok=True)
    else:
        write_atomically(RUNTIME / "may-rewind", f"{int(decision.may_rewind_until)}\n")
    write_atomically(RUNTIME / "may-promote", f"{int(max(decision.may_promote_until, 0))}\n")
    write_atomically(RUNTIME / "may-start", f"{int(max(decision.may_start_until, 0))}\n")
    if not decision.fence:
        return False
    # Either way systemd starts the unit again, and it then waits for a permit. An operator's own stop stays in force.
    active = gather.unit_state("patroni.service") == "active"
    if decision.fence == KILL and (active or gather.postgres_runs(config)):
        _systemctl("kill", "--signal=KILL", "patroni.service")
        return True
    if active:
        _systemctl("try-restart", "patroni.service")
    return active


def control_langflow(config: Config, *, serves: bool) -> None:
    """Keep LangFlow stopped unless the site serves, and start it when the site begins to."""
    if not serves:
        if not STANDBY.exists():
            STANDBY.touch()
        if config.has_langflow and _LANGFLOW_IS_UP.is_symlink():
            _systemctl("stop", "langflow.service")
        if config.has_langflow and any(_LANGFLOW_IS_UP.parent.glob("invocation:langflow@*")):
            _systemctl("stop", "langflow@*.service")
    elif STANDBY.exists():
        STANDBY.unlink(missing_ok=True)
        if Path("/etc/systemd/system/multi-user.target.wants/langflow.service").is_symlink():
            _systemctl("start", "langflow.service")
