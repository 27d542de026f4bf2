"""The record of a molecule run reveals a secret in each way that a playbook can leak one."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest
import shown
import yaml
from langflow_ha import ROOT

pytestmark = pytest.mark.playbooks

SECRETS = {name: f"{name}Canary5d1f" for name in ("difference", "result", "argument", "hidden")}


def test_secrets_leaked_in_a_diff_a_result_or_a_command_line_are_found(tmp_path: Path) -> None:
    record = tmp_path / "record"

    def write(name: str) -> dict[str, str]:
        return {"content": SECRETS[name], "dest": str(tmp_path / name), "mode": "0600"}

    tasks = [
        {"name": "Differ", "ansible.builtin.copy": write("difference")},
        {"name": "Keep", "ansible.builtin.set_fact": {"kept": SECRETS["result"]}},
        {
            "name": "Call",
            "ansible.builtin.command": {"argv": ["sh", "-c", "sleep 1; :", SECRETS["argument"]]},
            "no_log": True,
        },
        {"name": "Hide", "ansible.builtin.copy": write("hidden"), "no_log": True},
    ]
    python = {"ansible_python_interpreter": sys.executable}
    play = {"hosts": "localhost", "gather_facts": False, "vars": python, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    command = ["ansible-playbook", "-clocal", "-ilocalhost,", str(tmp_path / "play.yml")]
    watched = [sys.executable, shown.__file__, str(record), *command]
    subprocess.run(watched, cwd=ROOT, check=True, timeout=240)

    found = [tuple(line.split(": ")[:2]) for line in shown.findings(record, SECRETS)]
    assert (shown.OUTPUT, "difference") in found
    assert ("localhost", "result") in found
    assert (shown.COMMAND_LINES, "argument") in found
    assert "hidden" not in {name for _, name in found}


def test_the_commands_exit_code_is_kept(tmp_path: Path) -> None:
    watched = [sys.executable, shown.__file__, str(tmp_path / "record"), "sh", "-c", "exit 7"]
    assert subprocess.run(watched, check=False, timeout=60).returncode == 7
