"""After a promotion the backups resume, and only abandoned timelines leave the archive."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
from langflow_ha.node.backup import cli, promotion
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.shell import Done

from tests.support.backup import FakeRun, configured, raw

FOLLOWED = 1000
SEGMENT = "17-1/0000000{0}00000000/0000000{0}0000000000000007{1}-0a.zst"
OLD = {SEGMENT.format(2, ""): 10, "17-1/00000002.history": 10, "archive.info": 1}
COLLIDING = {
    SEGMENT.format(2, ".partial"): 20,
    SEGMENT.format(3, ""): 20,
    SEGMENT.format(4, ""): 30,
    "17-1/00000004.history": 30,
}
OWN = {"17-1/00000003.history": 20, SEGMENT.format(3, "").replace("7-0a", "9-0b"): FOLLOWED + 1}


def test_only_older_files_from_the_new_timeline_on_are_abandoned() -> None:
    assert promotion.abandoned(OLD | COLLIDING | OWN, 3, FOLLOWED) == sorted(COLLIDING)
    assert promotion.abandoned(OLD | COLLIDING | OWN, 5, FOLLOWED) == []


def node(tmp_path: Path, patch: pytest.MonkeyPatch, role: str, backups: dict[int, int]) -> FakeRun:
    """Return the runner of a node on timeline 3. `backups` maps the timeline of each full backup to its time."""
    made = [
        {
            "label": f"F{timeline}",
            "type": "full",
            "timestamp": {"start": at, "stop": at},
            "archive": {"start": f"{timeline:08X}{7:016X}", "stop": ""},
            "info": {"size": 1, "repository": {}},
            "database": {"id": 1},
        }
        for timeline, at in backups.items()
    ]
    answers = {
        "info": [{"status": {"code": 0 if backups else 1}, "backup": made}],
        "repo-ls": {path: {"time": at} for path, at in (OLD | COLLIDING | OWN).items()},
        "snapshots": [],
    }
    run = FakeRun({word: Done(0, json.dumps(answer), "") for word, answer in answers.items()})
    run.answers["psql"] = Done(0, f"{3:08X}{9:016X}\n", "")
    patch.setattr("langflow_ha.node.backup.postgres._is", lambda _, asked: asked == role)
    # The fake answers every query with the segment's name, which would count as a backlog.
    patch.setattr("langflow_ha.node.backup.checksums.await_backlog", lambda _: None)
    patch.setattr(promotion, "STANDBY_MARKER", tmp_path / "standby")
    return run


def dated(file: Path, at: int) -> Path:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.touch()
    os.utime(file, (at, at))
    return file


def resume(tmp_path: Path, run: FakeRun) -> list[str]:
    """Return the commands that changed something."""
    list(promotion.resume(Catalog(configured(tmp_path, textfile_directory=""), run)))
    changing = {"repo-rm", "backup", "expire", "start"}
    return [" ".join(argv[2:4]) for argv in run.asked if changing & set(argv)]


@pytest.mark.parametrize("born", [FOLLOWED + 1, FOLLOWED - 1])
def test_a_promoted_primary_backs_up_and_deletes_only_for_a_new_timeline(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, born: int
) -> None:
    run = node(tmp_path, monkeypatch, "primary", {2: 10, 4: 30})
    dated(tmp_path / "followed", FOLLOWED)
    dated(tmp_path / "data/pg_wal/00000003.history", born)
    deleted = [f"repo-rm archive/blue/{path}" for path in sorted(COLLIDING)]
    full, flows = "backup --type=full", "--no-block langflow-ha-backup-run@flows.service"
    wanted = [*deleted, full, "expire --set=F4", flows] if born > FOLLOWED else [full, flows]
    assert resume(tmp_path, run) == wanted
    assert resume(tmp_path, FakeRun()) == []


@pytest.mark.parametrize("role", ["standby-leader", "replica", "primary", "stopped"])
def test_only_a_node_in_recovery_records_that_it_follows(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, role: str
) -> None:
    run = node(tmp_path, monkeypatch, role, {})
    (tmp_path / "standby").touch()
    assert resume(tmp_path, run) == []
    assert (tmp_path / "followed").exists() == (role in ("standby-leader", "replica"))


@pytest.mark.parametrize("at", [FOLLOWED - 1, FOLLOWED + 1])
def test_a_replica_keeps_its_follower_marker_until_a_newer_full_backup(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, at: int
) -> None:
    stamp = dated(tmp_path / "followed", FOLLOWED)
    assert resume(tmp_path, node(tmp_path, monkeypatch, "replica", {2: at})) == []
    assert stamp.exists() == (at < FOLLOWED)


def test_the_standby_leader_creates_the_stanza_without_a_primary(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    run = node(tmp_path, monkeypatch, "standby-leader", {})
    monkeypatch.setattr(cli, "run", run)
    file = tmp_path / "backup.json"
    file.write_text(json.dumps(raw(tmp_path)))
    assert cli.main(["--config", str(file), "init"]) == cli.OK
    assert ["pgbackrest", "--stanza=blue", "stanza-create", "--no-online"] in run.asked
