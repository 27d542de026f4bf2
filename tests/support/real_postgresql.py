"""A real PostgreSQL on a Unix socket, with the columns of LangFlow's job tables that the kit uses."""

import signal
import subprocess
import time
from contextlib import closing, contextmanager
from pathlib import Path

import psycopg2
import pytest
from langflow_ha import ROOT
from langflow_ha.dev.rig.backends import installation
from langflow_ha.inside.state import schema

UNPACKED = ROOT / ".cache/postgresql/usr"
SCHEMA = """
DROP SCHEMA public CASCADE;
CREATE SCHEMA public;
CREATE TYPE job_status_enum AS ENUM
  ('queued', 'in_progress', 'completed', 'failed', 'cancelled', 'timed_out', 'suspended');
CREATE TYPE job_type_enum AS ENUM ('workflow', 'ingestion', 'evaluation');
CREATE TYPE execution_signal_type_enum AS ENUM ('stop', 'pause', 'resume');
CREATE TABLE "user" (id uuid PRIMARY KEY, username varchar NOT NULL,
  password varchar NOT NULL DEFAULT '', is_active boolean NOT NULL DEFAULT true, is_superuser boolean NOT NULL DEFAULT false);
CREATE TABLE apikey (
  id uuid PRIMARY KEY, user_id uuid NOT NULL, name varchar, is_active boolean NOT NULL DEFAULT true,
  created_at timestamptz NOT NULL DEFAULT now(), last_used_at timestamptz, expires_at timestamptz);
CREATE TABLE flow (id uuid PRIMARY KEY, name varchar NOT NULL, endpoint_name varchar, user_id uuid, data json, access_type varchar);
CREATE TABLE job (
  job_id uuid PRIMARY KEY, flow_id uuid NOT NULL, status job_status_enum NOT NULL,
  created_timestamp timestamptz NOT NULL, finished_timestamp timestamptz, type job_type_enum, user_id uuid,
  dedupe_key varchar, job_metadata jsonb, result jsonb, error jsonb);
CREATE INDEX ON job (status, created_timestamp);
CREATE TABLE message (id uuid PRIMARY KEY, run_id uuid);
CREATE TABLE job_events (
  id uuid PRIMARY KEY, job_id uuid NOT NULL, seq integer NOT NULL, event_type varchar NOT NULL, payload jsonb,
  created_at timestamptz NOT NULL, UNIQUE (job_id, seq));
CREATE TABLE execution_signals (
  id uuid PRIMARY KEY, job_id uuid NOT NULL, signal_type execution_signal_type_enum NOT NULL, data jsonb,
  created_at timestamptz NOT NULL, consumed_at timestamptz);
CREATE TABLE job_checkpoints (
  id uuid PRIMARY KEY, job_id uuid NOT NULL, kind varchar NOT NULL, blob text NOT NULL,
  created_at timestamptz NOT NULL, updated_at timestamptz NOT NULL, UNIQUE (job_id, kind));
"""


def query(url, statement, parameters=None):
    with closing(psycopg2.connect(url)) as connection, connection, connection.cursor() as cursor:
        cursor.execute(statement, parameters)
        return cursor.fetchall() if cursor.description else []


def psql_command():
    usr = UNPACKED if UNPACKED.exists() else Path("/usr")
    libraries = ":".join(map(str, usr.glob("lib/*-linux-gnu")))
    program = max(usr.glob("lib/postgresql/*/bin/psql"))
    return ["env", f"LD_LIBRARY_PATH={libraries}", str(program), "-XqtA", "-vON_ERROR_STOP=1"]


def psql(url, script):
    return subprocess.check_output([*psql_command(), url], input=script, text=True).strip()


def wait_for_start(url):
    deadline = time.monotonic() + 120
    while True:
        try:
            return query(url, "SELECT 1")
        except psycopg2.OperationalError as error:
            if time.monotonic() > deadline:
                pytest.fail(f"PostgreSQL did not start: {error}")
            time.sleep(0.05)


@contextmanager
def running(data, options):
    argv = ["postgres", "-F", "-D", data, "-h", "", "-k", options["cwd"]]
    with subprocess.Popen(argv, **options) as server:
        try:
            url = f"postgresql://test@/postgres?host={options['cwd']}"
            wait_for_start(url)
            yield url
        finally:
            server.send_signal(signal.SIGINT)


@pytest.fixture(scope="session")
def postgresql_server():
    with installation() as options:
        subprocess.run(
            ["initdb", "-N", "-Atrust", "-Utest", "-EUTF8", "data"], check=True, **options
        )
        with running("data", options) as url:
            yield url


@pytest.fixture
def job_database(postgresql_server):
    others = "backend_type = 'client backend' AND pid <> pg_backend_pid()"
    query(
        postgresql_server, f"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE {others}"
    )
    query(postgresql_server, SCHEMA)
    return postgresql_server


def migrate(url, *migrations):
    """Return whether the kit's schema had to be changed."""
    with closing(psycopg2.connect(url)) as connection, connection.cursor() as cursor:
        connection.autocommit = True
        return schema.migrate(cursor, *migrations)
