"""A damaged database is set aside before Grafana starts."""

from __future__ import annotations

import sqlite3
from contextlib import closing

import pytest

from tests.support.postgresql import load

script = load("grafana/repair")


@pytest.mark.parametrize(
    ("tear", "name"),
    [
        (lambda data: data, "grafana.db"),
        (lambda data: data + bytes(512), "grafana.db"),
        (lambda data: data[: len(data) // 2], "damaged-grafana.db"),
        (lambda data: bytes(len(data)), "damaged-grafana.db"),
    ],
)
def test_only_an_unreadable_database_is_renamed(tmp_path, tear, name):
    file = tmp_path / "grafana.db"
    with closing(sqlite3.connect(file)) as database:
        database.executescript("CREATE TABLE dashboard AS SELECT randomblob(100000)")
    file.write_bytes(content := tear(file.read_bytes()))
    script.repair(file)
    assert {each.name: each.read_bytes() for each in tmp_path.iterdir()} == {name: content}


def test_a_second_repair_keeps_the_first_database(tmp_path):
    contents = {b"dashboards" * 99, b"nearly empty" * 99}
    for content in contents:
        (tmp_path / "grafana.db").write_bytes(content)
        script.repair(tmp_path / "grafana.db")
    assert {each.read_bytes() for each in tmp_path.glob("damaged*")} == contents
