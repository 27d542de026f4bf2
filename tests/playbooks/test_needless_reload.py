"""When systemd's daemon-reload can be skipped."""

from __future__ import annotations

import runpy
import subprocess
from pathlib import Path

import pytest
from langflow_ha import ROOT

all_read = runpy.run_path(str(ROOT / "plugins/action/systemd_unit.py"))["all_read"]
LOAD = "mkdir -p units/a.d; touch units/a; touch loaded; sleep 0.05"


@pytest.mark.parametrize(
    ("afterwards", "needless"),
    [
        pytest.param("true", True, id="nothing"),
        pytest.param("echo more >>units/a", False, id="a changed unit"),
        pytest.param("touch units/a.d/kit.conf", False, id="a new drop-in"),
        pytest.param("touch -d yesterday units/a", False, id="a package's file with its old time"),
        pytest.param("rm units/a", False, id="a removed unit"),
        pytest.param("rm loaded", False, id="a systemd that does not tell"),
        pytest.param("touch -d tomorrow loaded", False, id="a clock that was set back"),
    ],
)
def test_daemon_reload_is_skipped_only_if_no_unit_file_changed(
    tmp_path: Path, afterwards: str, needless: bool
) -> None:
    script = f"{LOAD}; {afterwards}; {all_read('units', 'loaded')}"
    done = subprocess.run(["sh", "-c", script], cwd=tmp_path, check=False)
    assert (done.returncode == 0) is needless
