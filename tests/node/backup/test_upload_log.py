"""Which logs of uploads a restore reads, what it makes of them, and how long they are kept."""

from __future__ import annotations

import json
import os
import time
from datetime import UTC, datetime
from pathlib import Path

import pytest
from langflow_ha.node.backup import decide, upload_log, uploads
from langflow_ha.node.backup.locks import held
from langflow_ha.node.backup.model import Backup, Inventory, Kind
from langflow_ha.node.backup.shell import Done
from langflow_ha.node.backup.snapshots import DAY_S, VERIFYING, Snapshots
from langflow_ha.node.backup.upload_log import NANO, Entry

from tests.support.backup import FakeRun, configured


def put(directory: Path, name: str, modified: int) -> None:
    """Write a file whose content is its time."""
    file = directory / name
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(str(modified))
    os.utime(file, (modified, modified))


def old(stem: str, second: int) -> str:
    return f"{stem}-v1970-01-01-0000{second}-000.txt"


@pytest.mark.parametrize(
    ("at", "expected"),
    [
        (12, {"a.txt": "5", "b.txt": "5"}),
        (16, {"a.txt": "15", "b.txt": "5"}),
        (23, {"a.txt": "15", "brief.txt": "22"}),
        (25, {"a.txt": "24", "brief.txt": "22"}),
        (31, {"a.txt": "26"}),
        (45, {"a.txt": "26", "b.txt": "35"}),
        (None, {"a.txt": "26", "b.txt": "35", "brief.txt": "22"}),
    ],
)
def test_a_replay_gives_each_file_as_it_was(
    tmp_path: Path, at: int | None, expected: dict[str, str]
) -> None:
    log, copy = tmp_path / "log", tmp_path / "copy"
    put(copy, "a.txt", 5)
    put(copy, "b.txt", 5)
    put(tmp_path, "outside", 1)
    passes = {
        # From before the snapshot.
        3: ({"a.txt": 2, "c.txt": 2}, ["b.txt"]),
        20: ({"a.txt": 15}, ["b.txt", "../outside"]),
        30: ({"a.txt": 26, old("a", 24): 24, old("brief", 22): 22}, ["brief.txt"]),
        40: ({"b.txt": 35}, []),
        # A new primary saves old versions again.
        50: ({old("a", 15): 15, old("brief", 22): 22}, ["brief.txt"]),
    }
    for second, (files, gone) in passes.items():
        for name, modified in files.items():
            put(log / str(second * NANO), name, modified)
        Entry(second * NANO, second, gone).write(log)
    upload_log.replay(log, copy, 10, at)
    assert {file.name: file.read_text() for file in copy.iterdir()} == expected
    assert (tmp_path / "outside").exists()


@pytest.mark.parametrize("at", [None, 25, 35])
@pytest.mark.parametrize("replaced", [22, 23])
@pytest.mark.parametrize("name", ["a", "z/z"])
def test_an_old_version_never_replaces_the_one_that_followed_it(tmp_path, name, replaced, at):
    """Stores count in seconds, and some give an old version the time at which it was replaced."""
    log, copy = tmp_path / "log", tmp_path / "copy"
    put(copy, f"{name}.txt", 5)
    directory = log / str(30 * NANO)
    put(directory, old(name, replaced), replaced)
    (directory / f"{name}.txt").write_text("current")
    os.utime(directory / f"{name}.txt", (22, 22))
    Entry(30 * NANO, 30, []).write(log)
    upload_log.replay(log, copy, 10, at)
    assert (copy / f"{name}.txt").read_text() == "current"


def test_only_differences_are_fetched_and_an_empty_storage_deletes_nothing() -> None:
    known = {"a.txt": (1, 11.0), "b.txt": (1, 12.0), "same": (1, 1.0), old("c", 10): (1, 10.0)}
    # The last name only looks like an old version.
    listed = {"a.txt": (1, 21.0), old("a", 11): (1, 11.0), "same": (1, 1.0), old("d", 22): (1, 22.0), old("e", 10): (1, 23.0)}  # fmt: skip
    new = uploads.new_names(known, listed)
    assert new == ["a.txt", old("d", 22), old("e", 10)]
    assert uploads.gone_names(known, listed, new) == ["b.txt", "d.txt"]
    assert uploads.gone_names(known, {}, []) == []


def test_an_old_version_that_no_disk_can_name_does_not_fail_every_pass() -> None:
    names = old("a", 22), old("é" * 120, 22), "é" * 120
    assert [uploads.left_out(name, 22, 20) for name in names] == [False, True, False]
    assert [uploads.left_out(name, 22, 23) for name in names] == [True, True, False]


def log_of(start: int, at: float, tenant: str = "") -> Backup:
    notes = {"log": str(start * NANO)}
    return Backup(Kind.UPLOADS, f"{start}-{at}", at, 0, 0, notes=notes, tenant=tenant)


def test_a_restore_reads_the_logs_from_the_snapshot_to_the_first_pass_after_the_time() -> None:
    base = Backup(Kind.FILES, "base", 22, 0, 0, began=20)
    found = [log_of(*times) for times in [(1, 9), (10, 21), (10, 25), (26, 30), (40, 50), (60, 70)]]
    assert [log.label for log in upload_log.needed(found, base, 35)] == ["10-25", "26-30", "40-50"]
    assert upload_log.needed(found, base, None) == found[2:]


def test_uploads_are_too_old_although_the_daily_snapshot_is_not() -> None:
    found = [Backup(Kind.FILES, "f", 0, 0, 0, tenant=name) for name in ("", "acme")]
    limits = {Kind.FILES: 30.0, Kind.UPLOADS: 0.5}

    def complaints(now: float) -> list[str]:
        inventory = Inventory(now, (*found, log_of(1, 3000)))
        return decide.age_warnings(decide.states(inventory, limits, ["acme"]), now)

    assert complaints(60) == []
    assert complaints(3240) == [
        "the newest backup of the uploads.acme is 0.9 hours old, 0.5 are allowed"
    ]


def test_logs_and_their_snapshots_last_as_long_as_the_databases_backups(tmp_path: Path) -> None:
    def saved(label: str, days: float, *tags: str) -> dict[str, object]:
        at = datetime.fromtimestamp(time.time() - days * DAY_S, UTC)
        return {"short_id": label, "time": str(at), "tags": tags}

    found = [
        saved("expired", 37, "uploads", "log=1"),
        saved("removed-tenant", 37, "uploads.gone", "log=1"),
        saved("oldest", 35, "uploads", "log=2"),
        saved("superseded", 0.2, "uploads", "log=3"),
        saved("newest", 0.1, "uploads", "log=3"),
    ]
    run = FakeRun({"snapshots": Done(0, json.dumps(found), "")})
    repository = Snapshots(configured(tmp_path), run)
    with held(tmp_path / VERIFYING):
        repository.thin_out(Kind.FILES)
    assert run.asked == []
    repository.thin_out(Kind.FILES)
    removal, policy = (argv for argv in run.asked if "forget" in argv)
    assert removal[4:] == ["expired", "superseded"]
    assert "--keep-within=36d" in policy
    assert "superseded" not in [backup.label for backup in repository.saved()]
