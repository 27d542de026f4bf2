"""The role installs langflow-ha-node, and removes an earlier release's programs once nothing names them."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

PRESTART = "python -I /usr/local/lib/langflow-ha/langflow_prestart.py --wait 60\n"


def run(directory: Path, entries: list[str], /, *options: str, **variables: object) -> str:
    tasks = [{"import_role": {"name": "node_code", "tasks_from": entry}} for entry in entries]
    play = {"hosts": "localhost", "gather_facts": False, "tasks": tasks}
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    given = {f"__node_code_{name}": value for name, value in variables.items()}
    given["ansible_python_interpreter"] = sys.executable
    done = run_playbook(directory / "play.yml", "-e", json.dumps(given), *options, path=directory)
    assert done.returncode == 0, said(done)
    return said(done)


def test_the_command_is_installed_once_and_repaired(tmp_path: Path) -> None:
    command = tmp_path / "langflow-ha-node"
    places = {"directory": str(tmp_path), "staged": f"{tmp_path}/lib/staged.pyz"}
    run(tmp_path, ["main"], "--check", **places)
    assert not command.exists()
    run(tmp_path, ["main", "main"], **places)
    assert "changed=0" in run(tmp_path, ["main"], **places)
    command.write_bytes(b"")
    assert "changed=1" in run(tmp_path, ["main"], **places)
    assert "usage: langflow-ha-trace" in subprocess.getoutput(f"{command} trace --help")


def test_earlier_programs_go_unless_a_unit_names_them(tmp_path: Path) -> None:
    for name in ("old/store", "old/scrub", "units", "releases/1"):
        (tmp_path / name).mkdir(parents=True)
    for name in ("patroni", "langflow_prestart.py", "all.pyz"):
        (tmp_path / "old" / name).touch()
    old = list(map(str, (tmp_path / "old").iterdir()))
    unit = f"Environment=PYTHONPATH={tmp_path}/old/all.pyz A=1\nExecStart=-{tmp_path}/old/patroni-rewind {tmp_path}/old/scrub/a.py\n"
    (tmp_path / "units/a.service").write_text(unit)
    (saved := tmp_path / "releases/1/langflow.service").write_text(PRESTART)
    (tmp_path / "systemctl").write_text("#!/bin/sh\n")
    (tmp_path / "systemctl").chmod(0o755)
    places = {
        "previous": [*old, f"{tmp_path}/old/absent"],
        "callers": [f"{tmp_path}/units", f"{tmp_path}/absent"],
        "releases": f"{tmp_path}/releases",
    }
    run(tmp_path, ["retire"], **places)
    assert {file.name for file in (tmp_path / "old").iterdir()} == {"all.pyz", "scrub"}
    assert (
        saved.read_text()
        == "python -I /usr/local/bin/langflow-ha-node langflow-prestart --wait 60\n"
    )
    assert "changed=0" in run(tmp_path, ["retire"], **places)


@pytest.mark.parametrize(("tag", "installed"), [("own", True), ("other", False)])
def test_a_roles_tag_decides_whether_the_command_is_installed(
    tmp_path: Path, tag: str, installed: bool
) -> None:
    tasks = yaml.safe_load((ROOT / "roles/gpu_metrics/tasks/install.yml").read_text())
    choose = {"set_fact": {"__gpu_metrics_wanted": True}}
    (tmp_path / "roles/own/tasks").mkdir(parents=True)
    (tmp_path / "roles/own/tasks/main.yml").write_text(yaml.safe_dump([choose, tasks[-1]]))
    play = {"hosts": "localhost", "gather_facts": False, "roles": [{"role": "own", "tags": "own"}]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    places = f"__node_code_directory={tmp_path} __node_code_staged={tmp_path}/lib/a.pyz"
    done = run_playbook(tmp_path / "play.yml", "--tags", tag, "-e", places)
    assert done.returncode == 0, said(done)
    assert (tmp_path / "langflow-ha-node").exists() == installed
