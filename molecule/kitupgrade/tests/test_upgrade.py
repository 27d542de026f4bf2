"""The verdict that steps/upgrade_kit.yml saved, and what it left on the nodes."""

import json
import shlex
import subprocess

import yaml
from langflow_ha import ROOT


def test_the_upgrade_failed_no_request_and_lost_no_run(lab):
    verdict = json.loads((lab / "upgrade.json").read_text("utf-8"))
    assert verdict["rc"] == 0, "\n".join(verdict["output"].splitlines()[-40:])


def test_no_node_keeps_a_program_of_the_previous_release(site):
    paths = yaml.safe_load((ROOT / "roles/node_code/vars/main.yml").read_text("utf-8"))
    listing = f"ls -d /usr/local/bin/langflow-ha-node {shlex.join(paths['__node_code_previous'])}"
    for node in site.nodes:
        done = subprocess.run(
            node.command(listing), input=node.stdin(""), capture_output=True, text=True
        )
        assert done.stdout.split() == ["/usr/local/bin/langflow-ha-node"], node.name
