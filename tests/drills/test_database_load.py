"""The client load for database-only clusters, against fake nodes."""

from __future__ import annotations

import asyncio
import json
import subprocess
import sys
import time
from collections.abc import AsyncIterator
from pathlib import Path

import pytest
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.drills.clients.database_load import ALL_ROWS, DatabaseLoad, parse
from langflow_ha.node import archive

NAMES = ("n1", "n2", "n3")


class FakeNodes:
    """n2 is the primary; n1 cannot be reached."""

    def __init__(self) -> None:
        self.rows: list[str] = []
        self.loses_writes = False
        self.dropped = False
        self.primary = "n2"

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        if node.name == "n1":
            raise RemoteError("n1: no answer")
        if node.name != self.primary:
            return Completed(0, "", "") if "select" in script else Completed(1, "", "read-only")
        self.dropped = self.dropped or "drop table" in script
        return Completed(0, "".join(f"{row}\n" for row in self.rows), "")

    async def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        yield "Welcome to this host\n"
        while node.name == self.primary:
            row = f"row-{len(self.rows)}"
            if not self.loses_writes or not self.rows:
                self.rows.append(row)
            now = time.time()
            yield json.dumps({"start": now - 0.01, "end": now, "id": row})
            await asyncio.sleep(0.01)

    async def power_off(self, node: Node) -> float:
        raise NotImplementedError

    async def power_on(self, node: Node) -> None:
        raise NotImplementedError


def make_load(remote: FakeNodes) -> DatabaseLoad:
    groups = frozenset({"etcd", "postgresql"})
    nodes = tuple(Node(n, n, n, groups, ("ssh", n), sudo=False) for n in NAMES)
    site = Site(
        "t", Path("/x"), nodes, "192.0.2.1", "", "https://192.0.2.1", None, "admin", {},
        production=False, mode="active_active", lab=None,
    )  # fmt: skip
    return DatabaseLoad(site, remote)


async def run_briefly(load: DatabaseLoad) -> None:
    load.start(("sql",))
    while len(load.requests) < 5:
        await asyncio.sleep(0.01)
    await load.stop()


def test_acknowledged_rows_are_verified_and_the_table_is_dropped() -> None:
    remote = FakeNodes()
    load = make_load(remote)
    asyncio.run(run_briefly(load))
    assert {request.server for request in load.requests} == {"n2"}
    assert {request.cls for request in load.requests} == {"sql"}
    assert asyncio.run(load.missing()) == []
    asyncio.run(load.clean(load.acknowledged))
    assert remote.dropped


def test_a_lost_row_is_detected() -> None:
    remote = FakeNodes()
    remote.loses_writes = True
    load = make_load(remote)
    asyncio.run(run_briefly(load))
    assert {write.id for write in asyncio.run(load.missing())} == {"row-1"}


def test_verification_fails_without_a_primary() -> None:
    remote = FakeNodes()
    load = make_load(remote)
    asyncio.run(run_briefly(load))
    remote.primary = ""
    with pytest.raises(RemoteError, match="no primary answers: n3"):
        asyncio.run(load.missing())


def test_verification_query_excludes_standbys() -> None:
    assert "not pg_is_in_recovery()" in ALL_ROWS


def test_only_commit_lines_are_parsed() -> None:
    assert parse("Last login: yesterday") is None
    assert parse('{"at": 1}') is None
    assert parse('{"id": "a", "start": 1, "end": 2.5}') == ("a", 1.0, 2.5)


DRIVER = """\
import itertools
class Error(Exception): pass
state = itertools.count()
class Cursor:
    def __enter__(self): return self
    def __exit__(self, *_): pass
    def execute(self, statement, values=()):
        self.statement = statement
        if "insert" in statement and next(state) == 2:
            with open("failed", "w") as file: file.write(values[0])
            raise Error("read-only")
    def fetchone(self): return [False]
class Connection:
    autocommit = False
    def cursor(self): return Cursor()
    def close(self): pass
def connect(**_): return Connection()
"""


def test_writer_continues_after_a_failed_insert_and_does_not_report_it(tmp_path: Path) -> None:
    (tmp_path / "psycopg2.py").write_text(DRIVER)
    # The test must not switch to the postgres user.
    stay = "import os, pwd, unittest.mock as m; pwd.getpwnam = os.setgroups = os.setgid = os.setuid = m.Mock()"
    source = f"{stay}\n{archive.as_source('drill-writer')}"
    options = json.dumps({"create": "create", "insert": "insert", "interval_s": 0.01})
    process = subprocess.Popen(
        [sys.executable, "-u", "-", options],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd=tmp_path,
        env={"PYTHONPATH": str(tmp_path)},
    )  # fmt: skip
    assert process.stdin is not None
    assert process.stdout is not None
    process.stdin.write(source)
    process.stdin.close()
    commits = [parse(process.stdout.readline()) for _ in range(5)]
    process.kill()
    process.wait()
    rows = [commit[0] for commit in commits if commit]
    assert len(set(rows)) == 5
    assert (tmp_path / "failed").read_text() not in rows
    ends = [commit[2] for commit in commits if commit]
    assert ends == sorted(ends)
    assert abs(ends[-1] - time.time()) < 5
