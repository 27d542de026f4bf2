"""Root's commands on a node must not import code from the current directory."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from langflow_ha import ROOT

COMMANDS = {
    "health": ROOT / "roles/health_agent/files/langflow-ha",
    "keeper": ROOT / "roles/backup/templates/langflow-ha-backup.j2",
}


@pytest.mark.parametrize("package", COMMANDS)
def test_modules_in_the_current_directory_are_not_run(tmp_path: Path, package: str) -> None:
    module = tmp_path / "langflow_ha" / package / "__main__.py"
    module.parent.mkdir(parents=True)
    module.write_text("print('ran')")
    script = COMMANDS[package].read_text("utf-8").replace("{{ backup_code }}", "/nowhere")
    done = subprocess.run(
        ["sh", "-c", script], cwd=tmp_path, env={}, capture_output=True, text=True, check=False
    )
    assert "ran" not in done.stdout
    assert "No module named" in done.stderr
