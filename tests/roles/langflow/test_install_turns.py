"""Which nodes copy and install a new release at the same time."""

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

NODES = {
    "serving1": (True, False),
    "new1": (False, False),
    "serving2": (True, False),
    "new2": (False, False),
    "done": (True, True),
}
"""Whether LangFlow runs, and whether the release is installed."""


def test_serving_nodes_take_turns_and_the_others_install_together(tmp_path):
    tasks = yaml.safe_load((ROOT / "roles/langflow/tasks/install.yml").read_text())
    include = [t for t in tasks if t.get("ansible.builtin.include_tasks") == "install_bundle.yml"]
    steps = [
        {"ansible.builtin.shell": f"echo {step} {{{{ inventory_hostname }}}} >> {tmp_path}/log"}
        for step in ("copy", "install")
    ]
    hosts = {
        name: {
            "ansible_connection": "local",
            "ansible_python_interpreter": "{{ ansible_playbook_python }}",
            "__langflow_running": running,
            "__langflow_complete": {"stat": {"exists": installed}},
        }
        for name, (running, installed) in NODES.items()
    }
    files = {
        "install_bundle.yml": steps,
        "hosts.yml": {"all": {"hosts": hosts}},
        "play.yml": [{"hosts": "all", "gather_facts": False, "tasks": include}],
    }
    for name, content in files.items():
        (tmp_path / name).write_text(yaml.safe_dump(content))

    done = run_playbook(f"--inventory={tmp_path}/hosts.yml", tmp_path / "play.yml")

    assert done.returncode == 0, said(done)
    log = (tmp_path / "log").read_text().splitlines()
    assert len(log) == 8
    for node in ("serving1", "serving2"):
        assert log[log.index(f"copy {node}") + 1] == f"install {node}"
    assert [line.split()[0] for line in log if " new" in line] == ["copy"] * 2 + ["install"] * 2
