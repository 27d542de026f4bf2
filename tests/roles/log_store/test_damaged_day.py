"""The daily partition that VictoriaLogs reports as damaged is set aside."""

from __future__ import annotations

import os
import subprocess

import pytest
from langflow_ha import ROOT

FILE = "/var/lib/langflow-ha-logs/partitions/20260102/datadb/parts.json"


@pytest.mark.parametrize(
    ("level", "message", "left"),
    [
        ("panic", f"FATAL: cannot parse {FILE}: unexpected end of JSON input", []),
        ("panic", f"BUG: off=0 is out of allowed range [0...-9] for len(p)=18 in file {FILE}", []),
        ("panic", f"FATAL: cannot write {FILE}: no space left on device", ["20260102"]),
        ("warn", f"cannot parse query {FILE}", ["20260102"]),
    ],
)
def test_partition_is_set_aside_only_after_a_corruption_panic(tmp_path, level, message, left):
    for day in ("20260101", "20260102"):
        (tmp_path / "partitions" / day).mkdir(parents=True)
    stubs = {
        "journalctl": f"""echo '{{"level":"{level}","msg":"{message}"}}'""",
        "setpriv": 'shift 3; "$@"',
    }
    for name, text in stubs.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{text}\n")
        (tmp_path / name).chmod(0o755)
    unit = {"SERVICE_RESULT": "exit-code", "INVOCATION_ID": "1", "STATE_DIRECTORY": str(tmp_path)}
    subprocess.run(
        [ROOT / "roles/log_store/files/set-aside-damaged-day"],
        env=unit | {"PATH": f"{tmp_path}:{os.environ['PATH']}"},
        check=True,
    )
    assert sorted(day.name for day in (tmp_path / "partitions").iterdir()) == ["20260101", *left]
    assert (tmp_path / "20260102.damaged").exists() == (not left)
