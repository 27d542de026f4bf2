"""At a standby site a playbook works or names the command to run instead, and a pair rotates secrets in a fixed order."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks
PLAYBOOKS = ROOT / "playbooks"
PEER = {"north": "south", "south": "north"}


def run(directory: Path, site: str, playbook: Path, **given: Any) -> tuple[int, str]:
    """Run a playbook at a site of one node, which is this machine. `south` is the standby site."""
    (directory / "south.standby").touch()
    node = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    inventory = directory / site
    (inventory / "group_vars/all").mkdir(parents=True, exist_ok=True)
    groups = {group: {"hosts": {"n1": node}} for group in ("cluster", "langflow", "postgresql")}
    (inventory / "hosts.yml").write_text(json.dumps(groups))
    settings = {"site_name": site, "peer_inventory": f"../{PEER[site]}"}
    (inventory / "group_vars/all/main.yml").write_text(json.dumps(settings))
    given |= {
        "ansible_become": False,
        "__peer": {"name": PEER[site]},
        "__standby_marker": f"{directory}/{site}.standby",
        "__artefacts": str(directory),
    }
    done = run_playbook("-i", inventory, "-e", json.dumps(given), playbook)
    return done.returncode, said(done)


def test_a_restore_is_refused_before_any_other_play(tmp_path: Path) -> None:
    code, output = run(tmp_path, "south", PLAYBOOKS / "restore.yml")
    assert code != 0
    assert f"ansible-playbook -i {tmp_path}/north playbooks/restore.yml" in output
    assert output.count("PLAY [") == 1


def test_the_drift_timer_passes_and_a_push_is_refused(tmp_path: Path) -> None:
    given = {"flows_schedule_enabled": True, "flows_textfile_directory": str(tmp_path)}
    code, output = run(tmp_path, "south", PLAYBOOKS / "flows.yml", flows_verb="drift", **given)
    assert code == 0, output
    assert "looked_timestamp" in (tmp_path / "langflow_ha_flows.prom").read_text()
    code, output = run(tmp_path, "south", PLAYBOOKS / "flows.yml", flows_verb="push")
    assert code != 0 and "south is not the writing site" in output


def test_previous_secrets_stay_until_both_sites_have_the_new_ones(tmp_path: Path) -> None:
    plays = yaml.safe_load((PLAYBOOKS / "rotate_secrets.yml").read_text("utf-8"))
    kept = []
    for play in plays:
        if play.get("ansible.builtin.import_playbook") in (
            "_check_standby.yml",
            "_tell_other_site.yml",
        ):
            kept.append(play)
        elif play["name"].startswith(("1.", "6a.", "6d.", "7.")):
            tasks = play.pop("pre_tasks", [])[:1] + play.get("tasks", [])
            for task in tasks:
                if role := task.pop("ansible.builtin.include_role", None):
                    task["ansible.builtin.debug"] = {"msg": f"ran:{role['name']} "}
            kept.append(play | {"tasks": tasks, "roles": [], "gather_facts": False})
    for name in ("tasks", "group_vars", "_check_standby.yml", "_tell_other_site.yml"):
        (tmp_path / name).symlink_to(PLAYBOOKS / name)
    (tmp_path / "rotate.yml").write_text(yaml.safe_dump(kept))

    def rotate(site: str) -> tuple[bool, list[str], bool]:
        code, output = run(
            tmp_path, site, tmp_path / "rotate.yml", database_login_former="langflow"
        )
        ran = [r for r in ("postgresql", "langflow", "rotate_secrets") if f"ran:{r} " in output]
        return code == 0, ran, f"{tmp_path}/{PEER[site]} playbooks/rotate_secrets.yml" in output

    assert rotate("south") == (False, [], True)
    assert rotate("north") == (True, [], True)
    assert rotate("south") == (True, ["langflow"], True)
    assert rotate("north") == (True, ["postgresql", "langflow", "rotate_secrets"], False)
    assert list((tmp_path / "rotations").iterdir()) == []


def test_langflow_is_enabled_but_neither_started_nor_awaited(tmp_path: Path) -> None:
    (tmp_path / "systemctl").write_text(
        f'#!/bin/sh\necho "$@" >> {tmp_path}/log\n'
        'case "$1" in show) echo LoadState=loaded; echo ActiveState=inactive ;; is-enabled) echo disabled; exit 1 ;; esac\n'
    )
    (tmp_path / "systemctl").chmod(0o755)
    tasks = [
        {"ansible.builtin.include_role": {"name": "langflow", "tasks_from": entry}}
        for entry in ("start", "restart")
    ]
    play = tmp_path / "play.yml"
    play.write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    given = {
        "langflow_address": "127.0.0.1",
        "langflow_standby_marker": str(play),
        "__langflow_kept_files": [],
    }
    done = run_playbook("-e", json.dumps(given), play, path=tmp_path)
    assert done.returncode == 0, said(done)
    assert {"enable", "start", "restart"} & set((tmp_path / "log").read_text().split()) == {
        "enable"
    }
