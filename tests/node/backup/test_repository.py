from __future__ import annotations

import json
import time
from pathlib import Path

import pytest
from langflow_ha.node.backup import repository
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.repository import Repository, Target
from langflow_ha.node.backup.shell import Done

from tests.support.backup import FakeRun, configured

INFO = [
    {
        "name": "blue",
        "status": {"code": 0, "message": "ok"},
        "db": [{"id": 1, "version": "17", "system-id": 7}],
        "backup": [
            {
                "label": "20261124-020000F",
                "type": "full",
                "error": False,
                "timestamp": {"start": 1000, "stop": 1060},
                "archive": {
                    "start": "000000010000000000000002",
                    "stop": "000000010000000000000003",
                },
                "info": {"size": 5000, "repository": {"delta": 800}},
                "lsn": {"start": "0/2000028", "stop": "0/3000050"},
                "database": {"id": 1, "repo-key": 1},
                "annotation": {"langflow-version": "1.13.0"},
            },
            {
                "label": "20261124-030000F",
                "type": "full",
                "error": True,
                "timestamp": {"start": 2000, "stop": 2060},
                "archive": {"start": None, "stop": None},
                "info": {"size": 1, "repository": {"delta": 1}},
                "database": {"id": 1, "repo-key": 1},
            },
        ],
    }
]


def fake_repository(tmp_path: Path, **answers: Done) -> tuple[Repository, FakeRun]:
    run = FakeRun({word.replace("_", "-"): done for word, done in answers.items()})
    return Repository(configured(tmp_path).database, run), run


def test_a_backup_with_page_errors_is_not_listed() -> None:
    (only,) = repository.backups(INFO)
    assert (only.label, only.at, only.seconds, only.size, only.stored) == (
        "20261124-020000F",
        1060.0,
        60.0,
        5000,
        800,
    )
    assert only.notes == {"langflow-version": "1.13.0"}
    assert only.database == "17"


UNOPENED = """\
unable to load info file '/srv/target/pgbackrest/backup/blue/backup.info' or '/srv/target/pgbackrest/backup/blue/backup.info.copy':
"""
UNLISTED = "HINT: backup.info cannot be opened and is required to perform a backup."


@pytest.mark.parametrize(
    ("code", "said", "told"),
    [
        # A wrong passphrase that happened to decrypt without an error.
        (
            29,
            f"{UNOPENED}FormatError: key/value found outside of section at line 1: j\\Hi\\p^Zd\n{UNLISTED}",
            "secret_backup_passphrase",
        ),
        # The object store was asked for an invalid bucket.
        (
            39,
            f"{UNOPENED}ProtocolError: HTTP request failed with 400 (Bad Request):\n{UNLISTED}",
            "F: ERROR: .039.: unable to load info file",
        ),
        (
            55,
            f"{UNOPENED}FileMissingError: unable to open missing file '/srv/target/pgbackrest/backup/blue/backup.info' for read",
            "no repository in the target yet",
        ),
        (
            39,
            "raised from local-2 protocol: HTTP request failed with 416 (Requested Range Not Satisfiable):",
            "backup is damaged",
        ),
        # A truncated table file, and a truncated backup manifest.
        (95, "raised from local-1 protocol: cipher header missing", "backup is damaged"),
        (
            95,
            "unable to load backup manifest file '/srv/target/pgbackrest/backup/blue/20261222-095716F/backup.manifest':\n"
            "CryptoError: unable to flush\nHINT: is or was the repo encrypted?",
            "backup is damaged.*backup.manifest",
        ),
        # One byte altered.
        (
            26,
            "raised from local-1 protocol: error restoring '/srv/r/base/5/16384': actual checksum 'fd39' does not match "
            "expected checksum '49ba'",
            "backup is damaged.*base/5/16384",
        ),
        (
            55,
            "raised from local-1 protocol: unable to open missing file "
            "'/srv/target/pgbackrest/backup/blue/20261222-095716F/bundle/1' for read",
            "backup is damaged.*bundle/1",
        ),
    ],
)
def test_restore_errors_distinguish_damage_from_a_wrong_passphrase(
    tmp_path: Path, code: int, said: str, told: str
) -> None:
    """The messages are from pgBackRest 2.55.1, with shortened checksums."""
    text = f"2026-12-22 09:59:14.060 P00  ERROR: [{code:03}]: {said}\n"
    repo, _ = fake_repository(tmp_path, restore=Done(code, text, ""))
    with pytest.raises(BackupError, match=told):
        repo.demand("restoring backup 20261222-095716F", "restore")


@pytest.mark.parametrize(
    ("said", "told"),
    [
        # pgBackRest 2.55.1 in a full directory.
        (
            "ERROR: [064]: raised from local-1 protocol: unable to write '/srv/d/pgbackrest/backup/blue/20261222-111408F/pg_data/"
            "base/5/16384.pgbi': [28] No space left on device",
            "the target is full",
        ),
        (
            "ERROR: [028]: backup and archive info files exist but do not match the database",
            "another database",
        ),
        (
            "ERROR: [082]: WAL segment 0003 was not archived before the 60000ms timeout",
            "was not archived",
        ),
    ],
)
def test_backup_errors_name_their_cause(tmp_path: Path, said: str, told: str) -> None:
    repo, _ = fake_repository(tmp_path, backup=Done(28, "", f"P00 {said}\nmore text\n"))
    with pytest.raises(BackupError, match=told):
        repo.demand("making a backup", "backup")


