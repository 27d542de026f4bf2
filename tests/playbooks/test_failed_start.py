"""The playbook does not wait for a LangFlow that cannot start, because that would delay an upgrade's rollback."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: langflow, tasks_from: start}
"""
AUTO_RESTARTING = """#!/bin/sh
case "$1" in
  show) printf 'LoadState=loaded\\nActiveState=activating\\nSubState=auto-restart\\n' ;;
  is-enabled) echo enabled ;;
  start) echo 'Job for langflow.service failed' >&2; exit 1 ;;
esac
"""
"""A stub of systemctl, between two starts of a unit that fails each time."""


def test_unit_in_auto_restart_fails_the_start_without_waiting_for_readiness(tmp_path: Path) -> None:
    (tmp_path / "systemctl").write_text(AUTO_RESTARTING)
    (tmp_path / "systemctl").chmod(0o755)
    (tmp_path / "play.yml").write_text(PLAY)
    settings = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "langflow_address": "127.0.0.1",
        "langflow_start_tries": 1,
        "langflow_ready_timeout": 0,
    }
    done = run_playbook("-ihere,", "-e", json.dumps(settings), tmp_path / "play.yml", path=tmp_path)
    assert done.returncode != 0
    assert "Job for langflow.service failed" in said(done)
    assert "Wait until LangFlow is ready" not in said(done)
