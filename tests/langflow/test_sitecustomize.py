"""LangFlow's check for a newer version makes no request."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

from langflow_ha import ROOT


def test_only_the_version_check_is_replaced(tmp_path: Path) -> None:
    (tmp_path / "langflow/utils").mkdir(parents=True)
    (tmp_path / "langflow/utils/version.py").write_text(
        "VERSION = '1.13.0'\ndef fetch_latest_version(name, *, include_prerelease): return 'asked'\n"
    )
    program = "from langflow.utils.version import *; print(VERSION, fetch_latest_version('a', include_prerelease=False))"
    environment = {"PYTHONPATH": f"{ROOT}/roles/langflow/files:{tmp_path}"}
    printed = subprocess.check_output([sys.executable, "-Bc", program], env=environment, text=True)
    assert printed == "1.13.0 None\n"
