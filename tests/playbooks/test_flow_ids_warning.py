"""site.yml warns of flows with a user's ID. tests/rig covers the query on LangFlow's tables."""

import json
import subprocess
import sys
from pathlib import Path

import yaml
from langflow_ha import ROOT
from langflow_ha.node.users import flow_ids

ADMIN = """#!/bin/sh
case $2 in
    *-node) echo "the flow {{ 6 * 7 }}" ;;
    red) echo "the flow r" ;;
    down) echo "refused"; exit 1 ;;
esac
"""


def test_each_database_is_named_once_and_a_failure_stops_nothing(tmp_path):
    admin = tmp_path / "admin"
    admin.write_text(ADMIN)
    admin.chmod(0o755)
    tasks = (ROOT / "playbooks/tasks/find_flow_ids.yml").read_text()
    tasks = tasks.replace("/usr/local/lib/langflow-ha/langflow-admin", str(admin))
    (tmp_path / "tasks.yml").write_text(tasks)
    site = yaml.safe_load((ROOT / "playbooks/group_vars/all/tenants.yml").read_text())
    wiring = {
        "__first_of_instances": site["__first_of_instances"],
        "__name": "{{ inventory_hostname }}",
        "__tenants_here": [{"name": n, "nodes": ["b", "a"]} for n in ("red", "clean", "down")],
        "ansible_python_interpreter": sys.executable,
    }
    play = {"hosts": "all", "gather_facts": False, "vars": wiring}
    book = tmp_path / "play.yml"
    book.write_text(json.dumps([play | {"tasks": [{"import_tasks": "tasks.yml"}]}]))
    argv = [
        Path(sys.executable).with_name("ansible-playbook"),
        "-ia,b,c",
        "-clocal",
        "--check",
        book,
    ]
    printed = subprocess.check_output(argv, text=True, stdin=subprocess.DEVNULL, cwd=ROOT)
    assert printed.count("WARNING: ") == 2
    assert "WARNING: the flow {{ 6 * 7 }}" in printed
    assert "WARNING: in the tenant red, the flow r" in printed


def test_a_database_without_langflows_tables_has_no_such_flow(
    postgresql_server, monkeypatch, capsys
):
    monkeypatch.setenv(
        "LANGFLOW_DATABASE_URL", postgresql_server.replace("/postgres?", "/template1?")
    )
    flow_ids.main()
    assert capsys.readouterr().out == ""
