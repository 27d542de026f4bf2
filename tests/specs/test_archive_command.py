"""The archive command, as PostgreSQL's shell runs it."""

from __future__ import annotations

import os
import subprocess

import pytest

from tests.specs.test_wiring import hosts_of

DIFFERS, UNREACHABLE = 45, 49


@pytest.mark.parametrize(
    ("timeline", "histories", "code", "archived"),
    [
        (11, (9, 10, 11), 0, True),
        (9, (9, 10, 11), DIFFERS, True),
        (9, (9, 10, 11), UNREACHABLE, False),
        (11, (9, 10, 11), DIFFERS, False),
        (1, (), DIFFERS, False),
    ],
)
def test_only_a_differing_segment_of_an_earlier_timeline_is_skipped(
    tmp_path, timeline, histories, code, archived
):
    found, templar = next(hosts_of("standard", tmp_path))
    command = templar.template(found["postgresql_archive_command"])
    (tmp_path / "pg_wal").mkdir()
    for number in histories:
        (tmp_path / f"pg_wal/{number:08X}.history").touch()
    (tmp_path / "pgbackrest").write_text(f"#!/bin/sh\nexit {code}\n")
    (tmp_path / "pgbackrest").chmod(0o755)
    done = subprocess.run(
        ["/bin/sh", "-c", command.replace("%p", f"pg_wal/{timeline:08X}0000000000000030")],
        cwd=tmp_path,
        env={"PATH": f"{tmp_path}:{os.environ['PATH']}"},
        check=False,
    )
    assert (done.returncode == 0) == archived
