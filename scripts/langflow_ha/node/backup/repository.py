"""Database backups: a thin wrapper around pgBackRest, which runs as postgres."""

from __future__ import annotations

import json
import re
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from langflow_ha.node.backup.config import Database
from langflow_ha.node.backup.model import Backup, BackupError, Kind
from langflow_ha.node.backup.shell import Done, Run

USER = "postgres"
EMPTY = (1, 2, 3)
"""pgBackRest's status codes for a stanza without a backup, which is not an error: no path, no valid backup, no data."""
STANZA_MISSING = (1, 3)
"""The status codes that mean the stanza must still be created."""
BUSY = 50
"""pgBackRest's exit code for a lock that another process holds."""
TRIES, TRY_S = 30, 2.0
UNOPENED = "unable to load info file"
"""pgBackRest's message for any failure to load its info files."""
NOISE = re.compile("CryptoError|FormatError")
"""Errors from a wrong passphrase, which sometimes decrypts a file to garbage instead of failing."""
DAMAGED = (26, 29, 55, 95)
"""pgBackRest's exit codes for a checksum mismatch, a bad format, a missing file and a decryption failure."""
BEYOND = "416 (Requested Range Not Satisfiable)"
"""An object store's response to a range request beyond the end of a truncated file."""


def explained(done: Done, doing: str) -> BackupError:
    """Return the error for a failed pgBackRest run, with the fix if the cause is known."""
    text, output = done.reason, done.error + done.out
    if UNOPENED in output and "FileMissingError" in output:
        return BackupError(f"{doing}: there is no repository in the target yet; run site.yml")
    if UNOPENED in output and NOISE.search(output):
        return BackupError(
            f"{doing}: the passphrase does not open the repository. Give the secret_backup_passphrase that the backups were "
            "made with. If it is correct, the repository's index is damaged: start a new repository "
            f"(backup_directory or bucket; pgBackRest: {text})"
        )
    if done.code in DAMAGED or BEYOND in text:
        return BackupError(
            f"{doing}: the backup is damaged. Choose an earlier one (restore_backup), and make a full backup "
            f"(pgBackRest: {text})"
        )
    if done.full:
        return BackupError(
            f"{doing}: the target is full. Free space there, or keep fewer backups "
            f"(backup_retention_database_days); earlier backups are intact (pgBackRest: {text})"
        )
    if "do not match the database" in text or "ArchiveMismatch" in text:
        return BackupError(
            f"{doing}: the repository belongs to another database cluster. To bring that one back, run "
            "playbooks/restore.yml; to start a new repository and keep this one, choose another backup_directory or bucket "
            f"(pgBackRest: {text})"
        )
    return BackupError(f"{doing}: {text}")


def backups(info: Sequence[Mapping[str, Any]]) -> list[Backup]:
    """Return the backups in `pgbackrest info --output=json`, oldest first, without those that have errors."""
    found = []
    for stanza in info:
        versions = {db["id"]: str(db["version"]) for db in stanza.get("db", [])}
        for raw in stanza.get("backup", []):
            if raw.get("error"):
                continue
            start, stop = raw["timestamp"]["start"], raw["timestamp"]["stop"]
            found.append(
                Backup(
                    kind=Kind.DATABASE,
                    label=str(raw["label"]),
                    at=float(stop),
                    size=int(raw["info"]["size"]),
                    stored=int(raw["info"]["repository"].get("delta", 0)),
                    type=str(raw["type"]),
                    seconds=float(stop - start),
                    wal_start=str(raw["archive"]["start"] or ""),
                    wal_stop=str(raw["archive"]["stop"] or ""),
                    lsn_stop=str(raw.get("lsn", {}).get("stop", "")),
                    database=versions.get(raw["database"]["id"], ""),
                    notes={str(k): str(v) for k, v in raw.get("annotation", {}).items()},
                )
            )
    return sorted(found, key=lambda backup: backup.at)


@dataclass(frozen=True, slots=True)
class Target:
    """A recovery target; type "default" means the end of the archive."""

    type: str = "default"
    value: str = ""
    timeline: str = ""
    """Timeline number to follow, or `current` for the backup's own. If empty, pgBackRest chooses."""

    @property
    def options(self) -> list[str]:
        """Options of `pgbackrest restore`: promote at the target, so that the new timeline forks there."""
        timeline_options = [f"--target-timeline={self.timeline}"] if self.timeline else []
        if self.type == "default":
            return ["--type=default", *timeline_options]
        if self.type == "immediate":
            return ["--type=immediate", "--target-action=promote", *timeline_options]
        return [
            f"--type={self.type}",
            f"--target={self.value}",
            "--target-action=promote",
            *timeline_options,
        ]


