"""Pure functions that choose the backup for a restore, find obstacles to it, and check backup ages."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from langflow_ha.node.backup import timelines
from langflow_ha.node.backup.model import (
    PER_TENANT,
    REPLACED,
    Backup,
    BackupError,
    Inventory,
    Kind,
    State,
    series,
)
from langflow_ha.node.backup.repository import Target

SEGMENTS_PER_LOG = 0x100
"""Number of 16 MiB WAL segments per log number; the kit never sets another segment size."""
SEGMENT_BYTES = 16 * 2**20
KEPT_SEGMENTS = 144
"""The WAL that a recovering server keeps with the defaults: max_wal_size plus wal_keep_size."""
HOUR_S = 3600.0


def states(
    inventory: Inventory, limits: Mapping[Kind, float], tenants: Sequence[str] = ()
) -> list[State]:
    """Return the state of every configured kind whose repository was readable."""
    found = []
    expected = [(kind, "") for kind in limits]
    expected += [(kind, tenant) for tenant in tenants for kind in limits if kind in PER_TENANT]
    for kind, tenant in expected:
        if kind in inventory.unread:
            continue
        hours = limits[kind]
        matching = [
            b
            for b in inventory.backups
            if (b.kind, b.tenant) == (kind, tenant) and b.type != REPLACED
        ]
        newest = max(matching, key=lambda backup: backup.at, default=None)
        if kind is Kind.UPLOADS:
            # A snapshot of all files has the uploads too, and a new site has nothing else.
            whole = (b for b in inventory.backups if (b.kind, b.tenant) == (Kind.FILES, tenant))
            both = [*matching, *(b for b in whole if b.type != REPLACED)]
            newest = max(both, key=lambda backup: backup.at, default=None)
        recent = newest is not None and inventory.at - newest.at <= hours * HOUR_S
        oldest_at = min((backup.at for backup in matching), default=0.0)
        found.append(State(kind, newest, len(matching), hours, recent, oldest_at, tenant))
    return found


def age_warnings(states_now: Sequence[State], at: float) -> list[str]:
    """Return one message for every kind without a recent backup."""
    found = []
    for state in states_now:
        name = series(state.kind, state.tenant)
        if state.newest is None:
            found.append(f"there is no backup of the {name}")
        elif not state.young:
            age = (at - state.newest.at) / HOUR_S
            found.append(
                f"the newest backup of the {name} is {round(age, 1 if age < 2 else 0):g} hours old, "
                f"{state.limit_hours:g} are allowed"
            )
    return found


def segment_number(name: str) -> int:
    """Return a WAL segment's sequence number within its timeline."""
    return int(name[8:16], 16) * SEGMENTS_PER_LOG + int(name[16:24], 16)


@dataclass(frozen=True, slots=True)
class Gap:
    """A range of WAL segments that is missing from the archive."""

    first: str
    last: str
    after: str
    """The segment before the gap; empty if the gap starts at the first required segment."""

    def __str__(self) -> str:
        return self.first if self.first == self.last else f"{self.first}..{self.last}"


def gaps(wal: Iterable[str], start: str) -> list[Gap]:
    """Return the gaps in the archive from segment `start` on.

    A timeline starts in the segment where its parent ended, and the parent's copy of that segment is archived as partial or not at all. Consecutive
    timelines may therefore overlap, but nothing may be missing between them.
    """
    lines: dict[str, list[int]] = {}
    for name in wal:
        if name[8:] >= start[8:] and name[:8] >= start[:8]:
            lines.setdefault(name[:8], []).append(segment_number(name))
    found = []
    reached, before, after = segment_number(start) - 1, start[:8], ""
    for timeline, numbers in sorted(lines.items()):
        for number in sorted(numbers):
            if number > reached + 1:
                found.append(Gap(_name(before, reached + 1), _name(before, number - 1), after))
            reached, before, after = number, timeline, _name(timeline, number)
    if not lines:
        found.append(Gap(start, start, ""))
    return found


def needs_backup(backups: Sequence[Backup], wal: Iterable[str]) -> bool:
    """Return whether a gap keeps the newest of the database's `backups` from being recovered to the present."""
    return bool(backups) and bool(gaps(wal, max(backups, key=lambda b: b.at).wal_start))


def replay_bytes(wal: Iterable[str], backup: Backup, target: Target) -> int:
    """Return the disk space that WAL takes while `backup` is recovered along the segments `wal`."""
    first = segment_number(backup.wal_start)
    numbers = [number for number in map(segment_number, wal) if number >= first]
    if target.type == "immediate":
        numbers = [number for number in numbers if number <= segment_number(backup.wal_stop)]
    return min(len(numbers), KEPT_SEGMENTS) * SEGMENT_BYTES


def _blocks_recovery(
    gap: Gap, backup: Backup, target: Target, at: float | None, archived: float
) -> bool:
    """Return whether this gap certainly stops recovery from reaching its target.

    `archived` is when the segment before the gap was archived. A later transaction cannot lie before the gap.
    """
    if segment_number(gap.first) <= segment_number(backup.wal_stop):
        return True
    return target.type == "default" or (at is not None and archived <= at)


