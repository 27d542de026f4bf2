"""Create backups; the timers run on every database node, but only the primary gets this far."""

from __future__ import annotations

import os
import shutil
import sys
import time
from pathlib import Path

from langflow_ha.node.backup import checksums, decide
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import (
    CHECK_FAILED,
    OK,
    PER_TENANT,
    BackupError,
    Kind,
    LockedError,
    NoSpaceError,
    series,
)
from langflow_ha.node.backup.postgres import Server, live
from langflow_ha.node.backup.repository import backups
from langflow_ha.node.backup.sources import Files, export_flows, local_copy
from langflow_ha.node.backup.uploads import Recorder

DATABASE_TYPES = ("full", "diff", "incr")
FLOOR = 64 * 2**20
"""Minimum free bytes for any backup: a few WAL segments."""
JOBS = (*DATABASE_TYPES, Kind.FILES, Kind.UPLOADS, Kind.FLOWS, Kind.CONFIG)


def make(catalog: Catalog, job: str, *pgbackrest_options: str) -> str:
    """Create one backup on the primary and return a summary, or raise BackupError."""
    _require_space(catalog, job)
    if job in DATABASE_TYPES:
        return _database(catalog, job, *pgbackrest_options)
    kind = Kind(job)
    tenants = catalog.config.tenants if kind in PER_TENANT else ()
    saved: list[str] = []
    failed: list[str] = []
    for one in (catalog, *map(catalog.of, tenants)):
        tenant_suffix = f" of tenant {one.config.tenant}" if one.config.tenant else ""
        try:
            saved.append(_snapshot(one, kind) + tenant_suffix)
        except Exception as error:
            # A tenant controls its tables, so any error can come from its data. The lock concerns all.
            if not tenants or (isinstance(error, LockedError) and not failed):
                raise
            failed.append(f"the {kind}{tenant_suffix} were not saved: {error}")
    if saved:
        catalog.snapshots.thin_out(kind)
    if failed:
        raise BackupError("; ".join(failed))
    return f"saved {', '.join(saved)}"


def save_uploads(catalog: Catalog) -> int:
    """Save the new files of every LangFlow, and return the exit code.

    A failure is not the unit's: the next run is a minute away, and an alert watches the age of the backup.
    """
    code, resumed, too_large = OK, False, False
    for one in (catalog, *map(catalog.of, catalog.config.tenants)):
        recorder, name = Recorder(one), series(Kind.UPLOADS, one.config.tenant)
        try:
            # systemd sets this variable. A person who runs the command wants a backup now.
            if count := recorder.record(may_rest="INVOCATION_ID" in os.environ):
                print(f"{name}: saved {count} files")
        except (BackupError, OSError) as error:
            print(f"the {name} were not saved: {error}", file=sys.stderr)
            code, too_large = CHECK_FAILED, too_large or isinstance(error, NoSpaceError)
        resumed |= recorder.resumed
    if too_large:
        # It needs no second copy of the files, and its unit fails if the disk is too small even so.
        start(catalog, Kind.FILES)
    # Otherwise the check does this, which is too much work for every minute.
    if resumed:
        catalog.publish()
    return code


def _snapshot(catalog: Catalog, kind: Kind) -> str:
    """Save one LangFlow's data of a kind, and return what was saved."""
    config = catalog.config
    directory = local_copy(config, kind)
    began = 0.0
    if kind is Kind.FILES:
        began = time.time()
        Files(config, catalog.run).gather()
        description = "files"
    elif kind is Kind.FLOWS:
        server = live(config.database, catalog.run)
        number = export_flows(
            server, config.database.application, directory, config.langflow_version
        )
        description = f"{number} flows"
    else:
        description = "the configuration"
        if not directory.is_dir():
            raise BackupError(f"{directory} does not exist: run site.yml to create it")
    save(catalog, kind, directory, began=began)
    return description


def save(catalog: Catalog, kind: Kind, directory: Path, *tags: str, began: float = 0.0) -> None:
    """Take a snapshot. A daily kind waits for a locked repository, because its next run is a day away."""
    while True:
        try:
            # Each attempt removes stale locks, then waits five minutes for the others.
            return catalog.snapshots.save(kind, directory, *tags, began=began)
        except LockedError:
            if kind is Kind.FLOWS:
                raise
            print("the repository is locked by another job: still waiting", file=sys.stderr)


def bridge_gap(catalog: Catalog) -> bool:
    """Start a differential backup if WAL is missing after the newest backup, and return whether it did.

    A primary that dies takes its unarchived WAL with it. Nothing later can be restored until there is a new backup.
    """
    info = catalog.repository.info()
    running = any(s["status"].get("lock", {}).get("backup", {}).get("held") for s in info)
    if running or not decide.needs_backup(backups(info), catalog.repository.wal()):
        return False
    start(catalog, "diff")
    return True


def start(catalog: Catalog, job: str) -> None:
    """Start a backup in its own unit, without waiting for it."""
    unit = f"langflow-ha-backup-run@{job}.service"
    done = catalog.run(["systemctl", "start", "--no-block", unit])
    if done.code:
        raise BackupError(f"starting {unit}: {done.reason}")


def _database(catalog: Catalog, type_: str, *options: str) -> str:
    config = catalog.config
    server = live(config.database, catalog.run)
    # Fails at once if the target is dead, instead of waiting for an archiver that cannot reach it.
    catalog.repository.info()
    checksums.await_backlog(server)
    notes = {"langflow-version": config.langflow_version}
    if schema := schema_revision(server, config.database.application):
        notes["langflow-schema"] = schema
    catalog.repository.demand(
        f"making a {type_} backup",
        "backup",
        f"--type={type_}",
        *options,
        *(f"--annotation={name}={value}" for name, value in notes.items()),
    )
    newest = backups(catalog.repository.info())[-1]
    return (
        f"made {newest.type} backup {newest.label} in {newest.seconds:.0f} s: "
        f"{newest.size / 2**20:.1f} MiB, {newest.stored / 2**20:.1f} MiB in the target"
    )


def schema_revision(server: Server, database: str) -> str:
    """Return the revision of LangFlow's schema, "" before its first start."""
    has_table = server.lines("SELECT 1 WHERE to_regclass('alembic_version') IS NOT NULL", database)
    return (
        "".join(server.lines("SELECT version_num FROM alembic_version", database))
        if has_table
        else ""
    )


def _require_space(catalog: Catalog, job: str) -> None:
    """Refuse a backup if the target directory clearly lacks the space.

    pgBackRest's own error ("unable to write …: No such file or directory") is misleading. An object store does not report free space.
    """
    directory = catalog.config.target_directory
    if not directory:
        return
    free = shutil.disk_usage(directory).free
    earlier = backups(catalog.repository.info()) if job == "full" else []
    full = [b.stored for b in earlier if b.type == "full"]
    needed = max([*full[-1:], FLOOR])
    if free < needed:
        raise BackupError(
            f"the target is full: {directory} has {free / 2**20:.0f} MiB free, this backup needs "
            f"{needed / 2**20:.0f} MiB or more. Free space there, or keep fewer backups "
            "(backup_retention_database_days, backup_retention_days); earlier backups are intact"
        )
