"""The handling of a kill request for each state of the unit."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from langflow_ha import ROOT

TEMPLATE = ROOT / "roles/health_agent/templates/kill-requested.j2"
SYSTEMCTL = """#!/bin/sh
case $1 in
    show) echo "$STATE" ;;
    *) echo "$*" ;;
esac
"""


@pytest.mark.parametrize(
    ("state", "killed"),
    [("active", True), ("activating", True), ("deactivating", False), ("inactive", False)],
)
def test_a_kill_request_kills_only_an_active_or_activating_unit(
    tmp_path: Path, state: str, killed: bool
) -> None:
    systemctl, request = tmp_path / "systemctl", tmp_path / "restart-langflow.request"
    systemctl.write_text(SYSTEMCTL)
    systemctl.chmod(0o755)
    request.touch()
    script = TEMPLATE.read_text("utf-8").replace("/run/langflow-ha", str(tmp_path))
    script = script.replace("{{ health_agent_langflow_unit | quote }}", "langflow.service")
    done = subprocess.run(
        ["sh", "-c", script],
        env={"PATH": f"{tmp_path}:/usr/bin:/bin", "STATE": state},
        stdout=subprocess.PIPE,
        text=True,
        check=True,
        timeout=30,
    )
    assert done.stdout == ("kill --signal=KILL langflow.service\n" if killed else "")
    assert not request.exists()
