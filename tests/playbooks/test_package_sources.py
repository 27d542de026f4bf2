"""CAs, package sources and time servers.

The next run applies what an interrupted run left unapplied, and entries that left the inventory are removed.
"""

from __future__ import annotations

import json
import os
import time
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks


def plays(tmp_path: Path, tasks: list[dict[str, Any]], *cases: str, **variables: Any) -> str:
    """Run the tasks on this machine once for each case, and return the output."""
    head = {"hosts": "localhost", "connection": "local", "gather_facts": False, "tasks": tasks}
    (tmp_path / "play.yml").write_text(
        yaml.safe_dump([{**head, "vars": {"here": f"{tmp_path}/{case}"}} for case in cases])
    )
    done = run_playbook("-e", json.dumps(variables), tmp_path / "play.yml", path=tmp_path)
    assert done.returncode == 0, said(done)
    return said(done)


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files to root")
def test_ca_trust_store_is_updated_after_an_interrupted_run(tmp_path: Path) -> None:
    program = tmp_path / "update-ca-certificates"
    program.write_text(f"#!/bin/sh\ntouch {tmp_path}/cut/trusted\necho cut >>{tmp_path}/called\n")
    program.chmod(0o755)
    (tmp_path / "company.crt").write_text("certificate")
    (tmp_path / "cut/share").mkdir(parents=True)
    for name in ("site-company", "site-former", "own"):
        (tmp_path / f"cut/share/{name}.crt").write_text("certificate")
    (tmp_path / "cut/trusted").write_text("")
    os.utime(tmp_path / "cut/trusted", (1000, 1000))
    (tmp_path / "bare").mkdir()
    tasks = [{"ansible.builtin.import_role": {"name": "base", "tasks_from": "authorities"}}]
    # The second time there is nothing left to do.
    plays(
        tmp_path,
        tasks,
        *("cut", "cut", "bare"),
        base_extra_ca_certificates=[str(tmp_path / "company.crt")],
        __base_authorities="{{ here }}/share",
        __base_trusted="{{ here }}/trusted",
    )
    assert (tmp_path / "called").read_text() == "cut\n"
    there = {file.name for file in (tmp_path / "cut/share").iterdir()}
    assert there == {"site-company.crt", "own.crt"}, (
        "a CA that has left the inventory must be removed"
    )
    assert (tmp_path / "bare/share/site-company.crt").exists(), (
        "the CA must be written even before ca-certificates is installed"
    )


def test_package_lists_are_refreshed_only_if_needed(tmp_path: Path) -> None:
    tasks = {
        task["name"]: task
        for task in yaml.safe_load((ROOT / "roles/base/tasks/sources.yml").read_text("utf-8"))
    }
    # The age in hours of the sources and of the lists.
    ages = {"current": (2, 1), "unread": (1, 2), "expired": (26, 25), "no-python-apt": (2, 1)}
    for case, (sources, lists) in ages.items():
        for name, hours in {"apt": sources, "lists": lists, "python": 100}.items():
            (tmp_path / case / name).mkdir(parents=True)
            os.utime(tmp_path / case / name, (time.time() - hours * 3600,) * 2)
    (tmp_path / "no-python-apt/python").rmdir()
    out = plays(
        tmp_path,
        [
            tasks["Check whether the package lists are outdated"],
            {
                "ansible.builtin.debug": {"msg": "refreshed {{ here | basename }}"},
                "when": tasks["Refresh the package lists"]["when"],
                "register": "__base_refreshed",
            },
            tasks["Record when the package lists were refreshed"],
        ],
        *ages,
        *("unread", "expired"),
        __base_apt_settings="{{ here }}/apt",
        __base_apt_lists="{{ here }}/lists",
        __base_python_apt="{{ here }}/python",
        __base_package_lists={"matched": 1},
    )
    assert [out.count(f"refreshed {case}") for case in ages] == [0, 1, 1, 1]


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can give files to root")
def test_time_servers_are_removed_when_the_inventory_names_none(tmp_path: Path) -> None:
    text = (ROOT / "roles/base/tasks/configure.yml").read_text("utf-8")
    written = yaml.safe_load(text.replace("/etc/chrony/sources.d", f"{tmp_path}/chrony"))
    tasks = [task for task in written if "/site.sources" in yaml.safe_dump(task)]
    assert {task.pop("notify") for task in tasks} == {"Reload chrony's time servers"}
    (tmp_path / "chrony").mkdir()
    for servers in (["ntp.example.org"], []):
        plays(tmp_path, tasks, "chrony", base_time_sync_enabled=True, base_ntp_servers=servers)
        assert (tmp_path / "chrony/site.sources").exists() is bool(servers)
