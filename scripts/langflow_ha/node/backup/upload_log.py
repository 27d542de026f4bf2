"""The log of uploads, which is to the daily snapshot of files what the WAL archive is to a database backup.

A log is a directory with two items for each pass that found a change. `START/` has the new files with their modification times. `START.json` is
written last, and has the end of the listing and the names that were gone. START is the start of the listing, in nanoseconds.

Each pass saves the whole log as a snapshot with the tag `log=` and the first START. That snapshot supersedes the earlier ones with this tag.
"""

from __future__ import annotations

import json
import math
import os
import re
import shutil
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from langflow_ha.node.backup.model import Backup, Kind
from langflow_ha.node.lib.files import write_atomically

NANO = 10**9
STAMP = re.compile(r"(.*)-v(\d{4}-\d\d-\d\d-\d{6}-\d{3})(\.[^./]*|)", re.DOTALL)
"""How rclone names a version that a bucket keeps of a replaced or deleted object."""


@dataclass(frozen=True, slots=True)
class Entry:
    """What one pass saw."""

    start: int
    end: float
    gone: Sequence[str]

    def write(self, log: Path) -> None:
        """Complete the entry, whose files are in place."""
        for file in files_below(log / str(self.start)):
            # After a power cut, a torn file would supersede the saved one.
            with file.open("rb") as stream:
                os.fsync(stream.fileno())
        text = json.dumps({"end": self.end, "gone": self.gone})
        write_atomically(log / f"{self.start}.json", text, mode=0o600)


def files_below(directory: Path) -> Iterator[Path]:
    """Yield every file below a directory, which need not exist."""
    for here, _, names in os.walk(directory):
        yield from (Path(here, name) for name in names)


def starts(log: Path) -> list[int]:
    """Return the start of each complete entry, oldest first."""
    return sorted(int(file.stem) for file in log.glob("[0-9]*.json"))


def version_of(name: str, modified: float) -> str:
    """Return the object of which `name` is an old version, or "". A user's file may look like one, but not with its own time."""
    if found := STAMP.fullmatch(name):
        stamp = f"{datetime.fromtimestamp(modified, UTC):%Y-%m-%d-%H%M%S-%f}"[:-3]
        if found[2] == stamp:
            return found[1] + found[3]
    return ""


def superseded(found: Sequence[Backup]) -> set[str]:
    """Return the labels of the snapshots whose log has a later one."""
    logs = sorted((b for b in found if b.kind is Kind.UPLOADS), key=lambda backup: backup.at)
    newest = {(b.tenant, b.notes.get("log")): b.label for b in logs}
    return {b.label for b in logs} - set(newest.values())


def needed(found: Sequence[Backup], base: Backup, at: float | None) -> list[Backup]:
    """Return the logs that lead from the snapshot `base` to the time `at` (None: now)."""
    old = superseded(found)
    logs = [
        b for b in found if b.kind is Kind.UPLOADS and b.label not in old and b.at >= base.began
    ]
    logs.sort(key=lambda log: int(log.notes["log"]))
    begun = sum(at is None or int(log.notes["log"]) / NANO <= at for log in logs)
    # The last uploads before that time were found by the first pass after it, which may have begun a log.
    return logs[: begun + 1]


def replay(log: Path, copy: Path, since: float, at: float | None) -> None:
    """Bring `copy`, which has a snapshot that began at `since`, to the time `at`. The files are moved out of the log.

    Without a time, deleted files stay, because the loss of files is what such a restore repairs.
    """
    until = math.inf if at is None else at
    deleted: dict[str, float] = {}
    for start in starts(log):
        entry = Entry(start, **json.loads((log / f"{start}.json").read_text("utf-8")))
        if entry.end < since:
            continue
        present = _apply(entry, log / str(start), copy, until, deleted)
        if at is not None and entry.end <= at:
            for name in set(entry.gone) - present:
                deleted[name] = start / NANO
                # Whoever can write to the bucket chooses these names.
                if (file := copy / name).resolve().is_relative_to(
                    copy.resolve()
                ) and file.is_file():
                    file.unlink()


def _apply(
    entry: Entry, directory: Path, copy: Path, until: float, deleted: Mapping[str, float]
) -> set[str]:
    """Move an entry's versions that are nearest to `until` into the copy, and return the names of its current files."""
    found = [(str(f.relative_to(directory)), f.stat().st_mtime) for f in files_below(directory)]
    current = {name: modified for name, modified in found if not version_of(name, modified)}
    for name, modified in found:
        old = version_of(name, modified)
        if not old:
            # A file on a share can be replaced by one with an earlier time.
            wanted = entry.end <= until or _newer(modified, copy / name, until)
        elif old in current and min(current[old], entry.end) <= until:
            # Times cannot order these: stores count in seconds, and some give an old version the time of its replacement.
            wanted = False
        else:
            wanted = deleted.get(old, 0) < modified and _newer(modified, copy / old, until)
        if wanted and min(modified, entry.end) <= until:
            _move(directory / name, copy / (old or name))
    return set(current)


def _newer(modified: float, file: Path, until: float) -> bool:
    """Return whether a version is nearer to the time `until` than the file is."""
    return not (file.is_file() and modified < file.stat().st_mtime <= until)


def _move(file: Path, place: Path) -> None:
    place.parent.mkdir(parents=True, exist_ok=True)
    shutil.move(file, place)
