"""Repair the small files that a power cut has torn, before Patroni starts: patroni-repair-files DATA_DIRECTORY.

PostgreSQL does not start with a torn lock file or configuration file, and Patroni repairs neither. The
original of a changed file is kept as NAME.damaged. Data, WAL and the control file are never touched.
"""

from __future__ import annotations

import re
import shutil
import sys
from collections.abc import Callable
from pathlib import Path


def lock_file(content: bytes) -> bytes | None:
    """Drop a lock file without a process ID. With one, PostgreSQL checks whether that process lives."""
    return content if re.match(rb"-?[1-9][0-9]*\n", content) else None


def start_options(content: bytes) -> bytes | None:
    """Drop incomplete options, which Patroni would pass to crash recovery. Every start writes them anew."""
    return content if content.endswith(b"\n") and b"\0" not in content else None


def configuration(content: bytes) -> bytes:
    """Cut off zeros and a torn last line. A valid last line needs no newline, as editors may omit it."""
    text, zeros, _ = content.partition(b"\0")
    last = text.rpartition(b"\n")[2]
    valid = re.fullmatch(rb"\s*([\w.]+(\s*=\s*|\s+)('([^'\\]|\\.|'')*'|[^\s'#=]+)\s*)?(#.*)?", last)
    return text if valid and not zeros else text.removesuffix(last)


REPAIRS: dict[str, Callable[[bytes], bytes | None]] = {
    "postmaster.pid": lock_file,
    "postmaster.opts": start_options,
    "postgresql.conf": configuration,
    "postgresql.base.conf": configuration,
    "postgresql.auto.conf": configuration,
}
"""File name → what should remain of its content; None deletes the file."""


def repair(directory: Path) -> None:
    """Repair the torn files in a data directory."""
    for name, remainder in REPAIRS.items():
        path = directory / name
        if not path.exists():
            continue
        content = path.read_bytes()
        kept = remainder(content)
        if kept == content:
            continue
        shutil.copy(path, f"{path}.damaged")
        if kept is None:
            path.unlink()
        else:
            with path.open("r+b") as file:
                file.truncate(len(kept))
        print(f"{path} was torn; the original is kept as {name}.damaged")


if __name__ == "__main__":
    repair(Path(sys.argv[1]))
