from __future__ import annotations

import json
import os
import shutil
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import pytest
from langflow_ha.node.backup import create, restore, sources
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.config import parse
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import Server
from langflow_ha.node.backup.shell import Done
from langflow_ha.node.backup.sources import Files
from langflow_ha.node.lib.strict import ConfigError

from tests.support.backup import FakeRun, configured, raw

ID = "11111111-1111-1111-1111-111111111111"
FLOW = {
    "id": ID,
    "name": "Über flow / one",
    "folder_id": "22222222-2222-2222-2222-222222222222",
    "project": "My Project!",
    "user": "admin",
    "user_id": ID,
    "data": {"nodes": []},
    "updated_at": "2026-11-24T00:00:00",
}
FILE = f"my-project-22222222/{ID}.json"


@dataclass
class Script:
    """A fake server that answers each script with fixed lines and records the scripts."""

    answers: list[list[str]]
    scripts: list[str] = field(default_factory=list)

    def lines(self, script: str, name: str = "postgres") -> list[str]:
        self.scripts.append(script)
        return self.answers.pop(0)

    def stream(self, query: str, name: str, each_row: Callable[[str], None]) -> None:
        for row in self.lines(query, name):
            each_row(row)


def server(*answers: list[str]) -> tuple[Server, Script]:
    script = Script(list(answers))
    return cast(Server, script), script


def test_a_flow_keeps_its_file_when_it_is_renamed() -> None:
    assert sources.flow_path(FLOW) == FILE
    assert sources.flow_path(FLOW | {"name": "other"}) == FILE
    assert sources.flow_path({"id": "a", "folder_id": None, "project": None}) == "none/a.json"


@pytest.mark.parametrize("key", ["id", "folder_id", "project"])
def test_no_flow_is_written_outside_the_export(key: str) -> None:
    """The owner of the tables can set an id to any text."""
    path = Path(sources.flow_path(FLOW | {key: "../../../etc/x"}))
    assert len(path.parts) == 2
    assert ".." not in path.parts


def test_export_writes_only_changed_flows_and_removes_deleted_ones(tmp_path: Path) -> None:
    other = FLOW | {"id": "33333333-3333-3333-3333-333333333333"}
    lines = [json.dumps(FLOW), json.dumps(other)]
    database, _ = server(lines, [lines[0]])
    assert sources.export_flows(database, "langflow", tmp_path, "1.13.0") == 2
    file = tmp_path / FILE
    before = file.stat()
    assert json.loads(file.read_text("utf-8"))["name"] == "Über flow / one"
    assert "Über" in file.read_text("utf-8")
    assert before.st_mode & 0o777 == 0o600
    assert sources.export_flows(database, "langflow", tmp_path, "1.13.0") == 1
    assert file.stat().st_ino == before.st_ino
    assert [path.name for path in tmp_path.rglob("*.json")] == [f"{ID}.json"]


def test_a_restored_flow_keeps_its_id_but_not_its_old_timestamp(tmp_path: Path) -> None:
    database, script = server([])
    known = ["id", "name", "data", "updated_at", "version_token", "newer"]
    sources.write_flow(database, "langflow", FLOW, known)
    written = script.scripts[-1]
    assert 'INSERT INTO flow ("id", "name", "data", updated_at, version_token)' in written
    assert 'DO UPDATE SET "name" = EXCLUDED."name", "data" = EXCLUDED."data", ' in written
    assert "2026-11-24T00:00:00" not in written


@pytest.mark.parametrize("gone", [True, False])
def test_a_flow_whose_project_was_deleted_is_restored_to_another_project(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, gone: bool
) -> None:
    """The database would refuse a flow without its project."""
    project = {"id": ID if gone else FLOW["folder_id"], "name": "Other"}
    database, script = server(["id", "folder_id"], [], [json.dumps(project)], [])
    monkeypatch.setattr(restore, "live", lambda *_: database)
    monkeypatch.setattr(restore, "find_flow", lambda *_: dict(FLOW))
    saved = {"short_id": "S1", "tags": ["flows"], "time": "2026-11-24T02:00:00Z"}
    run = FakeRun({"snapshots": Done(0, json.dumps([saved]), "")})
    result = restore.flow(Catalog(configured(tmp_path), run), ID, None, "", write=True)
    assert (result["project"], result["moves"]) == ("Other", gone)
    assert f'"folder_id": "{project["id"]}"' in script.scripts[-1]


def test_a_column_name_cannot_inject_a_psql_command() -> None:
    column = 'x" \\! id'
    database, script = server([])
    sources.write_flow(database, "langflow", FLOW | {column: 1}, ["id", column])
    assert '"x"" \\! id"' in script.scripts[-1]
    assert (
        script.scripts[-1].count(column.replace('"', '""'))
        == script.scripts[-1].count("\\! id") - 1
    )


def test_a_flow_that_contains_the_sql_quote_delimiter_is_rejected() -> None:
    database, _ = server()
    flow = FLOW | {"name": "$lfha$; DROP TABLE flow; --"}
    with pytest.raises(BackupError, match="cannot be written back"):
        sources.write_flow(database, "langflow", flow, ["id", "name"])


