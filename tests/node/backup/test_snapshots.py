from __future__ import annotations

import json
import os
import shutil
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from langflow_ha.node.backup import cli, create, restore, snapshots
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.decide import states
from langflow_ha.node.backup.model import BackupError, Kind
from langflow_ha.node.backup.restore import parsed_time, snapshot_at
from langflow_ha.node.backup.shell import Done
from langflow_ha.node.backup.snapshots import Snapshots

from tests.support.backup import FakeRun, configured, raw

SNAPSHOT = {
    "time": "2026-11-24T02:00:00.123456789Z",
    "short_id": "abcd1234",
    "tags": ["files"],
    "summary": {
        "backup_start": "2026-11-24T02:00:00.5Z",
        "backup_end": "2026-11-24T02:00:09.500000001Z",
        "total_bytes_processed": 77,
        "data_added_packed": 5,
    },
}


REPLACED = SNAPSHOT | {"short_id": "ef567890", "tags": ["files", "replaced"]}
LOCKING = {"backup", "check", "forget", "restore"}
SAME = Done(
    0, '{"message_type":"summary","total_files":1,"files_skipped":1,"bytes_skipped":77}', ""
)
"""Output of restic 0.18.0 for a dry-run restore of a snapshot whose files are already in place."""


def test_snapshots_without_a_known_tag_are_ignored() -> None:
    (only,) = snapshots.backups([SNAPSHOT, {**SNAPSHOT, "tags": None}])
    assert (only.kind, only.label, only.size, only.stored) == (Kind.FILES, "abcd1234", 77, 5)
    assert only.seconds == pytest.approx(9.0)
    assert only.at == pytest.approx(parsed_time("2026-11-24T02:00:09.5+00:00"))


@pytest.mark.parametrize(
    ("code", "told"),
    [(12, "secret_backup_passphrase"), (10, "no repository"), (1, "something else")],
)
def test_restic_exit_codes_map_to_error_messages(tmp_path: Path, code: int, told: str) -> None:
    run = FakeRun({"snapshots": Done(code, "", "Fatal: something else\n")})
    with pytest.raises(BackupError, match=told):
        Snapshots(configured(tmp_path), run).saved()


@pytest.mark.parametrize(
    "said",
    [
        # The cases are an altered byte, a truncated file and a removed file.
        "ignoring error for /a/one: decrypting blob <data/c081753d> from 1e0d30ef failed: ciphertext verification failed\n"
        "Fatal: There were 1 errors",
        "ignoring error for /a/one: ReadFull(<data/1e0d30efaf>): file is too short\nFatal: There were 1 errors",
        "ignoring error for /two: ReadFull(<data/1e0d30efaf>): open /srv/restic/data/1e/1e0d: no such file or directory\n"
        "Fatal: There were 7 errors",
        # The same in the repository's index.
        "LoadRaw(<index/f90f5c4c26>): invalid data returned",
    ],
)
def test_a_damaged_snapshot_changes_no_file_of_langflow(tmp_path: Path, said: str) -> None:
    """The messages are from restic 0.18.0."""
    listed = Done(0, json.dumps([SNAPSHOT, REPLACED]), "")
    run = FakeRun({"snapshots": listed, "--dry-run": SAME, "restore": Done(1, "", said)})
    with pytest.raises(BackupError, match="snapshot abcd1234: the backup is damaged"):
        restore.files(Catalog(configured(tmp_path), run), None, "abcd1234")
    assert [argv[-1] for argv in run.asked if argv[0] == "rclone"] == [
        "store:langflow",
        str(tmp_path / "files"),
    ]


def test_verify_names_the_damaged_pack(tmp_path: Path) -> None:
    """The messages are from restic 0.18.0, shortened. Its last lines only ask for bug reports."""
    said = (
        "pack 1e0d30ef: unexpected file size: got 1600223, expected 3200447\n\n"
        "The repository contains damaged pack files.\n\nrestic repair packs 1e0d30ef\n\n"
        "Damaged pack files can be caused by backend problems\nFatal: repository contains errors\n"
    )
    found = Snapshots(configured(tmp_path), FakeRun({"check": Done(1, "", said)})).verify()
    assert found == [
        "snapshots: pack 1e0d30ef: unexpected file size: got 1600223, expected 3200447"
    ]


@pytest.mark.parametrize(
    "said",
    [
        "write /srv/d/restic/data/29/2953-tmp-2101: no space left on device",
        # MinIO of February 2026.
        "client.PutObject: Storage backend has reached its minimum free drive threshold. Please delete a few objects to proceed.",
    ],
)
def test_a_full_target_is_reported_as_full(tmp_path: Path, said: str) -> None:
    """The messages are from restic 0.18.0."""
    run = FakeRun({"backup": Done(1, "", f"Fatal: unable to save snapshot: {said}\n")})
    with pytest.raises(BackupError, match=r"the target is full.*earlier backups are intact"):
        Snapshots(configured(tmp_path), run).save(Kind.FILES, tmp_path)


