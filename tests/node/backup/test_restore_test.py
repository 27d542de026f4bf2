"""LangFlow's own integrity check of a restored database, as part of the restore test."""

from __future__ import annotations

import io
import json
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.node.backup import catalog, cli, restore_test
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.restore_test import Result, run_integrity_check
from langflow_ha.node.backup.shell import Done

from tests.support.backup import FakeRun, configured, raw

OLD = "│ No such command 'check-integrity'. │"


@pytest.fixture
def settings(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    file = tmp_path / "langflow.env"
    file.write_text("LANGFLOW_DATABASE_URL=postgresql://langflow:x@127.0.0.1:5432/langflow\n")
    admin = tmp_path / "langflow-admin"
    admin.touch()
    monkeypatch.setattr(restore_test, "ENVIRONMENT", file)
    monkeypatch.setattr(restore_test, "ADMIN", str(admin))
    return file


@pytest.mark.parametrize(
    ("answer", "verdict"),
    [
        (Done(0, "clean", ""), ""),
        (Done(1, "2 flows without an owner", ""), "2 flows without an owner"),
        (Done(3, "", ""), "exit 3"),
        (Done(2, "", OLD), None),
    ],
)
def test_the_integrity_check_runs_against_the_scratch_server(
    tmp_path: Path, settings: Path, answer: Done, verdict: str | None
) -> None:
    environments: list[str] = []

    def run(argv: Sequence[str], **_: Any) -> Done:
        environments.append(Path(argv[2]).read_text())
        assert list(argv[3:]) == ["--low-priority", "check-integrity"]
        return answer

    assert run_integrity_check(Catalog(configured(tmp_path), run)) == verdict
    assert environments == [settings.read_text().replace(":5432/", ":5499/")]
    assert not (tmp_path / "integrity.env").exists(), (
        "the file with the database password must be removed"
    )


@pytest.mark.parametrize("absent", ["langflow.env", "langflow-admin"])
def test_a_node_without_langflow_skips_the_integrity_check(
    tmp_path: Path, settings: Path, absent: str
) -> None:
    (settings.parent / absent).unlink()
    run = FakeRun({})
    assert run_integrity_check(Catalog(configured(tmp_path), run)) is None
    assert run.asked == []


def test_a_restore_test_that_cannot_run_is_recorded_as_failed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    file = tmp_path / "backup.json"
    file.write_text(json.dumps(raw(tmp_path, ages=[])), "utf-8")

    def broken(*_: object) -> None:
        raise BackupError("restoring: the backup is damaged")

    monkeypatch.setattr(restore_test, "run_test", broken)
    monkeypatch.setattr(catalog, "is_primary", lambda _: False)
    monkeypatch.setattr(sys, "stdin", io.StringIO("{}"))
    assert cli.main(["--config", str(file), "prove", "--point=p"]) == cli.FAILED
    assert "the backup is damaged" in capsys.readouterr().err
    written = (tmp_path / "langflow_ha_backup.prom").read_text("utf-8")
    assert "\nlangflow_backup_verify_success 0\n" in written
    assert "\nlangflow_backup_verify_timestamp_seconds " in written
    assert "verify_size_bytes" not in written, "nothing was restored"
    (line,) = (tmp_path / "proofs.jsonl").read_text("utf-8").splitlines()
    assert json.loads(line)["differences"] == ["restoring: the backup is damaged"]


@pytest.mark.parametrize(("verdict", "passed"), [("", True), (None, True), ("broken", False)])
def test_only_a_failed_integrity_check_fails_the_test_not_a_skipped_one(
    verdict: str | None, passed: bool
) -> None:
    data = Result("point", "B1", 6, 10, 1000, 1.0, (), verdict).as_data(0)
    assert data["passed"] is passed
    assert data["integrity"].startswith(("clean", "broken", "not run"))
