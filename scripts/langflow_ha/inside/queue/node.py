"""The files by which a process, the playbooks and langflow-ha-runs inform each other."""

import json
import os
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from langflow_ha.inside.config.settings import Settings
from langflow_ha.inside.queue.model import Run

CONTROL_SECONDS = 5
"""An older control file is ignored, so that a dead daemon does not stop the queue."""


@dataclass(frozen=True)
class QueueControl:
    """What the node asks of its LangFlow processes."""

    drained: bool
    claim: bool = True
    fence: bool = False


def read_control(settings: Settings) -> QueueControl:
    """Read the drain markers and the daemon's control file."""
    drained = any(os.access(marker, os.F_OK) for marker in settings.drain_markers)
    with suppress(OSError, ValueError, KeyError):
        if time.time() - settings.control.stat().st_mtime < CONTROL_SECONDS:
            control = json.loads(settings.control.read_bytes())
            return QueueControl(drained, control["claim"], control["fence"])
    return QueueControl(drained)


class Report:
    """The list of executing runs, on which a drain waits."""

    def __init__(self, directory: Path | None) -> None:
        self._path = directory and directory / f"runs-{os.getpid()}.json"
        self._written = ""

    def write(self, runs: Iterable[Run], draining: bool) -> None:
        listed = [{"job": r.job, "flow": r.flow, "kind": r.kind, "since": r.since} for r in runs]
        text = json.dumps({"pid": os.getpid(), "draining": draining, "runs": listed})
        if self._path and text != self._written:
            # The next call tries again.
            with suppress(OSError):
                temporary = self._path.with_suffix(".new")
                temporary.write_text(text)
                temporary.replace(self._path)
                self._written = text
