"""Data types for backups and their status."""

from __future__ import annotations

from dataclasses import dataclass, field
from enum import StrEnum

OK, FAILED, USAGE, CHECK_FAILED = 0, 1, 2, 3
"""Exit codes of the command."""


class Kind(StrEnum):
    """A kind of backup, each with its own schedule."""

    DATABASE = "database"
    FILES = "files"
    UPLOADS = "uploads"
    FLOWS = "flows"
    CONFIG = "config"


REPLACED = "replaced"
"""Type of the snapshot that a restore takes of the files it replaces. It can be restored only by its label."""

DUMP = "dump"
"""Type of a backup of an external database."""


def series(kind: Kind, tenant: str) -> str:
    """Return the name of one LangFlow's backups of a kind, such as `files` or `files.acme`.

    It is the snapshots' tag, and the `kind` in metrics and listings. Nothing that selects `files` can therefore get a tenant's.
    """
    return f"{kind}.{tenant}" if tenant else kind


PER_TENANT = (Kind.FILES, Kind.UPLOADS, Kind.FLOWS)

Listing = dict[str, tuple[int, float]]
"""The size and modification time of files, by path."""


class BackupError(Exception):
    """An operation failed; the message says what, why and how to fix it."""


class NoSpaceError(BackupError):
    """A local copy would fill this node's disk."""


class NoSnapshotError(BackupError):
    """No snapshot matches the time or label."""


class LockedError(BackupError):
    """Another process holds the lock on the restic repository."""


@dataclass(frozen=True, slots=True)
class Backup:
    """One backup that can be restored. Times are seconds since the epoch, sizes are bytes."""

    kind: Kind
    label: str
    at: float
    """Completion time. The backup contains nothing later, apart from a database's WAL."""
    size: int
    """Size when restored."""
    stored: int
    """Size added to the target."""
    type: str = ""
    """For the database: full, diff or incr. For files: REPLACED or empty."""
    seconds: float = 0.0
    wal_start: str = ""
    wal_stop: str = ""
    lsn_stop: str = ""
    database: str = ""
    """PostgreSQL's major version."""
    notes: dict[str, str] = field(default_factory=dict)
    tenant: str = ""
    began: float = 0.0
    """For files: the snapshot has every change from before this time."""


@dataclass(frozen=True, slots=True)
class Staged:
    """A database that was restored beside the running one."""

    seconds: float
    moment: str
    """The time of its rows, for the restore of the files. Empty if that is the target time, or the present."""


@dataclass(frozen=True, slots=True)
class State:
    """The current state of one kind of backup."""

    kind: Kind
    newest: Backup | None
    count: int
    limit_hours: float
    young: bool
    """Whether the newest backup is within the age limit."""
    oldest_at: float
    """Completion time of the oldest backup; 0 if there is none."""
    tenant: str = ""


@dataclass(frozen=True, slots=True)
class Inventory:
    """All backups in the target, and the problems found."""

    at: float
    backups: tuple[Backup, ...]
    problems: tuple[str, ...] = ()
    unread: frozenset[Kind] = frozenset()
    """Kinds whose repository could not be read."""
