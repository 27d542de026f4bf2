"""Dump, restore and read an old instance's database, with a real PostgreSQL."""

import os
import subprocess
from pathlib import Path

import pytest

from tests.roles.adopt.test_judge import CLUSTER, MARK, ROLE, WANTED, adopt, load
from tests.support.real_postgresql import UNPACKED, query

dumps = load(ROLE / "library/adopt_dump.py")
restores = load(ROLE / "library/adopt_restore.py")

NAME = "o'Brien\t😀\n\\.\n"
SCHEMA = """
DROP SCHEMA IF EXISTS public, reports CASCADE;
CREATE SCHEMA public;
CREATE TABLE alembic_version AS SELECT 'r2' AS version_num;
CREATE TABLE "user" (username text, password text, is_superuser bool, last_login_at timestamp);
INSERT INTO "user" VALUES (%s, 'x', false, now()), ('langflow', 'x', true, now());
CREATE TABLE knowledge_base (id int);
"""
USERS = 'SELECT * FROM "user" ORDER BY 1'
OLD, COPY = "postgresql:///adopt_old", "postgresql:///adopt_copy"


@pytest.fixture(scope="module", autouse=True)
def server(postgresql_server):
    usr = UNPACKED if UNPACKED.exists() else Path("/usr")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("PATH", str(max(usr.glob("lib/postgresql/*/bin"))), prepend=":")
        patch.setenv("LD_LIBRARY_PATH", ":".join(map(str, usr.glob("lib/*-linux-gnu"))))
        patch.setenv("PGHOST", postgresql_server.partition("host=")[2])
        patch.setenv("PGUSER", "test")
        restores.sql(
            """CREATE DATABASE adopt_old; CREATE ROLE langflow; CREATE ROLE rotated LOGIN IN ROLE langflow;
            CREATE ROLE reader LOGIN IN ROLE pg_read_all_data"""
        )
        yield
        restores.drop("adopt_copy", MARK)
        restores.sql("DROP DATABASE adopt_old WITH (FORCE); DROP ROLE reader, rotated, langflow")


@pytest.fixture
def dump(tmp_path):
    query(OLD, SCHEMA, [NAME])
    return tmp_path / "dump"


def restore(dump, name="adopt_copy"):
    return restores.restore(str(dump), name, MARK, "rotated")


@pytest.mark.parametrize("kind", ["url", "command", "file"])
def test_each_source_arrives_whole_and_belongs_to_langflow(dump, kind):
    query(OLD, "CREATE EXTENSION pg_buffercache; CREATE SCHEMA reports CREATE TABLE sales (id int)")
    sources = {
        "url": "postgresql+psycopg://reader:unused@/adopt_old",
        "command": ["pg_dump", "-Fc", OLD],
        "file": f"{dump}.given",
    }
    if kind == "file":
        subprocess.run(["pg_dump", "-Fc", "-f", sources["file"], OLD], check=True)
    dumps.dump(dump, **{kind: sources[kind]})
    assert dump.stat().st_mode & 0o777 == 0o600
    assert restore(dump) == ["reports"]
    assert query(COPY, USERS) == query(OLD, USERS)
    assert set(query(COPY, "SELECT tableowner FROM pg_tables WHERE schemaname = 'public'")) == {
        ("langflow",)
    }


def test_validation_changes_only_the_copy_and_refuses_schema_drift(dump, monkeypatch):
    before = query(OLD, USERS)
    dumps.dump(dump, OLD)
    restore(dump)
    cluster = adopt.replace(CLUSTER, users=(), superuser="langflow")
    monkeypatch.setattr(adopt, "known_revisions", lambda: (cluster.known, "r2"))
    monkeypatch.setattr(adopt, "read_cluster", lambda *_: cluster)
    monkeypatch.setattr(adopt, "password_check", lambda _: lambda _: False)
    monkeypatch.setattr(adopt, "schema_drift", lambda url: f"an index in {url}")
    monkeypatch.setenv("LANGFLOW_DATABASE_URL", "postgresql://rotated@/langflow")
    monkeypatch.setenv("LANGFLOW_SUPERUSER_PASSWORD", "")
    monkeypatch.setenv("LANGFLOW_STORAGE_TYPE", "s3")
    (refusal,) = adopt.run_judge(dump.parent, WANTED, "adopt_copy")["refusals"]
    assert refusal.endswith("an index in postgresql://rotated@/adopt_copy")
    assert [user.name for user in adopt.read_copy(COPY, "", bool).users if user.signed_in] == [NAME]
    assert query(OLD, USERS) == before


