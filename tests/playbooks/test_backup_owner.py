"""A node where postgres has another UID must not take ownership of the shared backups, or the primary could no longer archive."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path

import pytest

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: backup, tasks_from: target}
"""


@pytest.mark.parametrize("same", [True, False])
def test_backup_directory_owned_by_another_uid_is_rejected(tmp_path: Path, same: bool) -> None:
    owner = os.getuid() or 102
    (tmp_path / "pgbackrest").mkdir()
    os.chown(tmp_path / "pgbackrest", owner, -1)
    (tmp_path / "play.yml").write_text(PLAY)
    settings = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_facts": {"getent_passwd": {"postgres": ["x", str(owner if same else owner + 1)]}},
        "backup_target_directory": str(tmp_path),
    }
    done = run_playbook("-i", "here,", "--check", "-e", json.dumps(settings), tmp_path / "play.yml")
    assert (done.returncode == 0) is same, said(done)
    assert (f"belongs to UID {owner}," in said(done)) is not same
