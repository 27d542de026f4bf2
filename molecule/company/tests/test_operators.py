"""The site that lib/company.py describes is deployed, and an operator can work with it."""

from __future__ import annotations

import os
import subprocess

import pytest
from company import SUDO_PASSWORD
from lab_fixtures import until
from langflow_ha import ROOT
from langflow_ha.controller.filters import addresses
from langflow_ha.dev.demo.steps import tool


def test_the_addresses_were_found(lab) -> None:
    assert addresses.read(lab.inventory) == {node.name: node.address for node in lab.nodes}


def test_status_knows_the_nodes_by_their_full_names(lab, status) -> None:
    until(lambda: status()["verdict"]["can_fail_over"], "a failover is possible")
    assert [node["name"] for node in status()["nodes"]] == [node.name for node in lab.nodes]


def test_the_configuration_of_the_former_haproxy_is_kept(on) -> None:
    kept = on("n1", "tar -xzOf /var/backups/haproxy-before-*.tar.gz etc/haproxy/haproxy.cfg")
    assert "listen wiki" in kept
    assert "listen wiki" not in on("n1", "cat /etc/haproxy/haproxy.cfg")


@pytest.fixture
def without_stored_password(lab):
    file = lab.inventory / "hosts.yml"
    text = file.read_text()
    file.write_text(text.replace("ansible_become_password:", "our_note:"))
    yield
    file.write_text(text)


@pytest.mark.usefixtures("without_stored_password")
def test_a_typed_sudo_password_serves_a_playbook_and_the_commands_it_runs(lab) -> None:
    def run(*command: str) -> subprocess.CompletedProcess[str]:
        # Without a terminal, the prompt reads the standard input.
        return subprocess.run(
            command,
            input=f"{SUDO_PASSWORD}\n",
            env=os.environ | {"ANSIBLE_VAULT_PASSWORD_FILE": str(lab.vault_password_file)},
            cwd=ROOT,
            capture_output=True,
            text=True,
            start_new_session=True,
            check=False,
        )

    kit, status = tool("langflow-ha"), ("status", "--lab", lab.name)
    assert run(kit, *status).returncode == 2
    assert run(kit, "--ask-become-pass", *status).returncode == 0
    playbook = ("playbooks/switchover.yml", "-e", "switchover_what=primary")
    done = run(tool("ansible-playbook"), "-i", str(lab.inventory), "--ask-become-pass", *playbook)
    assert done.returncode == 0, done.stdout[-3000:]
    assert SUDO_PASSWORD not in done.stdout + done.stderr
