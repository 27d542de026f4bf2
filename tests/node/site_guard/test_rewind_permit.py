"""A standby site is rewound only while the writer's etcd shows that there was no restore."""

import subprocess
from dataclasses import replace
from pathlib import Path

import pytest
from langflow_ha import ROOT
from langflow_ha.node.site_guard import act
from langflow_ha.node.site_guard.decide import Memory, decide
from langflow_ha.node.site_guard.model import (
    DETACHED,
    FOLLOWING,
    MANUAL,
    OWN,
    PEER,
    WRITING,
    Member,
    Record,
    Register,
    Seen,
)

from tests.support.site_guard import config

WRITES = Record(1, "north", MANUAL, WRITING)
FOLLOWS = replace(WRITES, mode=FOLLOWING)


@pytest.fixture
def rewind(tmp_path, monkeypatch):
    """Run the role's scripts, with a pg_rewind that prints its arguments and a sleep that returns at once."""
    monkeypatch.setattr(act, "RUNTIME", tmp_path)
    for name in ("site-permit", "site-rewind"):
        text = (ROOT / f"roles/site_guard/templates/{name}.j2").read_text()
        for directory in ("/run/langflow-ha-site", "/usr/local/lib/langflow-ha"):
            text = text.replace(directory, str(tmp_path))
        (tmp_path / name).write_text(text.replace("sleep ", ": "))
    (tmp_path / "patroni-rewind").write_text('#!/bin/sh\nprintf %s "$*"\n')
    for script in tmp_path.iterdir():
        script.chmod(0o755)

    def run(*words):
        command = [tmp_path / "site-rewind", *words]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        return done.returncode, done.stdout

    return run


@pytest.mark.parametrize(
    ("own", "others", "permitted"),
    [
        pytest.param(FOLLOWS, {PEER: Register(WRITES)}, True, id="same epoch"),
        pytest.param(FOLLOWS, {}, False, id="cut off"),
        pytest.param(FOLLOWS, {PEER: Register(None)}, False, id="unpaired"),
        pytest.param(
            FOLLOWS, {PEER: Register(Record(2, "north", DETACHED, WRITING))}, False, id="restored"
        ),
        pytest.param(replace(WRITES, writer="south"), {}, True, id="promoted"),
    ],
)
def test_a_rewind_needs_the_writers_record(rewind, tmp_path, own, others, permitted):
    (tmp_path / "may-rewind").write_text("0\n" if permitted else f"{2**40}\n")
    south, now = config("south"), float(Path("/proc/uptime").read_text().split()[0])
    seen = Seen({OWN: Register(own), **others}, own, False, Member("replica"))
    act.control_database(south, replace(decide(south, Memory(), seen, now, 0), fence=""))
    assert rewind("-D", "data") == ((0, "-D data") if permitted else (1, ""))
    assert rewind("--help") == (0, "--help")
