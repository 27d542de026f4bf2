"""Logical dumps, which share the restic repository with the files and flows."""

from __future__ import annotations

import shutil
import time
from collections import deque
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from langflow_ha.node.backup import create, disk_space, restore
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.config import Config
from langflow_ha.node.backup.external import session
from langflow_ha.node.backup.model import DUMP, REPLACED, Backup, BackupError, Inventory, Kind
from langflow_ha.node.backup.postgres import live
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.shell import Run
from langflow_ha.node.backup.snapshots import DAY_S


def chosen(found: Sequence[Backup], target: Target, label: str) -> Backup:
    """Return the dump for a restore, or raise BackupError."""
    if target.type == "xid" or target.timeline:
        raise BackupError(
            "an external database has only dumps, so restore_type=xid and restore_timeline do not apply: "
            "choose a dump with restore_backup, or ask the database team for a point-in-time recovery"
        )
    if target.type == "name":
        found = [backup for backup in found if backup.notes.get("point") == target.value]
        if not found:
            raise BackupError(f"there is no dump of the restore point {target.value}")
    at = restore.parsed_time(target.value) if target.type == "time" else None
    return restore.snapshot_at(list(found), Kind.DATABASE, at, label)


class Dumps(Catalog):
    """A target without pgBackRest."""

    def __init__(self, config: Config, run: Run) -> None:
        super().__init__(config, run)
        if not config.database.external:
            raise BackupError("the database is not external")
        self.external = config.database.external
        self.outgoing = config.work / "database"
        self.staged = config.work / "database.restored"

    def inventory(self) -> Inventory:
        """Return all backups, and report an unreadable repository as a problem instead of raising."""
        try:
            found = self.snapshots.of_site()
        except BackupError as error:
            return Inventory(time.time(), (), (str(error),), frozenset(Kind))
        return Inventory(time.time(), tuple(found), tuple(self.known_damage()))

    def archive(self) -> None:
        """The WAL is the database team's."""

    def saved(self) -> list[Backup]:
        """Return the dumps, oldest first."""
        return [backup for backup in self.snapshots.saved() if backup.kind is Kind.DATABASE]

    def _files(self, directory: Path) -> dict[str, Path]:
        # The file names are fixed, so that a site with other database names can restore them.
        return {
            self.config.database.application: directory / "langflow.dump",
            self.external.vector_database: directory / "vector.dump",
        }

    def size(self) -> int:
        """Return the bytes of both databases without their indexes, as a bound for their compressed dumps."""
        server = live(self.config.database, self.run)
        query = "SELECT coalesce(sum(pg_table_size(relid)), 0) FROM pg_stat_user_tables"
        return sum(int(server.lines(query, name)[0]) for name in self._files(self.outgoing))

    def take(self, *tags: str) -> Backup:
        """Dump both databases into a snapshot. The caller holds the lock of the kind."""
        server = live(self.config.database, self.run)
        shutil.rmtree(self.outgoing, ignore_errors=True)
        disk_space.require(self.config.work, self.size(), "the dump of the database")
        self.outgoing.mkdir(mode=0o700)
        try:
            schema = create.schema_revision(server, self.config.database.application)
            rows_at = f"rows-at={time.time():.3f}"
            for name, file in self._files(self.outgoing).items():
                options = ("--format=custom", "--schema=public", "--lock-wait-timeout=10min")
                done = server.run(["pg_dump", "-w", *options, f"--file={file}", f"--dbname={name}"])
                if done.code:
                    raise BackupError(f"dumping the database {name}: {done.reason}")
            # A comma would start another tag.
            schema = "".join(filter(str.isalnum, schema))
            notes = f"langflow-version={self.config.langflow_version}", f"langflow-schema={schema}"
            earlier = {backup.label for backup in self.saved()}
            # LangFlow may be stopped for a tagged dump, which therefore cannot wait hours for a verification's lock.
            save = self.snapshots.save if tags else partial(create.save, self)
            save(Kind.DATABASE, self.outgoing, DUMP, rows_at, *notes, *tags)
        finally:
            shutil.rmtree(self.outgoing)
        return [backup for backup in self.saved() if backup.label not in earlier][-1]

    def expire(self) -> None:
        """Remove the dumps that are older than the retention, except the newest."""
        oldest = time.time() - self.external.keep_days * DAY_S
        if old := [backup.label for backup in self.saved()[:-1] if backup.at < oldest]:
            self.snapshots.demand("expiring old dumps", "forget", "--quiet", "--prune", *old)

    def stage(self, backup: Backup) -> None:
        """Fetch a dump and read it to its end, so that a bad one fails while LangFlow still serves."""
        incoming = self.staged.with_suffix(".incoming")
        with restore.only_one(self):
            for directory in (self.staged, incoming):
                shutil.rmtree(directory, ignore_errors=True)
            incoming.mkdir(mode=0o700)
            self.snapshots.restore(backup.label, self.outgoing, incoming)
            for file in self._files(incoming).values():
                deque(session.statements(self.config.database, file), maxlen=0)
            incoming.rename(self.staged)

    def load(self, afterwards: str) -> tuple[Backup, str]:
        """Replace the databases' contents with the staged dump. Return the dump of what they held, and the output of `afterwards`."""
        with restore.only_one(self), session.locked(self.config.database, Kind.DATABASE):
            if not self.staged.is_dir():
                raise BackupError(f"{self.staged} does not exist: run the restore again")
            kept = self.take(REPLACED)
            output = session.load(self.config.database, self._files(self.staged), afterwards)
            shutil.rmtree(self.staged)
        return kept, output
