"""site.yml lists the shares without an effect. tests/rig covers the query on LangFlow's tables."""

import json
import subprocess
import sys
from pathlib import Path

import yaml
from langflow_ha import ROOT

PYTHON = """#!/bin/sh
grep -q '"unconfirmed": true' || exit 1
case $2 in
    /usr/local/bin/*) echo '{"rows": []}' ;;
    red) echo '{"rows": [{"name": "{{ 6 * 7 }}", "state": "unconfirmed"}]}' ;;
    old) echo '{"refused": "sharing needs LangFlow 1.13"}' ;;
    *) exit 1 ;;
esac
"""


def test_only_a_database_that_has_some_is_named(tmp_path):
    python = tmp_path / "python"
    python.write_text(PYTHON)
    python.chmod(0o755)
    tasks = (ROOT / "playbooks/tasks/find_unconfirmed_shares.yml").read_text()
    (tmp_path / "tasks.yml").write_text(
        tasks.replace("/usr/local/lib/langflow-ha/langflow-admin", str(python))
    )
    site = yaml.safe_load((ROOT / "playbooks/group_vars/all/tenants.yml").read_text())
    wiring = {
        "__first_of_instances": site["__first_of_instances"],
        "__name": "a",
        "__tenants_here": [{"name": name, "nodes": ["a"]} for name in ("red", "old", "down")],
        "ansible_python_interpreter": sys.executable,
    }
    play = {"hosts": "all", "gather_facts": False, "vars": wiring}
    book = tmp_path / "play.yml"
    book.write_text(json.dumps([play | {"tasks": [{"import_tasks": "tasks.yml"}]}]))
    argv = [Path(sys.executable).with_name("ansible-playbook"), "-ia,", "-clocal", "--check", book]
    printed = subprocess.check_output(argv, text=True, stdin=subprocess.DEVNULL, cwd=ROOT)
    assert printed.count("WARNING: ") == 1
    assert "shares confirm --tenant red" in " ".join(printed.split()) and "{{ 6 * 7 }}" in printed
