"""Flows with JSON that PostgreSQL stores as `json` but refuses as `jsonb`, on a real PostgreSQL."""

import json
from pathlib import Path
from uuid import uuid4

import pytest
from langflow_ha.node.backup import restore, shell, sources
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.model import BackupError
from langflow_ha.node.backup.postgres import Server
from langflow_ha.node.site_guard import keep

from tests.support.backup import FakeRun, configured
from tests.support.real_postgresql import UNPACKED, query

SCHEMA = """
ALTER TABLE flow ADD tags json, ADD folder_id uuid, ADD updated_at timestamp, ADD version_token uuid;
CREATE TABLE folder (id uuid, name varchar, user_id uuid);
INSERT INTO "user" VALUES (gen_random_uuid(), 'ann');
INSERT INTO folder SELECT gen_random_uuid(), 'Project', id FROM "user";
"""
NAME = "it's 😀 \\u0000"
CONTENT = "SELECT id, name, data::text, tags::text, folder_id FROM flow ORDER BY id"


def psql(url, *arguments, **options):
    usr = UNPACKED if UNPACKED.exists() else Path("/usr")
    libraries = {"LD_LIBRARY_PATH": ":".join(map(str, usr.glob("lib/*-linux-gnu")))}
    program = str(max(usr.glob("lib/postgresql/*/bin/psql")))
    return shell.run([program, *arguments, f"--dbname={url}"], environment=libraries, **options)


@pytest.fixture
def url(job_database):
    query(job_database, SCHEMA)
    return job_database


@pytest.fixture
def server(url):
    return Server("", 5432, "test", lambda argv, user, **options: psql(url, *argv[1:], **options))


def add(url, data, tags="[]"):
    flow = str(uuid4())
    insert = "INSERT INTO flow (id, name, data, tags, folder_id, user_id) SELECT %s, %s, %s, %s, id, user_id FROM folder"
    query(url, insert, (flow, NAME, data, tags))
    return flow


@pytest.mark.parametrize("text", ["a\0b", "\ud83d", "\udc00\\\0 ':x\n\\q", "\\u0000 😀"], ids=ascii)
def test_a_flow_is_exported_and_restored_unchanged(url, server, tmp_path, monkeypatch, text):
    data = {"zz": text, text: [1e22, None], "a": {}}
    flow = add(url, json.dumps(data), json.dumps([text]))
    add(url, '{\r\n"on": "several lines"\n}')
    before = query(url, CONTENT)
    assert sources.export_flows(server, "langflow", tmp_path / "export", "1.13.0") == 2

    monkeypatch.setattr(restore, "live", lambda *_: server)
    monkeypatch.setattr(restore, "find_flow", lambda *_: sources.find_flow(tmp_path, flow))
    saved = {"short_id": "S1", "tags": ["flows"], "time": "2026-11-24T02:00:00Z"}
    run = FakeRun({"snapshots": shell.Done(0, json.dumps([saved]), "")})
    query(url, "UPDATE flow SET name = 'new', data = tags, tags = data WHERE id = %s", (flow,))
    report = restore.flow(Catalog(configured(tmp_path), run), flow, None, "", write=True)
    assert query(url, CONTENT) == before
    assert json.loads(Path(report["kept_aside"]).read_text("utf-8"))["tags"] == data


@pytest.mark.parametrize(
    "loss", ["DELETE FROM folder", "UPDATE folder SET user_id = gen_random_uuid()"]
)
def test_a_flows_project_comes_back_with_it(url, server, tmp_path, monkeypatch, loss):
    flow, ((project,),) = add(url, "{}"), query(url, "SELECT id FROM folder")
    sources.export_flows(server, "langflow", tmp_path / "export", "1.13.0")
    query(url, f"DELETE FROM flow; {loss}")
    query(url, """INSERT INTO folder SELECT gen_random_uuid(), 'Another', id FROM "user" """)
    monkeypatch.setattr(restore, "live", lambda *_: server)
    monkeypatch.setattr(restore, "find_flow", lambda *_: sources.find_flow(tmp_path, flow))
    saved = {"short_id": "S1", "tags": ["flows"], "time": "2026-11-24T02:00:00Z"}
    run = FakeRun({"snapshots": shell.Done(0, json.dumps([saved]), "")})
    restore.flow(Catalog(configured(tmp_path), run), flow, None, "", write=True)
    own = "SELECT p.name, p.id = %s FROM folder p JOIN flow f ON (f.folder_id, f.user_id) = (p.id, p.user_id)"
    assert query(url, own, (project,)) == [("Project", loss.startswith("DELETE"))]


def test_an_export_of_an_earlier_kit_restores(url, server):
    add(url, '{"nodes": []}')
    before = query(url, CONTENT)
    [(flow,)] = query(url, "DELETE FROM flow f RETURNING to_jsonb(f)")
    flow |= {"project": "Project", "user": "ann"}
    sources.write_flow(server, "langflow", flow, sources.columns_here(server, "langflow"))
    assert query(url, CONTENT) == before


@pytest.mark.parametrize("data", ["9" * 5000, "[" * 11000 + "]" * 11000], ids=["long", "deep"])
def test_a_row_that_python_cannot_parse_is_exported_as_it_is(url, server, tmp_path, data):
    bad, good = add(url, data), add(url, "{}")
    assert sources.export_flows(server, "langflow", tmp_path, "1.13.0") == 2
    assert sources.find_flow(tmp_path, good)["user"] == "ann"
    assert data in (tmp_path / f"unparsed/{bad}.json").read_text("utf-8")
    with pytest.raises(BackupError, match="cannot be parsed"):
        sources.find_flow(tmp_path, bad)


def test_a_previous_writer_keeps_such_a_row(url, tmp_path, monkeypatch):
    def program(_config, _name, *arguments, into=None):
        done = psql(url, *arguments)
        assert not done.code, done.error
        return into.write(done.out.encode()) if into else done.out

    monkeypatch.setattr(keep, "program", program)
    [(fork,)] = query(url, "SELECT txid_current()")
    add(url, json.dumps(["\0\ud83d"], indent=1))
    assert keep._own_rows(None, (), fork, tmp_path, "db") == {"db.flow": 1}
    assert json.loads((tmp_path / "db.flow.jsonl").read_bytes())["data"] == ["\0\ud83d"]
