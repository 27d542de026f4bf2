"""Roles use the kit's action `systemd_unit`. Ansible's own module would reload every time."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: node_exporter, tasks_from: restart}
"""
SYSTEMCTL = """echo "$1" >>"$0.asked"; printf 'LoadState=loaded\\nActiveState=active\\n'"""


@pytest.mark.parametrize("newer", ["", "a.service"])
def test_a_role_reloads_only_for_a_newer_unit(tmp_path: Path, newer: str) -> None:
    for name, script in {"systemctl": SYSTEMCTL, "find": f"echo {newer}"}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "play.yml").write_text(PLAY)
    python = f"ansible_python_interpreter={sys.executable}"
    done = run_playbook("-ihere,", "-clocal", "-e", python, tmp_path / "play.yml", path=tmp_path)
    assert done.returncode == 0, said(done)
    calls = (tmp_path / "systemctl.asked").read_text().split()
    assert "restart" in calls
    assert ("daemon-reload" in calls) == bool(newer)
