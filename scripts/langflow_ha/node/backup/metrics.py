"""Backup metrics for the node exporter; pure except for the stopwatch."""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from langflow_ha.node.backup.model import State, series
from langflow_ha.node.lib.prometheus import Sample, metric, page

PREFIX = "langflow_backup"
HELP = {
    "last_success_timestamp_seconds": "When the newest good backup completed; 0 if none exists.",
    "oldest_timestamp_seconds": "When the oldest backup completed; 0 if none exists.",
    "last_size_bytes": "Restored size of the newest good backup.",
    "last_stored_bytes": "Bytes that the newest good backup added to the target.",
    "last_duration_seconds": "How long the newest good backup took.",
    "kept": "Number of backups in the target.",
    "maximum_age_seconds": "Maximum permitted age of the newest backup.",
    "target_readable": "1 if the last check could read and decrypt the backup target.",
    "problems": "Number of problems in the target, such as missing WAL or damaged backups.",
    "archive_failing": "1 if the last attempt to archive WAL failed. On the primary only.",
    "archive_waiting_segments": "WAL segments waiting to be archived. On the primary only.",
    "verify_timestamp_seconds": "When the last restore test ran; 0 if none has run.",
    "verify_success": "1 if the last restore test passed.",
    "verify_restore_seconds": "How long the restore took in the last restore test.",
    "verify_size_bytes": "Size of the restored database in the last restore test.",
}
"""Metric → help; the alert rules use no others."""


@dataclass(frozen=True, slots=True)
class Archive:
    """The state of the primary's WAL archiver."""

    failing: bool
    waiting: int


def samples(
    states: Sequence[State],
    readable: bool,
    problems: int,
    archive: Archive | None,
    proof: Mapping[str, float],
) -> Iterator[Sample]:
    """Yield every sample with its name without the prefix; `proof` holds the `verify_*` values and is empty before the first restore test."""
    for state in states:
        label = {"kind": series(state.kind, state.tenant)}
        newest = state.newest
        yield "last_success_timestamp_seconds", label, newest.at if newest else 0
        yield "oldest_timestamp_seconds", label, state.oldest_at
        yield "last_size_bytes", label, newest.size if newest else 0
        yield "last_stored_bytes", label, newest.stored if newest else 0
        yield "last_duration_seconds", label, newest.seconds if newest else 0
        yield "kept", label, state.count
        yield "maximum_age_seconds", label, state.limit_hours * 3600
    yield "target_readable", {}, float(readable)
    yield "problems", {}, problems
    if archive:
        yield "archive_failing", {}, float(archive.failing)
        yield "archive_waiting_segments", {}, archive.waiting
    for name, value in {"verify_timestamp_seconds": 0.0, **proof}.items():
        yield name, {}, value


def rendered(found: Iterator[Sample]) -> str:
    """Return the samples in Prometheus's text format, grouped by metric."""
    by_name: dict[str, list[Sample]] = {}
    for name, labels, value in found:
        by_name.setdefault(name, []).append(("", labels, value))
    return page(
        line
        for name, values in by_name.items()
        for line in metric(f"{PREFIX}_{name}", "gauge", HELP[name], values)
    ).decode()


class Watch:
    """Elapsed time, available after the block ends."""

    seconds: float = 0.0


@contextmanager
def stopwatch() -> Iterator[Watch]:
    """Measure a block's time by the monotonic clock."""
    watch, started = Watch(), time.monotonic()
    yield watch
    watch.seconds = time.monotonic() - started