class Repository:
    """The repository of one stanza."""

    def __init__(self, database: Database, run: Run) -> None:
        self.database = database
        self._run = run

    def call(self, command: str, *options: str) -> Done:
        """Run a pgBackRest command without raising on a non-zero exit code."""
        stanza = f"--stanza={self.database.stanza}"
        return self._run(["pgbackrest", stanza, command, *options], user=USER)

    def demand(self, doing: str, command: str, *options: str) -> str:
        """Run one command and return its output; raises BackupError with the reason."""
        done = self.call(command, *options)
        if done.code:
            raise explained(done, doing)
        return done.out

    def info(self) -> list[dict[str, Any]]:
        """Return the parsed output of `pgbackrest info`, or raise BackupError if the repository is unreadable."""
        text = self.demand("reading the repository", "info", "--output=json")
        try:
            # With a wrong passphrase, the output quotes garbage verbatim, including control characters.
            parsed: list[dict[str, Any]] = json.loads(text, strict=False)
        except ValueError:
            raise explained(
                Done(1, "", f"{UNOPENED}: FormatError"), "reading the repository"
            ) from None
        for stanza in parsed:
            status = stanza.get("status", {})
            if status.get("code", 0) not in (0, *EMPTY):
                detail = "; ".join(
                    f"{repo['status'].get('message', '')}" for repo in stanza.get("repo", [])
                )
                raise explained(
                    Done(1, "", detail or str(status.get("message", ""))), "reading the repository"
                )
        return parsed

    def create(self, *options: str) -> None:
        """Create the stanza, retrying because the archiver takes the same lock while it fails for lack of a stanza."""
        done = Done(BUSY, "", "")
        for _ in range(TRIES):
            done = self.call("stanza-create", *options)
            if done.code != BUSY:
                break
            time.sleep(TRY_S)
        if done.code:
            raise explained(done, "making the repository of the database")

    def refuse_foreign(self, info: Sequence[Mapping[str, Any]], system: int) -> None:
        """Raise BackupError unless the newest database in the repository is the one with this system identifier."""
        known = [db["system-id"] for stanza in info for db in stanza.get("db", [])]
        if known and known[-1] != system:
            raise explained(
                Done(1, "", f"ERROR: {known[-1]} and {system} do not match the database"),
                "opening the repository of the database",
            )

    def wal(self) -> dict[str, float]:
        """Return all archived WAL segments with the time when each was archived (seconds since the epoch)."""
        files = ((path.rpartition("/")[2], at) for path, at in self.archived().items())
        return {name[:24]: at for name, at in files if _is_segment(name)}

    def archived(self) -> dict[str, float]:
        """Return the path of every file in the archive, with the time when it was archived."""
        text = self.demand(
            "listing the archive",
            "repo-ls",
            "--output=json",
            "--recurse",
            f"archive/{self.database.stanza}",
        )
        return {
            f"archive/{self.database.stanza}/{path}": float(file["time"])
            for path, file in json.loads(text).items()
            if "time" in file
        }

    def timeline_start_times(self, info: Sequence[Mapping[str, Any]]) -> dict[int, float]:
        """Return when each timeline's history file was archived (seconds since the epoch)."""
        text = self.demand(
            "listing the timelines",
            *("repo-ls", "--output=json", r"--filter=^[0-9A-F]{8}\.history$", self._archive(info)),
        )
        return {int(name[:8], 16): float(file["time"]) for name, file in json.loads(text).items()}

    def history(self, info: Sequence[Mapping[str, Any]], timeline: int) -> str:
        """Return the contents of a timeline's history file."""
        file = f"{self._archive(info)}/{timeline:08X}.history"
        return self.demand(f"reading the history of timeline {timeline}", "repo-get", file)

    def _archive(self, info: Sequence[Mapping[str, Any]]) -> str:
        """Return the directory of the newest database's WAL."""
        newest = max((db for stanza in info for db in stanza["db"]), key=lambda db: int(db["id"]))
        return f"archive/{self.database.stanza}/{newest['version']}-{newest['id']}"

    def verify(self) -> list[str]:
        """Read the whole repository, which is slow, and return the damage found."""
        # Only the log output names the damaged files.
        options = ("--output=text", "--verbose", "--log-level-console=info")
        return damages(self.demand("verifying the repository", "verify", *options))


def _is_segment(name: str) -> bool:
    """Return whether an archive file is a complete WAL segment: 24 hex digits, a dash and a checksum."""
    return len(name) > 24 and name[24] == "-" and all(c in "0123456789ABCDEF" for c in name[:24])


FAULT = re.compile(r" INFO: (invalid \w+|file missing) '?([^':]+)")
WHOLE = re.compile(r"^ +(No usable .+|backup: \S+, status: invalid)", re.MULTILINE)


def damages(report: str) -> list[str]:
    """Return the damaged files and the unusable backups in a `pgbackrest verify` report."""
    files = (f"{file}: {fault}" for fault, file in FAULT.findall(report))
    return [*dict.fromkeys([*files, *WHOLE.findall(report)])]
