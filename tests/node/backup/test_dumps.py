"""Dumps of a real external PostgreSQL through the command line, with a directory in place of restic."""

import io
import json
import shutil
from datetime import UTC, datetime

import pytest
from langflow_ha.inside.state import access, logins, restore
from langflow_ha.node.backup import cli, config, shell
from langflow_ha.node.backup.external.session import locked
from langflow_ha.node.backup.restore import parsed_time
from langflow_ha.node.backup.snapshots import Snapshots, backups

from tests.support.backup import raw
from tests.support.real_postgresql import SCHEMA, query

pytest_plugins = ["tests.support.company_database"]
UNFINISHED = restore.SCRIPT
TEXT = "SET transaction_timeout = 0;\n\\.\n\\q é"


@pytest.fixture
def repository(tmp_path, monkeypatch):
    taken = []

    def save(_, kind, path, *tags, began=0.0):
        shutil.copytree(path, tmp_path / str(len(taken)))
        taken.append(
            {"short_id": len(taken), "time": datetime.now(UTC).isoformat(), "tags": [kind, *tags]}
        )

    def restore(_, label, _path, into):
        shutil.copytree(tmp_path / label, into, dirs_exist_ok=True)

    monkeypatch.setattr(Snapshots, "save", save)
    monkeypatch.setattr(Snapshots, "restore", restore)
    monkeypatch.setattr(Snapshots, "of_site", lambda _: backups(taken))
    monkeypatch.setattr("langflow_ha.node.backup.disk_space.LARGEST_RESERVE", 0)


@pytest.fixture
def tool(tmp_path, company, repository, monkeypatch, capsys):
    for program in ("psql", "pg_dump", "pg_restore"):
        company.wrap(tmp_path / program, program)
    monkeypatch.setattr(shell, "SEARCH_PATH", str(tmp_path))
    service = tmp_path / "service"
    service.write_text(
        company.rendered("database.conf.j2", backend_proxy_postgresql_port=company.port)
    )
    settings = raw(
        tmp_path, target_store=None, target_directory=str(tmp_path), passphrase_file=str(service)
    )
    external = {"service_file": str(service), "vector_database": "kb", "keep_days": 28}
    settings["database"] |= {"application": "Main-db", "external": external}
    (tmp_path / "config").write_text(json.dumps(settings))
    company.as_login(SCHEMA)
    company.as_login(
        f"DROP TABLE IF EXISTS chunk; CREATE TABLE chunk AS SELECT '{TEXT}' AS body", "kb"
    )

    def run(line, code=0, script=UNFINISHED):
        monkeypatch.setattr("sys.stdin", io.StringIO(script))
        ended = cli.main([f"--config={tmp_path}/config", *line.split()])
        output = "".join(capsys.readouterr())
        assert ended == code, output
        return output

    return run


def test_a_rollback_removes_the_newer_schema_and_keeps_what_it_replaces(tool, company):
    query(company.admin("kb"), "CREATE EXTENSION IF NOT EXISTS citext")
    company.as_login("ALTER TABLE chunk ALTER body TYPE citext", "kb")
    company.as_login(
        "INSERT INTO job VALUES (gen_random_uuid(), gen_random_uuid(), 'queued', now())"
    )
    tool("point before")
    company.as_login(
        "CREATE TYPE mood AS ENUM ('a'); CREATE TABLE newer (id serial, m mood, j uuid REFERENCES job)"
    )
    company.as_login("DELETE FROM chunk", "kb")
    tool("stage --type name --target before")
    kept = json.loads(tool("load"))["kept_aside"]
    assert company.as_login("SELECT status, to_regclass('newer'), to_regtype('mood') FROM job") == [
        ("failed", None, None)
    ]
    assert company.as_login("TABLE chunk", "kb") == [(TEXT,)]
    assert json.loads(tool("plan"))["backup"]["label"] != kept
    tool(f"stage --label {kept}")
    tool("load")
    assert company.as_login("TABLE newer") == []


def test_a_user_who_was_disabled_after_the_dump_stays_disabled(tool, company):
    company.as_login(access.TABLE + logins.TABLE + access.TRIGGERS)
    company.as_login("""INSERT INTO "user" VALUES (gen_random_uuid(), 'ann')""")
    tool("run full")
    company.as_login('UPDATE "user" SET is_active = false')
    tool("stage")
    script = UNFINISHED + access.carry([tool("query", script=access.READ)])
    report = json.loads(json.loads(tool("load", script=script))["output"].splitlines()[-1])
    assert (report["complete"], report["disabled"]) == (True, ["ann"])
    assert company.as_login('SELECT is_active FROM "user"') == [(False,)]


def test_a_torn_dump_of_one_database_changes_neither(tool, company, tmp_path):
    tool("run full")
    tool("stage")
    company.as_login("CREATE TABLE newer ()")
    dump = tmp_path / "database.restored/vector.dump"
    dump.write_bytes(dump.read_bytes()[:-20])
    assert "vector.dump" in tool("load", 1)
    assert company.as_login("TABLE newer") == []
    assert company.as_login("TABLE chunk", "kb") == [(TEXT,)]


def test_staging_reports_when_the_dump_began(tool):
    before = datetime.now(UTC).replace(microsecond=0)
    tool("run full")
    staged = json.loads(tool("stage"))
    assert before.timestamp() <= parsed_time(staged["moment"]) < staged["backup"]["at"]


def test_one_node_does_a_scheduled_job(tool, tmp_path, monkeypatch):
    monkeypatch.setenv("LANGFLOW_HA_SCHEDULED", "1")
    assert "made dump" in tool("run diff")
    assert "another node" in tool("run diff")
    with locked(config.load(tmp_path / "config").database, "verify"):
        assert "another node" in tool("verify")


def test_what_needs_the_wal_is_refused(tool):
    assert "only dumps" in tool("plan --type xid --target 7", 1)
    assert "no dump of the restore point" in tool("plan --type name --target x", 1)
    assert "is external" in tool("rehearse", 1)


def test_without_dumps_a_restore_is_refused_and_only_other_backups_are_expected(tool, tmp_path):
    tool("run full")
    settings = json.loads((tmp_path / "config").read_text())
    settings["database"]["external"]["dumps"] = False
    settings["ages"] = [{"kind": "config", "hours": 30}]
    (tmp_path / "config").write_text(json.dumps(settings))
    for line in ("run diff", "point before", "plan", "stage", "load"):
        assert "external_database_dumps is false" in tool(line, 1)
    assert tool("check", 3) == "there is no backup of the config\n"
