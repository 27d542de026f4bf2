"""Traffic weight of a canary node, stored in a file as a percentage of a full share.

The file survives agent restarts and reboots, so that a canary never comes back with full traffic.
"""

from __future__ import annotations

from pathlib import Path

from langflow_ha.node.lib.files import read_small, write_atomically

LEAST, MOST = 1, 99
"""At 0 a canary could not take over when the other nodes fail. 100 is the weight of a normal node."""


def weight(file: str | Path) -> int | None:
    """Return the percentage, or None if the node is not a canary. Never raises, because the agent's loop calls it.

    An unreadable file still marks a canary, which then gets the lowest weight.
    """
    try:
        return min(max(int(read_small(file).rstrip("\0")), LEAST), MOST)
    except FileNotFoundError:
        return None
    except (OSError, ValueError):
        return LEAST


def put(file: Path, percent: int) -> None:
    """Make this node a canary."""
    write_atomically(file, f"{percent}\n")


def lift(file: Path) -> None:
    """Restore the node's full share of traffic."""
    file.unlink(missing_ok=True)