COUNTS = """\
stanza: blue
status: error
  archiveId: 17-1, total WAL checked: 19, total valid WAL: 18
    missing: 0, checksum invalid: 0, size invalid: 0, other: 1
  backup: 20261222-095716F, status: {}, total files checked: 969, total valid files: 952
    missing: 0, checksum invalid: 17, size invalid: 0, other: 0
"""
BUNDLE = "2026-12-22 10:02:54.105 P01   INFO: invalid checksum '20261222-095716F/bundle/2'\n"
SEGMENT = (
    "17-1/0000000100000000/000000010000000000000006-7f1815fbb0ab964fafec84f4afeca6581df413d3.zst"
)


@pytest.mark.parametrize(
    ("report", "found"),
    [
        (COUNTS.replace("error", "ok").format("valid"), []),
        (
            BUNDLE * 2 + COUNTS.format("invalid"),
            [
                "20261222-095716F/bundle/2: invalid checksum",
                "backup: 20261222-095716F, status: invalid",
            ],
        ),
        (
            f"2026-12-22 10:05:30.659 P01   INFO: invalid result {SEGMENT}: [29] raised from local-1 protocol: "
            f"zst error: [-20] Data corruption detected\n{COUNTS.format('valid')}",
            [f"{SEGMENT}: invalid result"],
        ),
        (
            "2026-12-22 10:03:40.705 P01   INFO: file missing '20261222-095716F/pg_data/backup_label.zst'\n",
            ["20261222-095716F/pg_data/backup_label.zst: file missing"],
        ),
        # Both copies are truncated, but the exit code is still 0.
        (
            "stanza: blue\nstatus: error\n  No usable backup.info file\n",
            ["No usable backup.info file"],
        ),
    ],
)
def test_verify_names_the_damaged_files(tmp_path: Path, report: str, found: list[str]) -> None:
    """The messages are from pgBackRest 2.55.1, for a repository with one altered, truncated or removed file."""
    repo, run = fake_repository(tmp_path, verify=Done(0, report, ""))
    assert repo.verify() == found
    assert "--log-level-console=info" in run.asked[0]


def test_an_undecryptable_repository_is_an_error_and_not_empty(tmp_path: Path) -> None:
    broken = [
        {
            "name": "blue",
            "status": {"code": 99, "message": "other"},
            "repo": [{"status": {"code": 99, "message": f"[CryptoError] {UNOPENED}{UNLISTED}"}}],
            "backup": [],
            "db": [],
        }
    ]
    repo, _ = fake_repository(tmp_path, info=Done(0, json.dumps(broken), ""))
    with pytest.raises(BackupError, match="passphrase does not open"):
        repo.info()


def test_the_wal_listing_has_only_complete_segments(tmp_path: Path) -> None:
    names = {
        "17-1/0000000100000000/000000010000000000000002-abc.zst": {"type": "file", "time": 7},
        "17-1/0000000100000000/000000010000000000000003.partial-abc.zst": {"type": "file"},
        "17-1/0000000100000000": {"type": "path"},
        "17-1/00000002.history": {"type": "file"},
        "archive.info": {"type": "file"},
        "17-1/0000000100000000/000000010000000000000002.00000028.backup": {"type": "file"},
    }
    repo, _ = fake_repository(tmp_path, repo_ls=Done(0, json.dumps(names), ""))
    assert repo.wal() == {"000000010000000000000002": 7.0}


@pytest.mark.parametrize(
    ("target", "options"),
    [
        (Target(), ["--type=default"]),
        (Target("immediate"), ["--type=immediate", "--target-action=promote"]),
        (Target("name", "p"), ["--type=name", "--target=p", "--target-action=promote"]),
        (Target(timeline="3"), ["--type=default", "--target-timeline=3"]),
    ],
)
def test_restore_targets_map_to_pgbackrest_options(target: Target, options: list[str]) -> None:
    assert target.options == options


def test_the_repository_of_another_cluster_is_refused(tmp_path: Path) -> None:
    repo, _ = fake_repository(tmp_path)
    repo.refuse_foreign(INFO, 7)
    repo.refuse_foreign([], 7)
    with pytest.raises(BackupError, match=r"another database cluster.*restore\.yml"):
        repo.refuse_foreign(INFO, 8)


def test_stanza_creation_retries_while_the_lock_is_held_and_then_fails(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    codes = iter([50, 50, 0])
    repo, _ = fake_repository(tmp_path)
    monkeypatch.setattr(time, "sleep", lambda _: None)
    monkeypatch.setattr(repo, "call", lambda *_: Done(next(codes), "", ""))
    repo.create()
    assert next(codes, None) is None
    monkeypatch.setattr(
        repo, "call", lambda *_: Done(50, "", "ERROR: [050]: unable to acquire lock")
    )
    with pytest.raises(BackupError, match="unable to acquire lock"):
        repo.create()