@pytest.mark.parametrize(
    ("made_by", "hints", "refused"),
    [
        ("1.14.0", "dear", True),
        ("1.14.0", None, False),
        # An upgrade removed the column, so the flow is restored in the current schema.
        ("1.12.8", "dear", False),
    ],
)
def test_a_flow_from_a_newer_langflow_is_rejected_if_it_would_lose_data(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, made_by: str, hints: str | None, refused: bool
) -> None:
    columns = [*FLOW.keys() - {"project", "user"}]
    project = json.dumps({"id": ID, "name": "Other"})
    database, _ = server([json.dumps(FLOW | {"hints": hints})], columns, [], [project], [])
    sources.export_flows(database, "langflow", tmp_path / "export", made_by)
    wanted = sources.find_flow(tmp_path / "export", ID)
    monkeypatch.setattr(restore, "live", lambda *_: database)
    monkeypatch.setattr(restore, "find_flow", lambda *_: wanted)
    saved = {"short_id": "S1", "tags": ["flows"], "time": "2026-11-24T02:00:00Z"}
    catalog = Catalog(
        configured(tmp_path), FakeRun({"snapshots": Done(0, json.dumps([saved]), "")})
    )
    if refused:
        with pytest.raises(
            BackupError, match=r"1\.14\.0, and the installed 1\.13\.0 has no columns for its hints"
        ):
            restore.flow(catalog, ID, None, "", write=False)
    else:
        assert restore.flow(catalog, ID, None, "", write=True)["name"] == FLOW["name"]


def test_a_flow_missing_from_the_backup_is_an_error(tmp_path: Path) -> None:
    with pytest.raises(BackupError, match="is not in this backup"):
        sources.find_flow(tmp_path, ID)


def test_rclone_has_its_keys_in_the_environment_only(tmp_path: Path) -> None:
    run = FakeRun()
    files = Files(configured(tmp_path), run)
    files.gather()
    files.put_back()
    assert "s3cret" not in json.dumps(run.asked)
    assert run.environments[0]["RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY"] == "s3cret"
    assert run.asked[1][-2:] == ["store:langflow", str(tmp_path / "files")]
    assert run.asked[2][-2:] == [str(tmp_path / "files"), "store:langflow"]


def test_a_restore_keeps_files_newer_than_the_snapshot(tmp_path: Path) -> None:
    """`rclone sync` would delete them, although the database still refers to them."""
    run = FakeRun()
    Files(configured(tmp_path), run).put_back()
    assert run.asked[0][:3] == ["rclone", "--quiet", "copy"]


def test_a_share_is_read_and_written_as_its_owner(tmp_path: Path) -> None:
    run = FakeRun()
    owner = os.getuid()
    share = {"files_store": None, "files_directory": "/srv/langflow/files"}
    files = Files(configured(tmp_path, files_owner_id=owner, **share), run)
    files.gather()
    files.put_back()
    assert run.asked[1][-2:] == ["/srv/langflow/files", str(tmp_path / "files")]
    assert run.asked[2][-2:] == [str(tmp_path / "files"), "/srv/langflow/files"]
    assert all(argv[:2] == ["setpriv", f"--reuid={owner}"] for argv in run.asked)
    # Flow code can plant links there, so files are written as LangFlow's user without root's
    # privileges.
    overrides = [any("dac_override" in word for word in argv) for argv in run.asked]
    assert overrides == [False, True, False]


@pytest.mark.parametrize("both", [True, False])
def test_the_configuration_needs_exactly_one_of_bucket_and_directory(
    tmp_path: Path, both: bool
) -> None:
    more = {"files_directory": "/srv/langflow/files"} if both else {"files_store": None}
    with pytest.raises(ConfigError, match="set exactly one of files_directory and files_store"):
        configured(tmp_path, **more)


@pytest.mark.parametrize(
    ("job", "free", "refused"),
    [
        ("full", 799, True),
        ("full", 800, False),
        ("diff", 799, False),
        ("diff", 63, True),
        ("flows", 63, True),
    ],
)
def test_a_backup_is_refused_when_the_target_directory_lacks_disk_space(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, job: str, free: int, refused: bool
) -> None:
    stanza = {
        "status": {"code": 0},
        "db": [{"id": 1, "version": "17"}],
        "backup": [
            {
                "label": "a",
                "type": "full",
                "error": False,
                "timestamp": {"start": 1, "stop": 2},
                "archive": {"start": "0" * 24, "stop": "0" * 24},
                "info": {"size": 5000, "repository": {"delta": 800 * 2**20}},
                "database": {"id": 1},
            }
        ],
    }
    run = FakeRun({"info": Done(0, json.dumps([stanza]), "")})
    catalog = Catalog(configured(tmp_path, target_store=None, target_directory=str(tmp_path)), run)
    monkeypatch.setattr(shutil, "disk_usage", lambda _: SimpleNamespace(free=free * 2**20))
    if refused:
        with pytest.raises(BackupError, match="the target is full"):
            create.make(catalog, job)
        assert not any({"backup", "restic"} & set(argv) for argv in run.asked)
    else:
        assert "full backup a in 1 s" in create.make(catalog, job)


@pytest.mark.parametrize(
    ("changes", "told"),
    [
        ({"target_directory": "/srv"}, "set exactly one"),
        ({"target_store": None}, "set exactly one"),
        ({"ages": [{"kind": "tapes", "hours": 1}]}, "must be one of"),
        ({"ages": [{"kind": "files", "hours": 0}]}, "above 0"),
        ({"passphrase": "x"}, "unknown key"),
    ],
)
def test_an_invalid_configuration_is_rejected(
    tmp_path: Path, changes: dict[str, Any], told: str
) -> None:
    with pytest.raises(ConfigError, match=told):
        parse(raw(tmp_path, **changes))
