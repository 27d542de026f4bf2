"""The contents of both repositories in the target, and the status and metrics files that report them."""

from __future__ import annotations

import json
import time
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from typing import Any

from langflow_ha.node.backup import decide, metrics
from langflow_ha.node.backup.config import Config, Tenant
from langflow_ha.node.backup.model import Backup, BackupError, Inventory, Kind, State, series
from langflow_ha.node.backup.postgres import is_primary, live
from langflow_ha.node.backup.repository import Repository, backups
from langflow_ha.node.backup.shell import Run
from langflow_ha.node.backup.snapshots import Snapshots
from langflow_ha.node.lib.files import write_atomically

STATUS = "status.json"
LAST_TEST = "proof.json"
ALL_TESTS = "proofs.jsonl"
DAMAGE = "damage.json"


def _intact(file: Path) -> list[Any]:
    """Return the JSON documents in a file, one per line, without those that a power cut has damaged."""
    found = []
    for line in file.read_bytes().splitlines() if file.exists() else []:
        with suppress(ValueError):
            found.append(json.loads(line.strip(b"\0")))
    return found


def _listed(item: Backup | State) -> dict[str, Any]:
    return asdict(item) | {"kind": series(item.kind, item.tenant)}


class Catalog:
    """The target's pgBackRest and restic repositories, behind one interface."""

    def __init__(self, config: Config, run: Run) -> None:
        self.config = config
        self.run = run
        self.repository = Repository(config.database, run)
        self.snapshots = Snapshots(config, run)

    def of(self, tenant: Tenant) -> Catalog:
        """Return the catalog for work on one tenant's data."""
        return Catalog(self.config.of(tenant), self.run)

    def inventory(self) -> Inventory:
        """Return all backups, and report an unreadable repository as a problem instead of raising."""
        found: list[Backup] = []
        problems: list[str] = []
        unreadable: set[Kind] = set()
        sources: list[tuple[set[Kind], Callable[[], list[Backup]]]] = [
            ({Kind.DATABASE}, lambda: backups(self.repository.info())),
            (set(Kind) - {Kind.DATABASE}, self.snapshots.of_site),
        ]
        for kinds, list_backups in sources:
            if not kinds & self.config.limits.keys():
                continue
            try:
                found += list_backups()
            except BackupError as error:
                problems.append(str(error))
                unreadable |= kinds
        try:
            problems += [] if problems else self._missing_wal(found)
        except BackupError as error:
            problems.append(str(error))
        problems += self.known_damage()
        return Inventory(time.time(), tuple(found), tuple(problems), frozenset(unreadable))

    def _missing_wal(self, found: list[Backup]) -> list[str]:
        """Return the WAL gaps since the start of the newest full backup."""
        full = [b for b in found if b.kind is Kind.DATABASE and b.type == "full"]
        if not full:
            return []
        newest = max(full, key=lambda backup: backup.at)
        missing = decide.gaps(self.repository.wal(), newest.wal_start)
        return [f"missing in the archive: {', '.join(map(str, missing))}"] if missing else []

    def known_damage(self) -> list[str]:
        """Return the damage that the last full verification found."""
        file = self.config.work / DAMAGE
        if not file.exists():
            return []
        lost = [
            f"the result of the last verification is lost ({file}): run langflow-ha-backup verify"
        ]
        return [str(line) for line in next(iter(_intact(file)), lost)]

    def read_everything(self) -> list[str]:
        """Verify every byte of the target, then record and return the damage found."""
        # restic goes first: a locked repository raises, which would discard hours of pgBackRest's verification.
        return self.record_damage(self.snapshots.verify() + self.repository.verify())

    def record_damage(self, found: list[str]) -> list[str]:
        """Keep the result of a verification, and return it."""
        if found:
            write_atomically(self.config.work / DAMAGE, json.dumps(found))
        else:
            self.forget_damage()
        return found

    def forget_damage(self) -> None:
        """Clear this node's damage record after a clean verification, or because another node is now primary and verifies the target."""
        (self.config.work / DAMAGE).unlink(missing_ok=True)

    def archive(self) -> metrics.Archive | None:
        """Return the state of the primary's WAL archiver, or None on a standby."""
        if not is_primary(self.config.database):
            return None
        server = live(self.config.database, self.run)
        (failing,) = server.lines(
            "SELECT (last_failed_time IS NOT NULL AND last_failed_time > coalesce(last_archived_time, '-infinity'))::int "
            "FROM pg_stat_archiver"
        )
        ready = Path(self.config.database.data_directory, "pg_wal", "archive_status")
        return metrics.Archive(failing == "1", sum(1 for _ in ready.glob("*.ready")))

    def publish(self) -> dict[str, Any]:
        """Write the metrics and the status file, and return the status."""
        inventory = self.inventory()
        states = decide.states(inventory, self.config.limits, [t.name for t in self.config.tenants])
        restore_tests = _intact(self.config.work / LAST_TEST) or _intact(
            self.config.work / ALL_TESTS
        )
        last_test: dict[str, Any] = restore_tests[-1] if restore_tests else {}
        status = {
            "at": inventory.at,
            "states": [_listed(state) for state in states],
            "problems": list(inventory.problems),
            "complaints": decide.age_warnings(states, inventory.at),
            "backups": [_listed(backup) for backup in inventory.backups],
            "proof": last_test,
        }
        write_atomically(self.config.work / STATUS, json.dumps(status))
        if self.config.textfile_directory:
            numbers = {k: float(v) for k, v in last_test.get("metrics", {}).items()}
            samples = metrics.samples(
                states, not inventory.unread, len(inventory.problems), self.archive(), numbers
            )
            path = Path(self.config.textfile_directory, "langflow_ha_backup.prom")
            write_atomically(path, metrics.rendered(samples))
        return status
