"""File helpers for the programs on a node."""

from __future__ import annotations

import os
import tempfile
from pathlib import Path


def read_small(path: str | Path) -> str:
    """Read a small ASCII file, such as a kernel table. Raises `OSError`, or `ValueError` for non-ASCII content.

    This is meant for hot loops, where Python's buffering and codec layers cost more than the system calls.
    """
    handle = os.open(path, os.O_RDONLY)
    try:
        return b"".join(iter(lambda: os.read(handle, 8192), b"")).decode("ascii")
    finally:
        os.close(handle)


def read_state(path: Path) -> str:
    """Read a text file without the zero bytes that a power loss can leave at its end. Raises `OSError`."""
    return path.read_bytes().rstrip(b"\0").decode("utf-8", "replace")


def write_atomically(path: Path, text: str, mode: int = 0o644) -> None:
    """Replace a file atomically, so that a reader never sees partial content, even after a power loss.

    The temporary file is private until it is complete. On failure it is removed, and `OSError` is raised.
    """
    handle, name = tempfile.mkstemp(dir=path.parent, prefix=f".{path.name}.")
    draft = Path(name)
    try:
        with os.fdopen(handle, "w", encoding="utf-8") as stream:
            stream.write(text)
            stream.flush()
            os.fsync(handle)
        draft.chmod(mode)
        draft.replace(path)
    finally:
        draft.unlink(missing_ok=True)


def ask_systemd(request: Path) -> None:
    """Touch the file that triggers a systemd path unit.

    The daemons are unprivileged and cannot kill processes. The unit runs as root and decides whether to act.
    """
    request.touch()