@pytest.mark.parametrize(
    "url",
    [
        "postgres://ann:p%40ss@db/x?sslmode=require",
        "postgresql://ann@db/x?password=p%40ss&sslmode=require",
    ],
)
def test_the_password_is_not_an_argument(url):
    options, environment = dumps.login(url)
    assert options[1:] == ["--dbname=postgresql://db/x?sslmode=require", "--username=ann"]
    assert environment["PGPASSWORD"] == "p@ss"


@pytest.mark.parametrize(
    ("source", "reason"),
    [
        ({"url": "postgresql://ann:p@ss@/x"}, "use the form"),
        ({"url": "postgresql:///missing"}, "exit code 1.*missing"),
        ({"command": ["pg_dump", OLD]}, "--format=custom"),
        ({"command": ["no-such-program"]}, "has no program"),
        ({"file": "/no/such/file"}, "not a file on the old host"),
    ],
)
def test_a_bad_source_is_refused(dump, source, reason):
    with pytest.raises(dumps.DumpError, match=reason):
        dumps.dump(dump, **source)


def test_a_dump_stops_before_the_disk_is_full(dump, monkeypatch):
    monkeypatch.setattr(dumps, "RESERVE", 1 << 60)
    with pytest.raises(dumps.DumpError, match="adopt_source_work_directory"):
        dumps.dump(dump, OLD)


@pytest.mark.parametrize(
    ("option", "end", "reason"),
    [("-w", -20, "damaged"), ("-w", 100, "damaged"), ("--schema-only", None, "whole database")],
)
def test_a_partial_dump_is_refused_before_a_database_is_created(dump, option, end, reason):
    dump.write_bytes(subprocess.check_output(["pg_dump", "-Fc", option, OLD])[:end])
    with pytest.raises(restores.RestoreError, match=reason):
        restore(dump, "never")
    assert not query(OLD, "SELECT 1 FROM pg_database WHERE datname = 'never'")


def test_a_newer_server_a_full_disk_and_an_unmarked_database_are_refused(dump):
    dumps.dump(dump, OLD)
    contents = restores.run("pg_restore", "--list", str(dump))
    assert "the cluster on 12" in restores.refusal(contents, 12, 0, 1 << 40)
    assert "needs 456 MiB" in restores.refusal(contents, 99, 100 << 20, 455 << 20)
    with pytest.raises(restores.RestoreError, match="rename or drop"):
        restore(dump, "adopt_old")
    assert len(query(OLD, USERS)) == 2


def test_the_restore_does_not_log_in_as_the_superuser(dump):
    query(OLD, "CREATE MATERIALIZED VIEW who AS SELECT session_user::text AS name")
    dumps.dump(dump, OLD)
    restore(dump)
    assert query(COPY, "TABLE who") == [("rotated",)]


def test_a_table_that_needs_an_extension_is_named(dump):
    query(OLD, "CREATE EXTENSION cube; CREATE TABLE embeddings (value cube)")
    dumps.dump(dump, OLD)
    with pytest.raises(restores.RestoreError, match=r"--exclude-table.*public\.embeddings"):
        restore(dump)


def test_a_remaining_client_is_refused(tmp_path):
    with (
        adopt.closing(adopt._connect(OLD)),
        pytest.raises(dumps.DumpError, match=r"\(a session of test\)"),
    ):
        dumps.require_stopped(tmp_path, "postgresql://reader@/adopt_old")


def test_only_a_langflow_with_the_old_directory_counts_as_running(tmp_path):
    argv = ["sh", "-c", "echo; read line", "langflow", "run"]
    environment = os.environ | {"LANGFLOW_CONFIG_DIR": str(tmp_path)}
    with subprocess.Popen(
        argv, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as process:
        process.stdout.readline()
        assert dumps.processes(tmp_path.parent) == []
        with pytest.raises(dumps.DumpError, match=f"process {process.pid}"):
            dumps.require_stopped(tmp_path, "")
    assert dumps.processes(tmp_path) == []
