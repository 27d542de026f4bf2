"""Staging a restore beside the running database always yields the requested state."""

from __future__ import annotations

import fcntl
import json
import os
import shutil
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from langflow_ha.node.backup import postgres
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import Backup, BackupError, Kind
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.restore import Plan, plan, refuse_timeline_conflict, stage
from langflow_ha.node.backup.shell import Done

from tests.support.backup import FakeRun, configured


class Restoring(FakeRun):
    """Writes the files that `pgbackrest restore` would, and the log of the server that starts on them."""

    log = ""

    def __call__(self, argv: Any, **more: Any) -> Done:
        for log in (word.partition("=")[2] for word in argv if word.startswith("--log=")):
            Path(log).write_text(self.log)
        if "restore" in argv:
            (path,) = (a.partition("=")[2] for a in argv if a.startswith("--pg1-path="))
            assert list(Path(path).iterdir()) == []
            Path(path, "PG_VERSION").write_text("17\n")
            status = Path(path, "pg_wal", "archive_status")
            status.mkdir(parents=True)
            # Timelines 2 and 3 came from the archive. Timeline 4 began when the restored database was opened.
            for number in (2, 3, 4):
                (status.parent / f"{number:08}.history").touch()
            for number in (2, 3):
                (status / f"{number:08}.history.done").touch()
            Path(path, "postgresql.auto.conf").write_text("recovery_target_time = 'then'\n")
        return super().__call__(argv, **more)


@pytest.fixture
def catalog(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Catalog:
    monkeypatch.setattr(shutil, "chown", lambda *_: None)
    return Catalog(configured(tmp_path), Restoring({"psql": Done(0, "1\n", "")}))


def planned(directory: Path) -> Plan:
    return Plan(
        Backup(Kind.DATABASE, "B2", 0, 1, 1), Target("time", "then"), str(directory), 9, (), 1
    )


def test_staging_removes_the_leftovers_of_an_interrupted_restore(
    tmp_path: Path, catalog: Catalog
) -> None:
    left = tmp_path / "data.restored"
    left.mkdir()
    (left / "PG_VERSION").write_text("17\n")
    (left / "of-another-moment").touch()
    stage(catalog, planned(left))
    assert not (left / "of-another-moment").exists()
    assert (left / "PG_VERSION").exists()


def test_the_new_timelines_history_file_is_queued_for_archiving(
    tmp_path: Path, catalog: Catalog
) -> None:
    """Otherwise the next restore reuses its number."""
    stage(catalog, planned(tmp_path / "data.restored"))
    waiting = (tmp_path / "data.restored/pg_wal/archive_status").glob("*.ready")
    assert [path.name for path in waiting] == ["00000004.history.ready"]


def test_a_concurrent_restore_is_refused_and_removes_no_files(
    tmp_path: Path, catalog: Catalog
) -> None:
    directory = tmp_path / "data.restored"
    directory.mkdir()
    (directory / "PG_VERSION").touch()
    with (tmp_path / "stage.lock").open("w") as other:
        fcntl.flock(other, fcntl.LOCK_EX)
        with pytest.raises(BackupError, match="another restore"):
            stage(catalog, planned(directory))
    assert (directory / "PG_VERSION").exists()


READ = """\
2026-12-22 10:02:40.291 UTC [22324] LOG:  restored log file "000000010000000000000005" from archive
"""
UNREADABLE = """\
2026-12-22 10:02:41.014 P00  ERROR: [042]: raised from local-1 protocol: unable to get 000000010000000000000006:
                                    repo1: 17-1/0000000100000000/000000010000000000000006-7f18.zst [CryptoError] unable to flush
2026-12-22 10:02:41.018 UTC [22324] LOG:  redo done at 0/5000090 system usage: CPU: user: 0.01 s, system: 0.01 s, elapsed: 1.17 s
2026-12-22 10:02:41.018 UTC [22324] LOG:  last completed transaction was at log time 2026-12-22 10:00:42.351297+00
"""
"""Log of PostgreSQL 17.12 with pgBackRest 2.55.1, for an archive whose second-to-last segment is truncated."""
OPEN = """\
2026-12-22 10:02:41.836 UTC [22295] LOG:  database system is ready to accept connections
"""


@pytest.mark.parametrize(
    ("type_", "line", "moment"),
    [
        ("xid", "recovery stopping after commit of transaction 7, time {}", "{}"),
        ("name", 'recovery stopping at restore point "p", time {}', "{}"),
        ("immediate", "recovery stopping after reaching consistency", "1970-01-01 00:00:01+00:00"),
        ("time", "recovery stopping before commit of transaction 7, time {}", ""),
        ("default", "last completed transaction was at log time {}", ""),
    ],
)
def test_staging_reports_the_time_of_the_rows(
    tmp_path: Path, catalog: Catalog, type_: str, line: str, moment: str
) -> None:
    then = "2026-12-22 10:00:42.351297+00"
    catalog.run.log = f"2026-12-22 10:02:41.018 UTC [1] LOG:  {line.format(then)}\n"
    chosen = replace(planned(tmp_path / "data.restored"), target=Target(type_, "x"))
    assert stage(catalog, chosen).moment == moment.format(then)


@pytest.mark.parametrize("opens", [True, False])
def test_an_unreadable_wal_segment_fails_the_restore(
    tmp_path: Path, catalog: Catalog, opens: bool
) -> None:
    """PostgreSQL would end its recovery there, and lose all later changes."""
    run = catalog.repository._run
    assert isinstance(run, Restoring)
    run.log = READ + OPEN
    stage(catalog, planned(tmp_path / "data.restored"))
    run.log = READ + UNREADABLE + OPEN * opens
    run.answers |= {} if opens else {"start": Done(1, "", "could not start")}
    message = (
        r"unable to get 000000010000000000000006.*to a time before 2026-12-22 10:00:42\.351297\+00"
    )
    with pytest.raises(BackupError, match=message):
        stage(catalog, planned(tmp_path / "data.restored"))
    assert not (tmp_path / "data.restored").exists()


@pytest.mark.parametrize(
    ("advances", "free", "failure"),
    [(True, 2**30, ""), (False, 2**30, "got no WAL"), (True, 2**20, "before it filled the disk")],
)
def test_recovery_continues_while_it_makes_progress_and_has_disk_space(
    tmp_path: Path,
    catalog: Catalog,
    monkeypatch: pytest.MonkeyPatch,
    advances: bool,
    free: int,
    failure: str,
) -> None:
    staged, run, hours = tmp_path / "data.restored", catalog.run, [0]
    assert isinstance(run, Restoring)
    run.answers["psql"] = Done(0, "", "")

    def an_hour_passes(_: float) -> None:
        hours[0] += 1
        if advances:
            os.utime(staged / "pg_wal", (hours[0], hours[0]))
        if hours[0] == 24:
            run.answers["psql"] = Done(0, "1\n", "")

    clock = SimpleNamespace(monotonic=lambda: hours[0] * 3600, sleep=an_hour_passes)
    monkeypatch.setattr(postgres, "time", clock)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free))
    with pytest.raises(BackupError, match=failure) if failure else nullcontext():
        stage(catalog, planned(staged))
    assert staged.exists() == (not failure)


