"""Backups of files, flows and configuration: a thin wrapper around restic."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from langflow_ha.node.backup import upload_log
from langflow_ha.node.backup.config import Config
from langflow_ha.node.backup.locks import held
from langflow_ha.node.backup.model import (
    DUMP,
    REPLACED,
    Backup,
    BackupError,
    Kind,
    Listing,
    LockedError,
    series,
)
from langflow_ha.node.backup.shell import Done, Run

NO_REPOSITORY = 10
LOCKED = 11
WRONG_PASSWORD = 12
"""Exit codes of restic (its manual, "Scripting")."""
DAMAGED = re.compile(
    r"ciphertext verification failed|invalid data returned|file .*is too short|ReadFull.*no such file"
)
"""restic's messages for an altered, truncated or missing file, which has no exit code of its own."""
DAY_S = 86400.0
SPARE_DAYS = 8
"""The oldest full backup of the database can be a week older than the retention, and the snapshot of files before it a day more."""
VERIFYING = "verify.lock"


def explained(done: Done, doing: str) -> BackupError:
    """Return the error for a failed restic run, with the fix if the cause is known."""
    if done.code == WRONG_PASSWORD:
        return BackupError(
            f"{doing}: the passphrase does not open the repository; give the secret_backup_passphrase "
            "that the backups were made with"
        )
    if done.code == NO_REPOSITORY:
        return BackupError(f"{doing}: there is no repository in the target yet; run site.yml")
    if done.code == LOCKED:
        return LockedError(
            f"{doing}: the repository is locked by another node, which is using it or crashed less than half an hour ago; "
            f"try again after that time (restic: {done.reason})"
        )
    text = done.reason
    if DAMAGED.search(done.error):
        return BackupError(
            f"{doing}: the backup is damaged. Choose another one (restore_backup); the runbook LangflowBackupDamaged "
            f"repairs the rest (restic: {text})"
        )
    if done.full:
        return BackupError(
            f"{doing}: the target is full. Free space there, or keep fewer backups "
            f"(backup_retention_days); earlier backups are intact (restic: {text})"
        )
    return BackupError(f"{doing}: {text}")


def backups(raw: Sequence[Mapping[str, Any]]) -> list[Backup]:
    """Return the snapshots of known kinds in `restic snapshots --json`, oldest first."""
    found = []
    for snapshot in raw:
        tags = snapshot.get("tags") or []
        kinds = [tag for tag in tags if tag.partition(".")[0] in list(Kind)]
        if not kinds:
            continue
        kind, _, tenant = kinds[0].partition(".")
        summary = snapshot.get("summary") or {}
        started, ended = summary.get("backup_start"), summary.get("backup_end")
        at = seconds(str(ended or snapshot["time"]))
        found.append(
            Backup(
                kind=Kind(kind),
                label=str(snapshot["short_id"]),
                at=at,
                size=int(summary.get("total_bytes_processed", 0)),
                stored=int(summary.get("data_added_packed", 0)),
                type=REPLACED if REPLACED in tags else DUMP if DUMP in tags else "",
                notes=dict(tag.split("=", 1) for tag in tags if "=" in tag),
                seconds=at - seconds(str(started)) if started else 0.0,
                tenant=tenant,
                began=seconds(str(snapshot["time"])),
            )
        )
    return sorted(found, key=lambda backup: backup.at)


def seconds(text: str) -> float:
    """Return restic's or rclone's time (RFC 3339, nanoseconds) as seconds since the epoch."""
    head, dot, tail = text.partition(".")
    if dot:
        digits = tail[: len(tail) - len(tail.lstrip("0123456789"))]
        text = f"{head}.{digits[:6]:0<6}{tail[len(digits) :]}"
    return datetime.fromisoformat(text.replace("Z", "+00:00")).timestamp()