def test_a_missing_repository_is_initialized_but_an_undecryptable_one_is_not(
    tmp_path: Path,
) -> None:
    run = FakeRun({"cat": Done(10, "", "")})
    assert Snapshots(configured(tmp_path), run).ensure(create=False)
    assert not any("init" in argv for argv in run.asked)
    assert Snapshots(configured(tmp_path), run).ensure(create=True)
    assert any("init" in argv for argv in run.asked)
    wrong = FakeRun({"cat": Done(12, "", "")})
    with pytest.raises(BackupError, match="does not open"):
        Snapshots(configured(tmp_path), wrong).ensure(create=True)
    assert not any("init" in argv for argv in wrong.asked)


def commands(run: FakeRun) -> list[str]:
    asked = (argv for argv in run.asked if "--dry-run" not in argv)
    return [next(word for word in argv[1:] if word[0] != "-") for argv in asked]


def test_read_only_commands_take_no_lock(tmp_path: Path) -> None:
    run = FakeRun({"snapshots": Done(0, "[]", "")})
    repository = Snapshots(configured(tmp_path), run)
    repository.saved()
    repository.ensure(create=False)
    assert commands(run) == ["snapshots", "cat"]
    assert all("--no-lock" in argv for argv in run.asked)


def test_locks_of_dead_nodes_are_removed_before_a_lock_is_taken(tmp_path: Path) -> None:
    run = FakeRun({"snapshots": Done(0, "[]", ""), "check": Done(1, "", "pack is missing")})
    repository = Snapshots(configured(tmp_path), run)
    repository.save(Kind.FILES, tmp_path)
    repository.thin_out(Kind.FILES)
    repository.verify()
    repository.restore("abcd1234", tmp_path, tmp_path)
    # The first reading takes no lock, so that uploads are saved meanwhile.
    run.asked.remove(["restic", "--retry-lock=5m", "check", "--read-data", "--quiet", "--no-lock"])
    asked = commands(run)
    assert [asked[n - 1] for n, command in enumerate(asked) if command in LOCKING] == ["unlock"] * 4
    assert not any("--remove-all" in argv for argv in run.asked)
    assert not any("--no-lock" in argv for argv in run.asked if "snapshots" not in argv)


def test_the_safety_snapshot_before_a_restore_expires_no_older_snapshot(tmp_path: Path) -> None:
    run = FakeRun({"snapshots": Done(0, json.dumps([SNAPSHOT, REPLACED]), ""), "--dry-run": SAME})
    catalog = Catalog(configured(tmp_path), run)
    restore.files(catalog, None, "abcd1234")
    asked = commands(run)
    assert asked.index("backup") < asked.index("restore")
    assert "forget" not in asked
    create.make(catalog, "files")
    assert "forget" in commands(run)


@pytest.mark.parametrize(("full", "shared"), [("copy", True), ("share", True), ("copy", False)])
def test_a_file_restore_without_disk_space_fails_before_any_change(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, full: str, shared: bool
) -> None:
    run = FakeRun(
        {
            "snapshots": Done(0, json.dumps([SNAPSHOT]), ""),
            "--dry-run": Done(0, json.dumps({"bytes_restored": 100 * 2**20}), ""),
            "df": Done(0, f"    Avail\n{(200 - 100 * (full == 'share')) * 2**20}\n", ""),
        }
    )
    free = (200 - 100 * (full == "copy")) * 2**20
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free, total=0))
    share = {"files_store": None, "files_directory": "/srv/files", "files_owner_id": os.getuid()}
    catalog = Catalog(configured(tmp_path, **(share if shared else {})), run)
    place = "/srv/files" if full == "share" else str(tmp_path)
    with pytest.raises(BackupError, match=f"no file .*{place}.* has 100 MiB free.* needs 110 MiB"):
        restore.files(catalog, None, "")
    assert not any({"--tag=files,replaced", "copy"} & set(argv) for argv in run.asked)
    if full == "copy":
        with pytest.raises(BackupError, match="needs 110 MiB"):
            restore.planned_files(catalog, None, "")


def test_a_repeated_restore_does_not_pick_the_safety_snapshot(tmp_path: Path) -> None:
    later = REPLACED | {"summary": None, "time": "2026-11-25T02:00:00Z"}
    run = FakeRun({"snapshots": Done(0, json.dumps([SNAPSHOT, later]), ""), "--dry-run": SAME})
    catalog = Catalog(configured(tmp_path), run)
    result = restore.files(catalog, None, "")
    assert (result["backup"]["label"], result["kept_aside"]) == ("abcd1234", "ef567890")
    assert any("--tag=files,replaced" in argv for argv in run.asked)
    assert restore.files(catalog, None, "ef567890")["backup"]["label"] == "ef567890"
    # It does not count as a recent backup either.
    (state,) = states(catalog.inventory(), {Kind.FILES: 30.0})
    assert state.newest and state.newest.label == "abcd1234"


