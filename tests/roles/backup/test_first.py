"""The first backups start once PostgreSQL archives WAL, for each kind that has no backup."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

PLAY = """
- hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: backup, tasks_from: first}
"""


def test_first_backups_start_after_the_restarts_that_enable_archiving() -> None:
    plays = yaml.safe_load((ROOT / "playbooks/site.yml").read_text("utf-8"))
    files = [play.get("ansible.builtin.import_playbook") for play in plays]
    assert files.index("restart_marked.yml") < next(
        number for number, play in enumerate(plays) if "tasks_from: first" in yaml.safe_dump(play)
    )


@pytest.mark.playbooks
@pytest.mark.parametrize(
    ("more", "late"), [((), ()), (("files",), ("uploads",))], ids=["plain", "new tenant, upgrade"]
)
def test_first_backups_start_only_for_kinds_without_a_backup(
    tmp_path: Path, more: tuple[str, ...], late: tuple[str, ...]
) -> None:
    # `flows` could not be read, so its state is unknown.
    states = [
        {"kind": kind, "newest": None}
        for kind in ("database", "config", *(f"{k}.acme" for k in more))
    ]
    states.append({"kind": "uploads", "newest": {"label": "F1"}, "young": not late})
    listing = json.dumps({"states": [*states, {"kind": "files", "newest": {"label": "F1"}}]})
    tools = {
        "keeper": f"echo '{listing}'",
        "systemctl": f"""case "$*" in *show*) echo LoadState=loaded; echo ActiveState=inactive ;;
*start*) echo "$*" >> {tmp_path}/log ;; esac""",
    }
    for name, script in tools.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{script}\n")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "play.yml").write_text(PLAY)
    given = {"__backup_command": f"{tmp_path}/keeper"} | dict.fromkeys(
        ("backup_site_name", "backup_passphrase", "backup_patroni_url", "backup_langflow_version"),
        "made up",
    )
    done = run_playbook("-e", json.dumps(given), tmp_path / "play.yml", path=tmp_path)
    assert done.returncode == 0, said(done)
    started = (tmp_path / "log").read_text().split()
    assert [word for word in started if "@" in word] == [
        f"langflow-ha-backup-run@{job}.service" for job in ("full", *more, "config", *late)
    ]
