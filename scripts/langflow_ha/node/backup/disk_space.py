"""Keep the backup tool's local copies from filling a disk that PostgreSQL, etcd and Valkey also use."""

from __future__ import annotations

import shutil
from pathlib import Path

from langflow_ha.node.backup.model import NoSpaceError

MIB = 2**20
LARGEST_RESERVE = 6 * 2**30
"""The WAL that a primary may hold with the defaults: max_wal_size plus backup_archive_queue_max."""


def spare(directory: Path) -> int:
    """Return the free bytes beyond the reserve, which is a tenth of the file system and at most 6 GiB."""
    usage = shutil.disk_usage(directory)
    return max(usage.free - min(usage.total // 10, LARGEST_RESERVE), 0)


def require(directory: Path, needed: int, what: str) -> None:
    """Raise NoSpaceError unless `needed` more bytes fit into `directory` without touching the reserve."""
    if needed > (available := spare(directory)):
        raise NoSpaceError(
            f"not enough disk space for {what}: it needs {-(-needed // MIB)} MiB more, and {directory} has "
            f"{available // MIB} MiB beyond the reserve for the database. Free space there, or enlarge that file system "
            "(docs/backup.md#disk-space)"
        )
