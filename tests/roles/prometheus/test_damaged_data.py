"""The data that keeps a real Prometheus from starting is set aside."""

from __future__ import annotations

import os
import subprocess

import pytest
from langflow_ha import ROOT

from tests.support.monitoring import rendered
from tests.support.promtool import PROMETHEUS, PROMTOOL

UNNAMED = '"err":"opening storage failed: mmap, size 0: invalid argument"'
"""What Debian 13's Prometheus says of an empty index."""


@pytest.fixture
def data(tmp_path):
    """A data directory with two blocks."""
    (tmp_path / "samples").write_text("up 1 0\nup 1 7200\n# EOF\n")
    create = [PROMTOOL, "tsdb", "create-blocks-from", "openmetrics", "samples", "data"]
    subprocess.run(create, cwd=tmp_path, check=True)
    return tmp_path / "data"


def start(data):
    """Return the error that ends Prometheus, or an empty string if it becomes ready."""
    flags = ["--log.format=json", "--config.file=/dev/null", "--web.listen-address=127.0.0.1:0"]
    command = [PROMETHEUS, *flags, f"--storage.tsdb.path={data}"]
    line = "no output"
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True) as server:
        for line in server.stderr:
            if "Server is ready" in line:
                server.kill()
                return ""
    return line


def repair(data, error, promtool=f'{PROMTOOL} "$@"'):
    """Run the script as the unit does, and return the names of what it has set aside."""
    stubs = {"journalctl": 'echo "$ERROR"', "setpriv": 'shift 3; "$@"', "promtool": promtool}
    for name, text in stubs.items():
        (data.parent / name).write_text(f"#!/bin/sh\n{text}\n")
        (data.parent / name).chmod(0o755)
    unit = {"SERVICE_RESULT": "exit-code", "INVOCATION_ID": "1", "ERROR": error}
    subprocess.run(
        [ROOT / "roles/prometheus/files/set-aside-damaged-data", data],
        env=unit | {"PATH": f"{data.parent}:{os.environ['PATH']}"},
        check=True,
    )
    return [path.stem for path in sorted(data.glob("*.damaged"))]


@pytest.mark.parametrize(
    ("name", "length", "zeros", "count"),
    [
        ("index", 0, 0, 1),
        ("index", None, 512, 2),
        ("tombstones", 5, 0, 1),
        ("chunks/000001", 0, 512, 1),
    ],
)
def test_only_the_damaged_blocks_are_set_aside(data, name, length, zeros, count):
    blocks = sorted(data.glob("0*"))[:count]
    for block in blocks:
        (block / name).write_bytes((block / name).read_bytes()[:length] + bytes(zeros))
    assert repair(data, start(data)) == [block.name for block in blocks]
    assert start(data) == ""


def test_a_wal_with_a_torn_checkpoint_is_set_aside(data):
    (checkpoint := data / "wal/checkpoint.00000001").mkdir(parents=True)
    (checkpoint / "00000000").write_bytes(bytes.fromhex("0100ff1234"))
    (data / "wal/00000002").touch()
    assert repair(data, start(data)) == ["wal"]
    assert start(data) == ""


@pytest.mark.parametrize(
    "cause", ["permission denied", "cannot allocate memory", "too many open files"]
)
def test_an_intact_block_that_cannot_be_opened_stays(data, cause):
    block = next(data.glob("0*")).name
    error = f'"err":"opening storage failed: reloadBlocks: corrupted block {block}: {cause}"'
    assert repair(data, error) == []
    assert repair(data, UNNAMED, f"echo {cause}; exit 1") == []


def test_a_block_that_prometheus_does_not_name_is_found(data):
    block = next(data.glob("0*"))
    (block / "index").write_bytes(b"")
    assert repair(data, UNNAMED, "exit 127") == []
    assert repair(data, UNNAMED) == [block.name]
    assert start(data) == ""


@pytest.mark.parametrize(
    ("unit", "directory"),
    [("unit.conf", "metrics2"), ("langflow-ha-prometheus-long.service", "long")],
)
def test_each_unit_repairs_its_own_directory(unit, directory):
    command = f"/usr/local/sbin/langflow-ha-prometheus-repair /var/lib/prometheus/{directory}"
    assert f"ExecStopPost=-+{command}\n" in rendered("prometheus", unit)
