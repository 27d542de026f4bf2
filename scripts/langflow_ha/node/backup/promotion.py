"""Resume backups after the promotion of a standby site.

A standby site archives nothing, so its repository is empty or ends where the site last wrote. A site that was lost may also have archived timelines
that the other site never saw. PostgreSQL uses their numbers again: pgBackRest would reject the new WAL, and a restore would follow the abandoned
timeline. Such timelines are deleted. The rejoin has kept their data.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from langflow_ha.node.backup import create, timelines
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import Kind
from langflow_ha.node.backup.postgres import is_primary, is_standby, is_standby_leader, live
from langflow_ha.node.backup.repository import backups

STANDBY_MARKER = Path("/var/lib/langflow-ha-site/standby")
FOLLOWED = "followed"
"""A file whose time says when this node was last in recovery at a standby site. It exists until a later full backup does."""
ARCHIVED = re.compile(r"/([0-9A-F]{8})([0-9A-F]{16}|\.history)[^/]*$")
NO_EXPIRY = "--repo1-retention-full=36500"
"""Retention compares WAL by name. Counted from an abandoned backup, it would delete the WAL of a lower timeline that is in use."""


def abandoned(archived: Mapping[str, float], timeline: int, followed: float) -> list[str]:
    """Return the archived files that conflict with `timeline`, which started after the time `followed`.

    The timeline's own history file is left out, because the archiver overwrites it. Partial segments go too, and no restore reads them.
    """
    old = [
        found for path, at in archived.items() if at < followed and (found := ARCHIVED.search(path))
    ]
    taken = [found for found in old if int(found[1], 16) >= timeline]
    partial = [found for found in old if taken and ".partial" in found[0]]
    own_history = f"/{timeline:08X}.history"
    return sorted({found.string for found in taken + partial if found[0] != own_history})


def resume(catalog: Catalog) -> Iterator[str]:
    """Take the steps that are due on this node, and yield a line for each. Every step can be repeated."""
    database, stamp = catalog.config.database, catalog.config.work / FOLLOWED
    if STANDBY_MARKER.exists():
        # Only in recovery: a primary that was merely stopped may continue on its timeline.
        if is_standby(database) or is_standby_leader(database):
            stamp.touch()
        return
    if not stamp.exists():
        return
    followed = stamp.stat().st_mtime
    if is_primary(database):
        try:
            yield from _take_over(catalog, followed)
        finally:
            catalog.publish()
        stamp.unlink()
    elif _has_full_backup(catalog, followed):
        stamp.unlink()


def _has_full_backup(catalog: Catalog, since: float) -> bool:
    return any(b.type == "full" and b.at > since for b in backups(catalog.repository.info()))


def _take_over(catalog: Catalog, followed: float) -> Iterator[str]:
    repository = catalog.repository
    server = live(catalog.config.database, catalog.run)
    timeline = int(server.lines("SELECT pg_walfile_name(pg_current_wal_lsn())")[0][:8], 16)
    # Nothing is deleted unless the node confirms that its timeline is new.
    history = Path(catalog.config.database.data_directory, "pg_wal", f"{timeline:08X}.history")
    is_new = history.exists() and history.stat().st_mtime > followed
    if is_new and (files := abandoned(repository.archived(), timeline, followed)):
        for path in files:
            repository.demand(f"deleting {path}", "repo-rm", path)
        yield f"deleted {len(files)} archived files of abandoned timelines from {timeline} on"
    if not _has_full_backup(catalog, followed):
        yield create.make(catalog, "full", "--no-expire-auto")
    # pgBackRest refuses this before there is another full backup.
    for backup in reversed(backups(repository.info())):
        if is_new and backup.at < followed and timelines.of(backup) >= timeline:
            repository.demand(
                f"expiring {backup.label}", "expire", f"--set={backup.label}", NO_EXPIRY
            )
            yield f"expired backup {backup.label} of an abandoned timeline"
    for kind in catalog.config.limits:
        if kind is not Kind.DATABASE:
            create.start(catalog, kind)
            yield f"started a backup of the {kind}"
