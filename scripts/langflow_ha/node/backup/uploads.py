"""Add what changed in LangFlow's files to the log of uploads, and save the log. An unchanged file costs one line of a listing."""

from __future__ import annotations

import json
import shutil
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import asdict, dataclass
from pathlib import Path

from langflow_ha.node.backup import disk_space, upload_log
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.locks import held
from langflow_ha.node.backup.model import REPLACED, BackupError, Kind, Listing, NoSpaceError
from langflow_ha.node.backup.snapshots import DAY_S
from langflow_ha.node.backup.sources import BLOCK, Files, local_copy
from langflow_ha.node.backup.upload_log import NANO, Entry, version_of
from langflow_ha.node.lib.files import write_atomically

HEARTBEAT_S = 300.0
"""A snapshot is taken this often without any change, so that the target itself shows that it is up to date."""
AWAY_S = 3600.0
"""After this long without a pass, another node has been the primary, and the last snapshot is nearer than this node's listing."""
LOG_BYTES = 256 * 2**20
"""A saved log that is larger, or a day old, leaves this node."""
SLOW_LISTING_S, REST_FACTOR, LONGEST_REST_S = 12.0, 4, 600.0
"""Listings take at most a fifth of the time, until that would delay uploads by more than ten minutes."""
SKEW_S = 60.0
NAME_BYTES = 255


@dataclass(slots=True)
class Progress:
    """What a node remembers between passes, apart from the listing."""

    tried: float = 0.0
    saved: int = 0
    """The start of the newest entry that is in the target."""
    since: float = 0.0
    """Old versions from before this time are not saved."""
    rest_until: float = 0.0


def left_out(name: str, modified: float, since: float) -> bool:
    """Return whether this is an old version from before `since`, or one whose time makes its name too long for a file system."""
    if not version_of(name, modified):
        return False
    return modified < since or len(name.rpartition("/")[2].encode()) > NAME_BYTES


def new_names(known: Listing, listed: Listing) -> list[str]:
    """Return the listed files that were not saved, under this name or before they became an old version."""
    return [
        name
        for name, stat in listed.items()
        if known.get(name) != stat and known.get(version_of(name, stat[1])) != stat
    ]


def gone_names(known: Listing, listed: Listing, new: list[str]) -> list[str]:
    """Return the files that were deleted, including those that came and went between two listings."""
    if not listed:
        # This may be a share that is not mounted, or a new bucket.
        return []
    before = {name for name in known.keys() - listed.keys() if not version_of(name, known[name][1])}
    brief = {version_of(name, listed[name][1]) for name in new} - {""}
    return sorted(name for name in before | brief if name not in listed)


class Recorder:
    """The passes over one LangFlow's files."""

    def __init__(self, catalog: Catalog) -> None:
        self._snapshots = catalog.snapshots
        self._files = Files(catalog.config, catalog.run)
        self._log = local_copy(catalog.config, Kind.UPLOADS)
        self._progress = Progress()
        self.resumed = False
        """Whether this pass was the first to reach the target for a while."""

    def _beside(self, suffix: str) -> Path:
        return self._log.with_name(f"{self._log.name}-{suffix}")

    def record(self, *, may_rest: bool = False) -> int:
        """Make one pass and return the number of new files, or raise BackupError."""
        with held(self._beside("lock")):
            with suppress(FileNotFoundError, ValueError):
                self._progress = Progress(**json.loads(self._beside("progress").read_bytes()))
            if may_rest and 0 < self._progress.rest_until - time.time() <= LONGEST_REST_S:
                return 0
            try:
                known = self._known()
                return 0 if known is None else self._pass(known)
            except NoSpaceError:
                # The next snapshot of files will have them.
                self._beside("listing").unlink(missing_ok=True)
                raise
            finally:
                self._progress.tried = time.time()
                write_atomically(self._beside("progress"), json.dumps(asdict(self._progress)))

    def _known(self) -> Listing | None:
        """Return the files that are saved, or None before the first snapshot of files."""
        if time.time() - self._progress.tried < AWAY_S:
            with suppress(FileNotFoundError, ValueError):
                last = json.loads(self._beside("listing").read_bytes())
                for name, stat in last.items():
                    last[name] = tuple(stat)
                return dict(last)
        self._beside("listing").unlink(missing_ok=True)
        bases = [b for b in self._snapshots.saved() if b.kind is Kind.FILES and b.type != REPLACED]
        if not bases:
            return None
        known = self._snapshots.listing(bases[-1].label, self._files.directory)
        self._progress.since = bases[-1].began - SKEW_S
        self._remember(known)
        return known

    def _remember(self, listing: Mapping[str, tuple[int, float]]) -> None:
        write_atomically(self._beside("listing"), json.dumps(listing), mode=0o600)

    def _list(self) -> tuple[Listing, bool]:
        began = time.monotonic()
        listed, versions = self._files.with_versions()
        if (took := time.monotonic() - began) > SLOW_LISTING_S:
            self._progress.rest_until = time.time() + min(took * REST_FACTOR, LONGEST_REST_S)
        since = self._progress.since
        for name in [name for name, (_, at) in listed.items() if left_out(name, at, since)]:
            del listed[name]
        return listed, versions

    def _pass(self, known: Listing) -> int:
        self._tidy()
        start = time.time_ns()
        listed, versions = self._list()
        new = new_names(known, listed)
        entry = Entry(start, time.time(), gone_names(known, listed, new))
        fetched: Listing = {}
        failure = None
        if new:
            directory = self._log / str(start)
            size = sum(listed[name][0] + BLOCK for name in new)
            disk_space.require(self._log, size, "the files that are new since the last backup")
            try:
                self._files.fetch(new, directory, versions=versions)
            except BackupError as error:
                failure = error
            fetched = self._files.listing(directory)
            if failure:
                # One file must not hold up the others. What is not as listed may be incomplete.
                whole = {name: stat for name, stat in fetched.items() if listed.get(name) == stat}
                self._files.discard(list(fetched.keys() - whole.keys()), directory)
                fetched = whole
        for name in set(new) - fetched.keys():
            del listed[name]
            listed |= {name: known[name]} if name in known else {}
        last = max([self._progress.saved, *upload_log.starts(self._log)])
        if fetched or entry.gone or (not failure and abs(start - last) / NANO >= HEARTBEAT_S):
            entry.write(self._log)
        if fetched or listed != known:
            listed |= fetched
            self._remember(listed)
        self._save()
        if failure:
            raise failure
        return len(fetched)

    def _tidy(self) -> None:
        """Remove what an interrupted pass has left."""
        self._log.mkdir(mode=0o700, exist_ok=True)
        shutil.rmtree(self._beside("closed"), ignore_errors=True)
        for directory in self._log.iterdir():
            if directory.is_dir() and not directory.with_suffix(".json").exists():
                shutil.rmtree(directory)

    def _save(self) -> None:
        """Save the log if the target lacks an entry, which may be from a pass that could not reach it."""
        entries = upload_log.starts(self._log)
        if not entries or entries[-1] == self._progress.saved:
            return
        self._snapshots.save(Kind.UPLOADS, self._log, f"log={entries[0]}")
        self.resumed = time.time() - self._progress.saved / NANO > 3 * HEARTBEAT_S
        self._progress.saved = entries[-1]
        size = sum(file.stat().st_size for file in upload_log.files_below(self._log))
        if size > LOG_BYTES or time.time() - entries[0] / NANO > DAY_S:
            # In one step, because a part of the log must never supersede the whole.
            self._log.rename(self._beside("closed"))
            self._tidy()
