"""Files that the agent writes: the weight for Keepalived, and the saved weight for a restart."""

from __future__ import annotations

import json
from contextlib import suppress
from pathlib import Path

from langflow_ha.node.lib.files import write_atomically


class WeightFile:
    """The file that Keepalived tracks. It is written only on change, because each write wakes Keepalived."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self._written: int | None = None

    def write(self, weight: int) -> bool:
        """Write the weight if it changed or the file is missing, and return whether it was written."""
        if weight == self._written and self.path.exists():
            return False
        write_atomically(self.path, f"{weight}\n")
        self._written = weight
        return True


def mark_active(path: Path, *, active: bool) -> None:
    """Create or remove a marker, such as the elected balancer's. Like a VIP, it outlasts a restart of the agent."""
    if active:
        path.touch()
    else:
        path.unlink(missing_ok=True)


class Handover:
    """The weight saved across a planned restart of the agent.

    Without it, each restart would begin as "unknown" and move the VIP. The file is deleted when read, and is valid only for a few seconds
    and for the same boot. A crash writes no file, so a weight never survives a crash.
    """

    def __init__(self, path: Path, boot_id: str) -> None:
        self._path = path
        self._boot_id = boot_id

    def leave(self, weight: int, now: float) -> None:
        """Save the weight at a clean shutdown."""
        note = {"weight": weight, "at": now, "boot_id": self._boot_id}
        write_atomically(self._path, json.dumps(note))

    def take(self, now: float, grace: float) -> int | None:
        """Return the saved weight if it is at most `grace` seconds old."""
        with suppress(OSError, ValueError, KeyError, TypeError):
            note = json.loads(self._path.read_text(encoding="ascii"))
            self._path.unlink()
            if note["boot_id"] == self._boot_id and 0 <= now - note["at"] <= grace:
                return int(note["weight"])
        return None
