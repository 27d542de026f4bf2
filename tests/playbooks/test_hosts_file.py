"""The nodes' names stay in the hosts file after cloud-init regenerates it."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
import yaml

from tests.support.playbooks import run_playbook, said


@pytest.mark.playbooks
def test_node_names_are_also_written_to_the_cloud_init_template(tmp_path: Path) -> None:
    hosts, template = tmp_path / "hosts", tmp_path / "hosts.debian.tmpl"
    hosts.write_text("127.0.0.1 localhost\n")
    play = {
        "hosts": "localhost",
        "connection": "local",
        "gather_facts": False,
        "tasks": [{"ansible.builtin.import_role": {"name": "base", "tasks_from": "names"}}],
        "vars": {"base_hosts": [{"name": "n1", "address": "192.0.2.11"}]},
    }
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    files = {"__base_hosts_file": str(hosts), "__base_hosts_template": str(template)}
    arguments = (tmp_path / "play.yml", "--extra-vars", json.dumps(files))

    done = run_playbook(*arguments)
    assert done.returncode == 0, said(done)
    assert "192.0.2.11 n1\n" in hosts.read_text()
    assert not template.exists()

    template.write_text("## template:jinja\n127.0.1.1 {{fqdn}} {{hostname}}\n")
    assert "changed=1" in said(run_playbook(*arguments))
    assert template.read_text().startswith("## template:jinja\n127.0.1.1 {{fqdn}} {{hostname}}\n")
    assert "192.0.2.11 n1\n" in template.read_text()
    assert "changed=0" in said(run_playbook(*arguments))
