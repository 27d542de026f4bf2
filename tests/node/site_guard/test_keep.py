"""The copy that a rejoin dumps has every row of a killed server, on a real PostgreSQL."""

import os
import shutil
import subprocess
import tempfile
from contextlib import ExitStack
from dataclasses import replace
from pathlib import Path

import pytest
from langflow_ha.node.site_guard import keep

from tests.support.real_postgresql import query
from tests.support.site_guard import config

USER = "nobody" if os.geteuid() == 0 else None


@pytest.fixture
def home(monkeypatch, postgresql_server):
    """A directory for servers, which run as the user of the test's PostgreSQL."""
    programs = Path(dict(query(postgresql_server, "TABLE pg_config"))["BINDIR"])
    libraries = ":".join(map(str, programs.parents[2].glob("*-linux-gnu")))
    environment = {"LD_LIBRARY_PATH": libraries, "PGUSER": "test"}

    def program(_, name, *arguments):
        options = {"user": USER, "cwd": "/", "env": environment, "text": True, "timeout": 120}
        return subprocess.check_output([programs / name, *arguments], **options).strip()

    chown = shutil.chown
    monkeypatch.setattr(shutil, "chown", lambda path, *_: chown(path, USER or os.geteuid()))
    monkeypatch.setattr(keep, "program", program)
    monkeypatch.setattr(keep, "RESERVE_BYTES", 0)
    monkeypatch.setattr(keep, "_SETTINGS", keep._SETTINGS + "fsync = off\n")
    with tempfile.TemporaryDirectory() as directory:
        shutil.chown(directory)
        yield Path(directory)


def url(sockets):
    return f"postgresql://test@/postgres?host={sockets}"


def test_rows_since_a_recent_promotion_are_kept(home, postgresql_server):
    writer, standby = home / "writer", home / "standby"
    with ExitStack() as running:
        for data, port, source in ((writer, 5432, postgresql_server), (standby, 5433, url(home))):
            keep.program(None, "pg_basebackup", "-RN", "-cfast", "-d", source, "-D", data)
            options = f"-F -h '' -k {home} -p {port} -c synchronous_standby_names=walreceiver"
            options += " -c wal_retrieve_retry_interval=100"
            keep.program(None, "pg_ctl", "start", "-D", data, "-l", home / "log", "-o", options)
            running.callback(keep.program, None, "pg_ctl", "stop", "-mimmediate", "-D", data)
        keep.program(None, "pg_ctl", "promote", "-D", writer)
        keep.program(None, "psql", "-X", url(home), "-c", "CREATE TABLE newest AS SELECT 7")
    # A standby also fetches the history of a restored writer, which it cannot follow.
    (standby / "pg_wal/00000003.history").write_text("1\t0/1000000\trestore\n")
    for data in (writer, standby):
        node = replace(config("south"), data_directory=str(data))
        with keep._server_on_a_copy(node, home) as sockets:
            assert query(url(sockets), "TABLE newest") == [(7,)]
