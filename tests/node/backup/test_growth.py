"""The backup jobs with much data, little disk space, gaps in the archive and torn files."""

from __future__ import annotations

import itertools
import json
import shutil
from collections.abc import Callable, Iterable
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from langflow_ha.node.backup import (
    checksums,
    cli,
    create,
    decide,
    disk_space,
    restore,
    restore_test,
    shell,
    sources,
)
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import Backup, BackupError, Kind, NoSpaceError
from langflow_ha.node.backup.postgres import Server
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.shell import Done

from tests.support.backup import FakeRun, configured, raw

MIB, GIB = 2**20, 2**30
TEARS: dict[str, Callable[[bytes], bytes]] = {
    "empty": lambda _: b"",
    "truncated": lambda content: content[:-4],
    "padded": lambda content: content + bytes(512),
    "zeros": lambda content: bytes(len(content)),
}


def disk(monkeypatch: pytest.MonkeyPatch, free: int, total: int = 10 * GIB) -> None:
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free, total=total))


def export(directory: Path, *names: str, code: int = 0) -> int:
    """Export one flow for each name, and check that each is on disk before the next row arrives."""

    def psql(_: Any, *, each_line: Callable[[str], None], **__: Any) -> Done:
        for name in names:
            each_line(json.dumps({"id": name, "zz": "😀"}))
            assert (directory / f"none/{name}.json").exists()
        return Done(code, "", "connection lost")

    return sources.export_flows(Server("/run", 5432, "langflow", psql), "langflow", directory, "1")


def test_output_is_passed_on_in_whole_lines() -> None:
    lines: list[str] = []
    script = "cat; printf half; echo lost >&2; exit 2"
    done = shell.run(["sh", "-c", script], stdin="a\u2028b\nc\n", each_line=lines.append)
    assert (lines, done) == (["a\u2028b", "c"], Done(2, "", "lost\n"))


def test_an_export_fetches_each_flow_with_its_own_statement(tmp_path: Path) -> None:
    scripts: list[str] = []

    def psql(_: Any, *, stdin: str, **__: Any) -> Done:
        scripts.append(stdin)
        return Done(0, "", "")

    sources.export_flows(Server("/run", 5432, "langflow", psql), "langflow", tmp_path, "1")
    (script,) = scripts
    assert "statement_timeout = '600s'" in script
    assert "SELECT 'FETCH streamed' FROM" in script


@pytest.mark.parametrize(
    ("backlog", "target_code", "commands"),
    [
        pytest.param("9876543210", 0, ["poll"] * 10 + ["backup"], id="progress"),
        pytest.param(["1"] * 10, 0, ["poll"] * 3 + ["backup"], id="stalled archiver"),
        pytest.param("23232", 0, ["poll"] * 3 + ["backup"], id="busy site"),
        pytest.param(["1"] * 10, 49, [], id="dead target"),
    ],
)
def test_a_database_backup_waits_only_while_the_wal_backlog_shrinks(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    backlog: Iterable[str],
    target_code: int,
    commands: list[str],
) -> None:
    counts, seen = iter(backlog), []
    clock = itertools.count(step=checksums.ARCHIVE_S * 0.6)
    fake_time = SimpleNamespace(monotonic=lambda: next(clock), sleep=lambda _: None)
    monkeypatch.setattr(checksums, "time", fake_time)

    def run(argv: Any, *, stdin: str = "", **_: Any) -> Done:
        if "pg_ls_archive_statusdir" in stdin:
            seen.append("poll")
            return Done(0, next(counts), "")
        if "backup" in argv:
            seen.append("backup")
            return Done(1, "", "pgBackRest's reason")
        return Done(target_code, "[]", "pgBackRest's reason") if "info" in argv else Done(0, "", "")

    with pytest.raises(BackupError, match="pgBackRest's reason"):
        create.make(Catalog(configured(tmp_path), run), "full")
    assert seen == commands


def test_rclone_does_not_hold_the_listing_of_the_bucket_in_memory(tmp_path: Path) -> None:
    run = FakeRun()
    files = sources.Files(configured(tmp_path), run)
    files.gather()
    files.put_back()
    assert [argv[2] for argv in run.asked] == ["size", "sync", "copy"]
    assert "fast-list" not in str([run.asked, run.environments]).lower().replace("_", "-")


def test_an_interrupted_export_deletes_no_flow(tmp_path: Path) -> None:
    assert export(tmp_path, "a", "b") == 2
    with pytest.raises(BackupError, match="connection lost"):
        export(tmp_path, "a", code=2)
    assert (tmp_path / "none/b.json").exists()