LATER = 4e9


@pytest.mark.parametrize(
    ("start_times", "taken"),
    [
        ({2: 0, 3: 0}, 0),
        ({2: 0, 3: 0, 4: LATER}, 4),
        ({2: 0, 3: 0, 5: LATER}, 5),
        # Restores and retention take the highest timeline for the live one.
        ({2: 0, 3: 0, 5: 0}, 5),
    ],
)
def test_a_failover_during_staging_blocks_the_swap(
    tmp_path: Path, catalog: Catalog, start_times: dict[int, float], taken: int
) -> None:
    """The cluster's new timeline has the same number as the restored one, and was archived first."""
    stage(catalog, planned(tmp_path / "data.restored"))
    info = [{"status": {"code": 0}, "db": [{"id": 1, "version": "17"}], "backup": []}]
    files = {f"{n:08X}.history": {"type": "file", "time": born} for n, born in start_times.items()}
    assert isinstance(catalog.repository._run, FakeRun)
    catalog.repository._run.answers |= {
        "info": Done(0, json.dumps(info), ""),
        "repo-ls": Done(0, json.dumps(files), ""),
    }
    if not taken:
        refuse_timeline_conflict(catalog)
    else:
        with pytest.raises(
            BackupError, match=f"timeline {taken} is in the archive.*run the restore again"
        ):
            refuse_timeline_conflict(catalog)


def test_the_restored_timeline_skips_the_numbers_that_the_other_site_used(
    tmp_path: Path, catalog: Catalog, monkeypatch: pytest.MonkeyPatch
) -> None:
    segment = f"{4:08X}{1:016X}"
    backup = Backup(Kind.DATABASE, "B", 0, 1, 1, wal_start=segment, wal_stop=segment)
    monkeypatch.setattr("langflow_ha.node.backup.restore.backups", lambda _: [backup])
    monkeypatch.setattr(catalog.repository, "info", list)
    monkeypatch.setattr(catalog.repository, "wal", dict)
    monkeypatch.setattr(catalog.repository, "timeline_start_times", lambda _: {4: 0, 6: 0, 8: 0})
    seen = []

    def histories() -> list[int]:
        return sorted(int(f.name[:8]) for f in tmp_path.glob("data.restored/pg_wal/*.history"))

    monkeypatch.setattr(postgres.Scratch, "recover", lambda _: seen.extend(histories()))
    stage(catalog, replace(plan(catalog, Target("immediate"), "B"), refusals=()))
    assert seen == [2, 3, 4, 5, 7]
    assert histories() == [2, 3, 4], "a placeholder must not be archived"


def test_the_swap_is_refused_without_a_staged_database(catalog: Catalog) -> None:
    with pytest.raises(BackupError, match="no restored database"):
        refuse_timeline_conflict(catalog)
