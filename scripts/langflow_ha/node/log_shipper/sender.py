"""The sender for one log store: read the journal, mask, deliver and save the cursor."""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Protocol

from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.files import read_state, write_atomically
from langflow_ha.node.log_shipper.config import Limits
from langflow_ha.node.log_shipper.entry import Entry
from langflow_ha.node.log_shipper.journal import Journal, command
from langflow_ha.node.log_shipper.progress import Progress, acknowledged, failed, lived, waits
from langflow_ha.node.log_shipper.store import RejectedError

_ENTRY_TIMEOUT = 1.0
"""Seconds that a step waits for an entry."""
_BEGINS = 10.0
"""Seconds that journalctl may need to print its first entry or fail. Only after that does silence mean an empty backlog."""


class Deliver(Protocol):
    """The interface of a log store."""

    def deliver(self, body: bytes) -> None:
        """Return once the log store has acknowledged the batch, or raise `OSError`."""

    def life(self) -> str:
        """Return a value that identifies the store's current process, or raise `OSError`."""

    def close(self) -> None:
        """Close the connection."""


@dataclass(frozen=True, slots=True)
class Shown:
    """A sender's status, with counters since the daemon started."""

    lines: int = 0
    masked: int = 0
    unreadable: int = 0
    failures: int = 0
    error: str = ""
    waits_since: float | None = None
    """Epoch time of the oldest undelivered entry. While the journal is unreadable, the backlog is unknown and the first failure's time is used."""


class Sender:
    """The sender for one store; it blocks only in `step`, which a dedicated thread repeats."""

    def __init__(
        self,
        store: Deliver,
        cursor_file: Path,
        limits: Limits,
        entry: Callable[[bytes], Entry],
        clock: Clock,
        journalctl: Callable[[str, float], Sequence[str]] = command,
        sleep: Callable[[float], None] = time.sleep,
        wall: Clock = time.time,
    ) -> None:
        self._store, self._file, self._limits = store, cursor_file, limits
        self._entry, self._clock = entry, clock
        self._journalctl, self._sleep, self._wall = journalctl, sleep, wall
        self._journal: Journal | None = None
        self._began_at = 0.0
        self._pause = 0.0
        self._life = ""
        self._looked_at = 0.0
        self._progress = Progress(_read(cursor_file))
        self.shown = Shown()

    def step(self) -> None:
        """Deliver one batch, or after a failure pause and rewind to the last durable cursor."""
        try:
            self._send_next_batch()
            self._advance_cursor()
        except OSError as error:
            self._fail(str(error))

    def close(self) -> None:
        """Stop journalctl and close the connection."""
        self._store.close()
        if self._journal:
            self._journal.close()
        self._journal = None

    def _send_next_batch(self) -> None:
        lines = self._read_journal()
        entries = self._entries(lines)
        if not entries:
            if self.shown.error:
                # An empty batch may only mean that journalctl is slow to start, so clear the error only if the store answers.
                self._life = self._life or self._store.life()
                self.shown = replace(self.shown, error="")
            if self._clock() - self._began_at >= _BEGINS:
                self.shown = replace(self.shown, waits_since=None)
            return
        self.shown = replace(self.shown, waits_since=entries[0].at)
        self._life = self._life or self._store.life()
        delivered = entries if self._deliver(entries) else []
        self._pause = 0.0
        self.shown = replace(
            self.shown,
            lines=self.shown.lines + len(delivered),
            masked=self.shown.masked + sum(entry.masked for entry in delivered),
            unreadable=self.shown.unreadable + len(entries) - len(delivered),
            error="",
            # A full batch implies a backlog of about the same age, so the lag must not drop to zero.
            waits_since=entries[-1].at if self._full(lines) else None,
        )
        self._progress = acknowledged(self._progress, entries[-1].cursor, self._clock())

    def _deliver(self, entries: Sequence[Entry]) -> bool:
        """Send a batch. Return False if the store rejects it and it is older than `first_hours`, so that it must not block newer ones."""
        try:
            self._store.deliver(b"".join(entry.line for entry in entries))
        except RejectedError:
            if self._wall() - entries[0].at < self._limits.first_hours * 3600:
                raise
            return False
        return True

    def _read_journal(self) -> list[bytes]:
        limits = self._limits
        try:
            if self._journal is None:
                self._life = ""
                words = self._journalctl(self._progress.settled, limits.first_hours)
                self._journal = Journal(words)
                self._began_at = self._clock()
            return self._journal.batch(
                limits.batch_lines, limits.batch_bytes, limits.gather, _ENTRY_TIMEOUT
            )
        except OSError:
            if self.shown.waits_since is None:
                self.shown = replace(self.shown, waits_since=self._wall())
            raise

    def _full(self, lines: Sequence[bytes]) -> bool:
        limits = self._limits
        return len(lines) >= limits.batch_lines or sum(map(len, lines)) >= limits.batch_bytes

    def _advance_cursor(self) -> None:
        """Advance the saved cursor past the batches that must be on disk by now, unless the store has restarted."""
        now, settle = self._clock(), self._limits.settle
        # Not after every batch: this check makes the store render all its metrics.
        if now - self._looked_at < settle or not waits(self._progress, now, settle):
            return
        self._looked_at = now
        if self._store.life() != self._life:
            raise ConnectionError("the log store has restarted")
        self._progress = lived(self._progress, now, settle)
        # A full disk must not stop shipping; it only causes duplicates after a restart.
        with suppress(OSError):
            write_atomically(self._file, self._progress.settled, 0o600)

    def _entries(self, lines: Sequence[bytes]) -> list[Entry]:
        """Parse the lines, and count and skip invalid ones so that they cannot block the rest."""
        entries = []
        for line in lines:
            try:
                entries.append(self._entry(line))
            except ValueError:
                self.shown = replace(self.shown, unreadable=self.shown.unreadable + 1)
        return entries

    def _fail(self, error: str) -> None:
        if error != self.shown.error:
            print(f"not delivered to {self._file.stem}: {error}", flush=True)
        self.shown = replace(self.shown, failures=self.shown.failures + 1, error=error)
        self.close()
        self._progress = failed(self._progress)
        self._pause = min(max(1.0, self._pause * 2), self._limits.longest_pause)
        self._sleep(self._pause)


def _read(file: Path) -> str:
    try:
        return read_state(file).strip()
    except OSError:
        return ""