def lost(
    wal: Mapping[str, float], backup: Backup, target: Target, at: float | None
) -> tuple[list[str], list[str]]:
    """Return refusals for WAL gaps that block the restore, and warnings for gaps that might.

    `wal` maps the segments on the recovery path to the time when each was archived.
    """
    found = gaps(wal, backup.wal_start)
    blocking = [
        gap for gap in found if _blocks_recovery(gap, backup, target, at, wal.get(gap.after, 0))
    ]
    refusals = [
        f"WAL that this restore needs is missing in the archive: {gap}; restore to a time before the gap, to the "
        "end of a backup itself (restore_type immediate), or from another backup (restore_backup)"
        for gap in blocking
    ]
    unsure = [gap for gap in found if target.type in ("xid", "name") and gap not in blocking]
    warnings = [
        f"WAL is missing in the archive: {gap}. A restore from this backup cannot pass the gap, and it is not known "
        f"whether {target.type} {target.value} comes after it. If so, the restore fails and leaves the running database unchanged"
        for gap in unsure
    ]
    return refusals, warnings


def _name(timeline: str, number: int) -> str:
    return f"{timeline}{number // SEGMENTS_PER_LOG:08X}{number % SEGMENTS_PER_LOG:08X}"


def chosen(
    backups: Sequence[Backup],
    target: Target,
    at: float | None,
    label: str,
    line: timelines.Line | None,
) -> Backup:
    """Return the backup to start from: `label`, or the newest that was complete before the target.

    `at` is the time of a time target, in seconds since the epoch. `line` is the timeline to follow, if any. The time of an xid or a restore point is
    unknown, so these use the newest backup unless `label` is set. Raises BackupError if no backup fits.
    """
    databases = [backup for backup in backups if backup.kind is Kind.DATABASE]
    if not databases:
        raise BackupError("there is no backup of the database in the target")
    if label:
        for backup in databases:
            if backup.label == label:
                if line and not line.holds(backup):
                    raise BackupError(
                        f"backup {label} is on timeline {timelines.of(backup)} and is not in the history of timeline "
                        f"{line.timeline}: choose another restore_backup, or restore_timeline {timelines.of(backup)}"
                    )
                return backup
        known = ", ".join(backup.label for backup in databases)
        raise BackupError(f"there is no backup {label}; available backups: {known}")
    candidates = [b for b in databases if at is None or b.at <= at]
    if not candidates:
        raise BackupError(
            f"restore_target {target.value}: the oldest backup is newer "
            f"({databases[0].label}); the earliest possible target is the end of that backup"
        )
    leading = [b for b in candidates if line is None or line.holds(b)]
    if line and not leading:
        raise BackupError(
            f"no backup leads to timeline {line.timeline}: choose another restore_timeline "
            f"({', '.join(map(str, sorted({timelines.of(b) for b in candidates})))})"
        )
    return max(leading, key=lambda backup: backup.at)


def release(version: str) -> tuple[int, ...]:
    """Return a sort key that starts with the version's numbers: 1.13.1rc0 < 1.13.1 < 1.13.2."""
    if not (found := re.match(r"(\d+(?:\.\d+)*)(?:\.?(dev|a|b|rc|post)(\d+))?", version)):
        return ()
    stage = ("dev", "a", "b", "rc", None, "post").index(found[2])
    numbers = (*map(int, found[1].split(".")), 0, 0)[:3]
    return (*numbers, stage, int(found[3] or 0))


def version_mismatches(
    backup: Backup, postgresql: str, langflow: str, backups: Sequence[Backup]
) -> list[str]:
    """Return why a backup is incompatible with the installed versions, given all database `backups`."""
    found = []
    if release(backup.database)[:1] != release(postgresql)[:1]:
        found.append(
            f"backup {backup.label} was made with PostgreSQL {backup.database}, but this node has {postgresql}: "
            f"install postgresql_version {backup.database}"
        )
    backup_version = backup.notes.get("langflow-version", "")
    if release(backup_version) > release(langflow) and not _has_used_schema(
        langflow, backup, backups
    ):
        found.append(
            f"backup {backup.label} was made with LangFlow {backup_version}, but this node has {langflow}: an older LangFlow cannot "
            f"use a newer schema; set langflow_version to {backup_version} or later and run upgrade.yml, then site.yml"
        )
    return found


def _has_used_schema(langflow: str, backup: Backup, backups: Sequence[Backup]) -> bool:
    """Return whether this LangFlow version, or an older one, has used the backup's schema.

    During the rollback of an upgrade the database has the old schema, but its backup still names the newer version.
    """
    schema = backup.notes.get("langflow-schema", "")
    return bool(schema) and any(
        release(other.notes["langflow-version"]) <= release(langflow)
        for other in backups
        if other.notes.get("langflow-schema") == schema
    )


def lacking(needed: int, free: int, where: str) -> list[str]:
    """Return a refusal if the free bytes do not cover the restore plus 10 % for other writers."""
    if needed * 1.1 <= free:
        return []
    return [
        f"{where} has {free / 2**20:.0f} MiB free, the restore needs {needed * 1.1 / 2**20:.0f} MiB: free some space"
    ]