def test_safety_snapshots_are_kept_for_two_weeks(tmp_path: Path) -> None:
    now = datetime.now(UTC)
    found = [
        REPLACED | {"short_id": f"day{n}", "summary": None, "time": str(now - timedelta(days=n))}
        for n in (13, 15)
    ]
    run = FakeRun({"snapshots": Done(0, json.dumps([SNAPSHOT, *found]), "")})
    Snapshots(configured(tmp_path), run).thin_out(Kind.FILES)
    removal, policy = (argv for argv in run.asked if "forget" in argv)
    assert removal[-1] == "day15" and "day13" not in removal
    assert "--keep-tag=replaced" in policy


def test_a_restore_does_not_wait_for_a_lock_that_is_not_stale_yet(tmp_path: Path) -> None:
    run = FakeRun({"--no-lock": Done(0, "", ""), "restore": Done(11, "", "already locked")})
    Snapshots(configured(tmp_path), run).restore("abcd1234", tmp_path, tmp_path)
    assert "--no-lock" in run.asked[-1]


def test_a_locked_repository_is_not_reported_as_damaged(tmp_path: Path) -> None:
    run = FakeRun({"check": Done(11, "", "already locked")})
    with pytest.raises(BackupError, match="try again"):
        Catalog(configured(tmp_path), run).read_everything()
    assert not any("pgbackrest" in argv for argv in run.asked)
    assert not (tmp_path / "damage.json").exists()


def test_a_daily_backup_waits_for_a_locked_repository(tmp_path: Path) -> None:
    run = FakeRun({"snapshots": Done(0, "[]", "")})
    codes = [11, 11, 0]

    def locked_twice(argv: list[str], **more: Any) -> Done:
        done = run(argv, **more)
        return Done(codes.pop(0), "", "") if "backup" in argv else done

    assert create.make(Catalog(configured(tmp_path), locked_twice), "files") == "saved files"
    assert commands(run)[2:8] == ["unlock", "backup"] * 3


def test_an_hourly_backup_exits_as_unsound_not_failed_on_a_locked_repository(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "backup.json"
    file.write_text(json.dumps(raw(tmp_path, ages=[])), "utf-8")
    monkeypatch.setattr(cli, "is_primary", lambda _: True)
    monkeypatch.setattr("langflow_ha.node.backup.catalog.is_primary", lambda _: False)
    monkeypatch.setattr(cli, "run", FakeRun({"backup": Done(11, "", "already locked")}))
    assert cli.main(["--config", str(file), "run", "flows"]) == cli.CHECK_FAILED
    assert "already locked" in capsys.readouterr().err
    monkeypatch.setattr(cli, "run", FakeRun({"backup": Done(1, "", "no way to it")}))
    assert cli.main(["--config", str(file), "run", "flows"]) == cli.FAILED


def test_no_secret_is_on_a_command_line(tmp_path: Path) -> None:
    run = FakeRun({"snapshots": Done(0, json.dumps([SNAPSHOT]), "")})
    repository = Snapshots(configured(tmp_path), run)
    repository.saved()
    repository.save(Kind.FILES, tmp_path)
    assert "s3cret" not in json.dumps(run.asked)
    assert all(e["AWS_SECRET_ACCESS_KEY"] == "s3cret" for e in run.environments)
    assert (
        run.environments[0]["RESTIC_REPOSITORY"]
        == "s3:https://localhost:9010/langflow-backup/restic"
    )


def test_a_snapshot_is_chosen_by_time_or_label() -> None:
    days = [
        {**SNAPSHOT, "short_id": f"day{n}", "summary": None, "time": f"2026-11-2{n}T02:00:00Z"}
        for n in (2, 3, 4)
    ]
    found = snapshots.backups(days)
    assert snapshot_at(found, Kind.FILES, None, "").label == "day4"
    assert snapshot_at(found, Kind.FILES, parsed_time("2026-11-23 23:59+00:00"), "").label == "day3"
    assert snapshot_at(found, Kind.FILES, None, "day2").label == "day2"
    with pytest.raises(BackupError, match="no backup of the files from before"):
        snapshot_at(found, Kind.FILES, parsed_time("2026-11-01 00:00+00:00"), "")
    with pytest.raises(BackupError, match="no backup of the flows at all"):
        snapshot_at(found, Kind.FLOWS, None, "")


@pytest.mark.parametrize("text", ["yesterday", "2026-11-24 22:10", "22:10+00:00"])
def test_a_time_without_offset_is_refused(text: str) -> None:
    with pytest.raises(BackupError, match="offset from UTC"):
        parsed_time(text)
