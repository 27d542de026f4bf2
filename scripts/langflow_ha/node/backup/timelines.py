"""Pure functions that choose the timeline for a recovery.

Every promotion starts a timeline. After a failover, the new timeline continues where the old one ended. After a point-in-time restore, it branches
off earlier, and later transactions exist only on the old timeline. By default, PostgreSQL follows the newest.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from langflow_ha.node.backup.model import Backup, BackupError

WHOLE = "no recovery target specified"
"""The reason that PostgreSQL records when a timeline was left at its end instead of at a recovery target."""


@dataclass(frozen=True, slots=True)
class Fork:
    """The point where the next timeline branched off; `rewound` means by a point-in-time restore."""

    timeline: int
    lsn: int
    rewound: bool


@dataclass(frozen=True, slots=True)
class Line:
    """A timeline and its ancestors, oldest first."""

    timeline: int
    forks: tuple[Fork, ...] = ()

    def holds(self, backup: Backup) -> bool:
        """Return whether recovery from this backup can reach the timeline."""
        backup_timeline = of(backup)
        return backup_timeline == self.timeline or any(
            fork.timeline == backup_timeline and _number(backup.lsn_stop) <= fork.lsn
            for fork in self.forks
        )

    def has(self, segment: str) -> bool:
        """Return whether a WAL segment belongs to this timeline, or to an ancestor before its fork."""
        number = int(segment[:8], 16)
        start_lsn = (int(segment[8:16], 16) << 32) + (int(segment[16:24], 16) << 24)
        return number == self.timeline or any(
            fork.timeline == number and start_lsn < fork.lsn for fork in self.forks
        )


def of(backup: Backup) -> int:
    """Return the timeline that a backup was made on."""
    return int(backup.wal_start[:8] or "1", 16)


def _number(lsn: str) -> int:
    """Convert an LSN such as 0/3000050 to a number."""
    high, _, low = lsn.partition("/")
    return (int(high or "0", 16) << 32) + int(low or "0", 16)


def forks(history: str) -> tuple[Fork, ...]:
    """Parse a timeline's `.history` file: number, LSN and reason, separated by tabs."""
    lines = [line.split("\t", 2) for line in history.splitlines() if line.strip()]
    return tuple(
        Fork(int(number), _number(lsn), reason.strip() != WHOLE) for number, lsn, reason in lines
    )


def live(found: Sequence[Backup], start_times: Mapping[int, float], at: float | None) -> int:
    """Return the timeline that was active at time `at` (None: now).

    `start_times` says when each history file was archived. The oldest timeline has no such file and is known only from its backups.
    """
    known = [number for number, started in start_times.items() if at is None or started <= at]
    known += [of(backup) for backup in found if at is None or backup.at <= at]
    return max(known, default=1)


def gaps(found: Sequence[Backup], start_times: Mapping[int, float], after: int) -> tuple[int, ...]:
    """Return the used timelines above `after` whose history file the archive lacks, such as the other site's."""
    used = range(after + 1, live(found, start_times, None) + 1)
    return tuple(number for number in used if number not in start_times)


def towards(newest: Line, wanted: int) -> int:
    """Return the timeline to follow for a time at which `wanted` was active.

    This is the newest timeline that contains all of `wanted`: a failover loses nothing, and its time is known only to within seconds.
    """
    numbers = [*(fork.timeline for fork in newest.forks), newest.timeline]
    if wanted not in numbers:
        return wanted
    later = newest.forks[numbers.index(wanted) :]
    return next((fork.timeline for fork in later if fork.rewound), newest.timeline)


def ambiguous_xid_refusals(transaction: str, line: Line, backup: Backup) -> list[str]:
    """Return a refusal if the transaction ID is ambiguous, because IDs are reused after a restore."""
    stop = _number(backup.lsn_stop)
    left = [str(fork.timeline) for fork in line.forks if fork.rewound and fork.lsn >= stop]
    if not left:
        return []
    return [
        f"transaction {transaction} may belong to timeline {', '.join(left)} or {line.timeline}, because a restore "
        "lies between them: choose one with restore_timeline"
    ]


def refuse_unknown(
    wanted: int, found: Sequence[Backup], timeline_starts: Mapping[int, float]
) -> None:
    """Raise BackupError for a timeline that the archive does not have."""
    known = sorted({*timeline_starts, *map(of, found)})
    if wanted not in known:
        known_text = ", ".join(map(str, known))
        raise BackupError(
            f"restore_timeline {wanted}: the archive has no such timeline; choose one of {known_text}"
        )