def test_an_export_stops_at_the_disk_space_reserve(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    export(tmp_path, "a")
    disk(monkeypatch, GIB)
    assert export(tmp_path, "a") == 1
    with pytest.raises(NoSpaceError, match="the export"):
        export(tmp_path, "a", "b")


@pytest.mark.parametrize("tear", TEARS)
def test_a_torn_export_is_written_again(tmp_path: Path, tear: str) -> None:
    export(tmp_path, "a")
    file = tmp_path / "none/a.json"
    whole = file.read_bytes()
    file.write_bytes(TEARS[tear](whole[:-2]))
    (tmp_path / "none/.a.json.draft").touch()
    export(tmp_path, "a")
    assert [path.read_bytes() for path in file.parent.iterdir()] == [whole]


@pytest.mark.parametrize(("total", "spare"), [(20, 8), (60, 4), (1000, 4)])
def test_the_reserve_is_a_tenth_up_to_6_gib(
    monkeypatch: pytest.MonkeyPatch, total: int, spare: int
) -> None:
    disk(monkeypatch, 10 * GIB, total * GIB)
    assert disk_space.spare(Path()) == spare * GIB


def bucket(tmp_path: Path, size: int, count: int) -> tuple[Catalog, FakeRun]:
    saved = {"short_id": "S1", "tags": ["files"], "time": "2026-11-24T02:00:00Z"}
    answers = {"size": {"bytes": size, "count": count}, "snapshots": [saved], "--dry-run": {}}
    run = FakeRun({word: Done(0, json.dumps(answer), "") for word, answer in answers.items()})
    return Catalog(configured(tmp_path), run), run


@pytest.mark.parametrize(("size", "count"), [(101 * MIB, 1), (MIB, 30_000)])
@pytest.mark.parametrize(
    "job",
    [
        lambda catalog: create.make(catalog, "files"),
        lambda catalog: restore.planned_files(catalog, None, ""),
        lambda catalog: restore.files(catalog, None, ""),
    ],
)
def test_a_bucket_that_does_not_fit_is_not_fetched(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, job: Any, size: int, count: int
) -> None:
    disk(monkeypatch, GIB + 100 * MIB)
    catalog, run = bucket(tmp_path, size, count)
    with pytest.raises(NoSpaceError, match="has 100 MiB beyond the reserve"):
        job(catalog)
    assert not any({"sync", "backup"} & set(argv) for argv in run.asked)


def test_only_files_missing_from_the_local_copy_need_disk_space(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    disk(monkeypatch, GIB + MIB)
    (tmp_path / "files").mkdir()
    (tmp_path / "files/one").write_bytes(bytes(MIB))
    assert create.make(bucket(tmp_path, 2 * MIB, 1)[0], "files") == "saved files"


def test_a_bucket_that_is_down_does_not_block_the_plan(tmp_path: Path) -> None:
    catalog, run = bucket(tmp_path, 0, 0)
    run.answers["size"] = Done(1, "", "connection refused")
    assert restore.planned_files(catalog, None, "").label == "S1"


def segment(number: int) -> str:
    return f"00000001{number // 256:08X}{number % 256:08X}"


@pytest.mark.parametrize(
    ("last", "type_", "kept"), [(69, "name", 60), (900, "name", 144), (69, "immediate", 2)]
)
def test_replayed_wal_needs_space(last: int, type_: str, kept: int) -> None:
    backup = Backup(Kind.DATABASE, "B", 0, 1, 1, wal_start=segment(10), wal_stop=segment(11))
    wal = map(segment, range(last + 1))
    assert decide.replay_bytes(wal, backup, Target(type_)) == kept * 16 * MIB


def test_a_restore_test_refuses_to_use_the_disk_space_reserve(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    disk(monkeypatch, 2 * GIB)
    backup = Backup(Kind.DATABASE, "B", 0, 1, 1)
    plan = restore.Plan(backup, Target(), "", 2 * GIB, (), 1, needed=GIB + 1)
    monkeypatch.setattr(restore_test, "plan", lambda *_: plan)
    with pytest.raises(NoSpaceError, match="the restore test"):
        restore_test.run_test(Catalog(configured(tmp_path), FakeRun()), "point", {})


@pytest.mark.parametrize(
    ("starts", "archiving", "running", "started"),
    [([1], True, False, True), ([1, 4], True, False, False), ([1], False, False, False), ([1], True, True, False)],
)  # fmt: skip
def test_a_wal_gap_after_the_newest_backup_starts_a_new_backup(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    starts: list[int],
    archiving: bool,
    running: bool,
    started: bool,
) -> None:
    made = [
        {
            "label": f"B{n}",
            "type": "full" if n == 1 else "diff",
            "timestamp": {"start": n, "stop": n},
            "archive": {"start": segment(n), "stop": segment(n)},
            "info": {"size": 1, "repository": {}},
            "database": {"id": 1},
        }
        for n in starts
    ]
    info = [{"status": {"code": 0, "lock": {"backup": {"held": running}}}, "backup": made}]
    wal = {f"{segment(n)}-0.zst": {"time": n} for n in (1, 2, 4, 5)}
    answers = {"info": info, "repo-ls": wal, "snapshots": []}
    run = FakeRun({word: Done(0, json.dumps(answer), "") for word, answer in answers.items()})
    run.answers["check"] = Done(0 if archiving else 82, "", "")
    file = tmp_path / "backup.json"
    file.write_text(json.dumps(raw(tmp_path, textfile_directory="")))
    monkeypatch.setattr(cli, "is_primary", lambda _: True)
    monkeypatch.setattr(cli, "run", run)
    assert cli.main(["--config", str(file), "check"]) == cli.CHECK_FAILED
    assert (
        ["systemctl", "start", "--no-block", "langflow-ha-backup-run@diff.service"] in run.asked
    ) == started


@pytest.mark.parametrize("tear", TEARS)
def test_torn_records_neither_stop_the_check_nor_hide_a_failure(tmp_path: Path, tear: str) -> None:
    catalog = Catalog(configured(tmp_path, ages=[], textfile_directory=""), FakeRun())

    def torn(*names: str) -> None:
        for file in (tmp_path / name for name in names):
            file.write_bytes(TEARS[tear](file.read_bytes()))

    restore_test._record(catalog, restore_test.unfinished("first", "damaged", 1.0))
    torn("proofs.jsonl")
    restore_test._record(catalog, restore_test.unfinished("second", "damaged", 2.0))
    (tmp_path / "damage.json").write_text('["pack 1e0d is damaged"]')
    catalog.publish()
    torn("proof.json", "damage.json", "status.json")
    status = catalog.publish()
    assert status["proof"]["point"] == "second"
    (problem,) = status["problems"]
    assert ("pack 1e0d" if tear == "padded" else "run langflow-ha-backup verify") in problem
    assert json.loads((tmp_path / "status.json").read_text())["problems"] == [problem]