class Snapshots:
    """The restic repository in the target."""

    def __init__(self, config: Config, run: Run) -> None:
        self.config = config
        self._run = run

    @property
    def _environment(self) -> dict[str, str]:
        store = self.config.target_store
        values = {
            # For --time, which takes no offset.
            "TZ": "UTC",
            "RESTIC_PASSWORD_FILE": self.config.passphrase_file,
            "RESTIC_CACHE_DIR": str(self.config.work / "cache"),
            "RESTIC_REPOSITORY": f"{self.config.target_directory}/restic",
        }
        if store:
            values |= {
                "RESTIC_REPOSITORY": f"s3:{store.endpoint.rstrip('/')}/{store.bucket}/restic",
                "AWS_ACCESS_KEY_ID": store.access_key,
                "AWS_SECRET_ACCESS_KEY": store.secret_key,
                "AWS_DEFAULT_REGION": store.region,
            }
            if store.ca_file:
                values["RESTIC_CACERT"] = store.ca_file
        return values

    def call(self, *arguments: str, each_line: Callable[[str], None] | None = None) -> Done:
        """Run a restic command without raising on a non-zero exit code."""
        command = ["restic", "--retry-lock=5m", *arguments]
        return self._run(command, environment=self._environment, each_line=each_line)

    def demand(self, doing: str, *arguments: str) -> str:
        """Run one command and return its output; raises BackupError with the reason."""
        done = self.call(*arguments)
        if done.code:
            raise explained(done, doing)
        return done.out

    def ensure(self, *, create: bool) -> bool:
        """Return whether the repository was missing, and create it if `create`; raises BackupError if it cannot be opened."""
        done = self.call("cat", "config", "--no-lock")
        if done.code == 0:
            return False
        if done.code != NO_REPOSITORY:
            raise explained(done, "opening the repository of files")
        if create:
            self.demand("making the repository of files", "init")
        return True

    def identity(self) -> str:
        """Return the repository's ID."""
        return str(
            json.loads(self.demand("opening the repository", "cat", "config", "--no-lock"))["id"]
        )

    def saved(self) -> list[Backup]:
        """Return the snapshots of the LangFlow that the configuration names."""
        return [backup for backup in self.of_site() if backup.tenant == self.config.tenant]

    def of_site(self) -> list[Backup]:
        """Return all snapshots of known kinds, including those of tenants, but only the newest of each log of uploads."""
        found = self._all()
        old = upload_log.superseded(found)
        return [backup for backup in found if backup.label not in old]

    def listing(self, label: str, path: Path) -> Listing:
        """Return the files in the snapshot of `path`."""
        found: Listing = {}

        def add(line: str) -> None:
            if (node := json.loads(line)).get("type") == "file":
                name = node["path"].removeprefix(f"{path}/")
                found[name] = node.get("size", 0), seconds(node["mtime"])

        done = self.call("ls", "--json", "--no-lock", label, each_line=add)
        if done.code:
            raise explained(done, f"listing snapshot {label}")
        return found

    def _all(self) -> list[Backup]:
        # No lock: every node lists snapshots every few minutes, and a lock left by a crash would block writers.
        text = self.demand("listing snapshots", "snapshots", "--json", "--no-lock")
        return backups(json.loads(text))

    def _unlock(self) -> None:
        """Remove the stale locks of dead nodes, which restic would otherwise honour forever."""
        self.demand("removing stale locks", "unlock", "--quiet")

    def save(self, kind: Kind, path: Path, *more_tags: str, began: float = 0.0) -> None:
        """Take a snapshot of a directory, whose copying may have started earlier, at `began`."""
        self._unlock()
        tags = ",".join([series(kind, self.config.tenant), *more_tags])
        tag, host = f"--tag={tags}", f"--host={self.config.site}"
        when = [f"--time={datetime.fromtimestamp(began, UTC):%Y-%m-%d %H:%M:%S}"] if began else []
        self.demand(f"saving {path}", "backup", "--quiet", tag, host, *when, str(path))

    def thin_out(self, kind: Kind) -> None:
        """Remove the snapshots that the retention policy does not keep. Those of a removed tenant stay."""
        with held(self.config.work / VERIFYING, wait=False) as free:
            if free:
                self._thin_out(kind)

    def _thin_out(self, kind: Kind) -> None:
        names = ["", *(tenant.name for tenant in self.config.tenants)]
        keep = self.config.retention
        # Expire these by age: restic counts only days that have a snapshot, and there may never be another restore.
        oldest = time.time() - keep.days * DAY_S
        found = self._all()
        old = {b.label for b in found if b.type == REPLACED and b.at < oldest}
        # A restore of the files to a time needs the last snapshot before it, and the logs since.
        window = keep.recovery_days + SPARE_DAYS
        logs = [b for b in found if b.kind is Kind.UPLOADS and b.tenant in names]
        old |= {log.label for log in logs if log.at < time.time() - window * DAY_S}
        old |= upload_log.superseded(found)
        self._unlock()
        if old:
            self.demand("removing obsolete snapshots", "forget", "--quiet", *sorted(old))
        self.demand(
            "expiring old snapshots",
            *("forget", "--quiet", "--prune", *(f"--tag={series(kind, name)}" for name in names)),
            "--group-by=tags",
            *(f"--keep-daily={keep.days}", f"--keep-weekly={keep.weeks}"),
            f"--keep-monthly={keep.months}",
            f"--keep-within={window if kind is Kind.FILES else 2}d",
            f"--keep-tag={REPLACED}",
        )

    def missing(self, label: str, path: Path, into: Path) -> int:
        """Return how many bytes a restore of the snapshot of `path` would write to `into`."""
        command = ["restore", "--dry-run", "--json", "--quiet", "--no-lock"]
        action = f"comparing with snapshot {label}"
        text = self.demand(action, *command, f"{label}:{path}", f"--target={into}")
        return int(json.loads(text).get("bytes_restored", 0))

    def restore(self, label: str, path: Path, into: Path, only: str = "") -> None:
        """Restore the snapshot of `path` to `into`, or `only` its files of that name, and verify each file."""
        command = ["restore", "--quiet", f"{label}:{path}", f"--target={into}", "--verify"]
        command += [f"--include={only}"] if only else []
        self._unlock()
        # The lock prevents pruning during the restore, but a dead node's lock must not block the restore.
        done = self.call(*command)
        if done.code == LOCKED:
            done = self.call(*command, "--no-lock")
        if done.code:
            raise explained(done, f"restoring snapshot {label}")

    def verify(self) -> list[str]:
        """Read and check the whole repository, which is slow, and return the damage found."""
        command = ("check", "--read-data", "--quiet")
        with held(self.config.work / VERIFYING):
            # restic's lock would keep uploads out of the target for hours. Without it, another node's pruning looks like damage.
            if not self.call(*command, "--no-lock").code:
                return []
            self._unlock()
            done = self.call(*command)
        if done.code == LOCKED:
            raise explained(done, "reading all snapshots")
        if not done.code:
            return []
        # The first paragraph lists the damage; the rest is restic's advice.
        named = (done.error.strip() or done.reason).partition("\n\n")[0]
        return [f"snapshots: {line.strip()}" for line in named.splitlines()]
