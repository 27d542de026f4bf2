from __future__ import annotations

import itertools
import json
from contextlib import nullcontext
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
from langflow_ha.node.backup import checksums, cli, restore
from langflow_ha.node.backup.model import Backup, BackupError, Kind
from langflow_ha.node.backup.postgres import Server
from langflow_ha.node.backup.repository import Target
from langflow_ha.node.backup.shell import Done

from tests.support.backup import FakeRun, raw


def test_equal_checksums_have_no_differences() -> None:
    same = {"langflow.public.flow": "3:42", "langflow.public.user": "1:7"}
    assert checksums.differences(same, dict(same)) == []


def test_every_difference_is_reported() -> None:
    claimed = {"d.s.gone": "1:1", "d.s.fewer": "3:9", "d.s.other": "2:5", "d.s.same": "0:0"}
    restored = {"d.s.fewer": "2:4", "d.s.other": "2:6", "d.s.same": "0:0", "d.s.more": "1:1"}
    assert checksums.differences(claimed, restored) == [
        "d.s.fewer: 3 rows claimed, 2 restored",
        "d.s.gone is missing in the restore",
        "d.s.more is in the restore only",
        "d.s.other: 2 rows, other content",
    ]


def test_checksum_output_is_parsed_when_a_table_name_contains_the_separator() -> None:
    assert checksums.parsed("langflow", ['public."odd|name"|4:-12']) == {
        'langflow.public."odd|name"': "4:-12"
    }


SEGMENT = "0000000100000000000000A1"


def test_a_restore_point_fails_unless_its_wal_is_archived(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    run = FakeRun({"psql": Done(0, f"{SEGMENT}\n", "")})
    checksums.mark(Server("/run", 5432, "langflow", run), "upgrade-1")
    monkeypatch.setattr(checksums, "ARCHIVE_S", 0)
    with pytest.raises(BackupError, match=f"{SEGMENT} was not archived"):
        checksums.mark(Server("/run", 5432, "langflow", run), "upgrade-1")


def test_a_restore_point_waits_while_the_archive_backlog_shrinks(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    clock = itertools.count(step=checksums.ARCHIVE_S / 2)
    fake_time = SimpleNamespace(monotonic=lambda: next(clock), sleep=lambda _: None)
    monkeypatch.setattr(checksums, "time", fake_time)
    answers = ["", SEGMENT, *(f"{SEGMENT[:-2]}{n:02X}" for n in range(0x90, 0xA2))]
    server = Server("/run", 5432, "langflow", lambda *_, **__: Done(0, answers.pop(0), ""))
    checksums.mark(server, "upgrade-1")
    assert answers == []


@pytest.mark.parametrize("archives", [True, False])
def test_catch_up_fails_only_when_a_pending_wal_segment_is_not_archived(
    monkeypatch: pytest.MonkeyPatch, archives: bool
) -> None:
    monkeypatch.setattr(checksums, "ARCHIVE_S", 0)
    run = FakeRun({"psql": Done(0, f"{SEGMENT}\n" if archives else "", "")})
    with pytest.raises(BackupError, match="not archived") if archives else nullcontext():
        checksums.catch_up(Server("/run", 5432, "langflow", run))


@pytest.mark.parametrize("name", ["", "a b", "x" * 64, "it's"])
def test_an_invalid_restore_point_name_is_rejected(
    name: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit):
        cli.main(["point", name])
    assert "use up to 63 of letters" in capsys.readouterr().err


def test_a_replica_creates_no_restore_point(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "backup.json"
    file.write_text(json.dumps(raw(tmp_path)), "utf-8")
    monkeypatch.setattr(cli, "is_primary", lambda _: False)
    assert cli.main(["--config", str(file), "point", "upgrade-1"]) == 0
    assert json.loads(capsys.readouterr().out)["point"] == ""


def test_a_restore_point_names_the_backup_that_a_restore_starts_from(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    """A later backup would be newer than the restore point, so it could not be recovered to it."""
    file = tmp_path / "backup.json"
    file.write_text(json.dumps(raw(tmp_path)), "utf-8")
    marked: list[str] = []
    backup = Backup(Kind.DATABASE, "20261122-020005F", 1.0, 1, 1)
    plan = restore.Plan(backup, Target("default", ""), "/x", 1, (), 1)
    monkeypatch.setattr(cli, "is_primary", lambda _: True)
    monkeypatch.setattr(restore, "plan", lambda *_: plan)
    monkeypatch.setattr(checksums, "mark", lambda _, name: marked.append(name))
    assert cli.main(["--config", str(file), "point", "upgrade-1"]) == 0
    assert json.loads(capsys.readouterr().out) == {"point": "upgrade-1", "backup": backup.label}
    assert marked == ["upgrade-1"]
    monkeypatch.setattr(restore, "plan", lambda *_: replace(plan, refusals=("no room",)))
    assert cli.main(["--config", str(file), "point", "upgrade-2"]) == 1
    assert marked == ["upgrade-1"], "a refused restore point must not be marked for a rollback"
