"""The parts of an inventory that are backed up, and those that never are."""

from __future__ import annotations

import importlib.util
from pathlib import Path
from types import ModuleType

import pytest
import yaml
from ansible.errors import AnsibleFilterError
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

FILE = ROOT / "roles/backup/filter_plugins/backup_configuration.py"
KEY = "-----BEGIN PRIVATE KEY-----\nMC4CAQ==\n-----END PRIVATE KEY-----\n"
VAULTED = "$ANSIBLE_VAULT;1.1;AES256\n3132\n"
CERTIFICATE = "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n"


@pytest.fixture
def plugin() -> ModuleType:
    spec = importlib.util.spec_from_file_location("backup_configuration", FILE)
    assert spec and spec.loader
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


def test_plaintext_keys_and_passwords_are_not_backed_up(plugin: ModuleType, tmp_path: Path) -> None:
    saved = {
        "hosts.yml": "all: {}",
        "hosts": "[langflow]",
        "group_vars/all/main.yml": "site_name: blue",
        "group_vars/all/vault.yml": VAULTED,
        "group_vars/langflow": "a: 1",
        "group_vars/balancer.json": '{"a":1}',
        "files/langflow.crt": CERTIFICATE,
        "files/vaulted.key": VAULTED,
    }
    excluded = {
        "files/langflow.key": KEY,
        "files/both.pem": CERTIFICATE + KEY,
        "files/id_ed25519": KEY.replace("PRIVATE", "OPENSSH PRIVATE"),
        "vault-password": "correct horse",
        "mysite.pass": "correct horse",
        "password.txt": "correct horse",
        "password.yml": "Q7x:2f-e\n",
        ".vault.yml": "correct horse",
        ".git/config.yml": "a: 1",
    }
    for name, text in (saved | excluded).items():
        (tmp_path / name).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / name).write_text(text, "utf-8")
    (tmp_path / "group_vars/circle").symlink_to(tmp_path)
    assert plugin.backup_configuration(str(tmp_path)) == sorted(saved)


def test_symlinked_group_vars_are_backed_up(plugin: ModuleType, tmp_path: Path) -> None:
    (tmp_path / "shared").mkdir()
    (tmp_path / "shared/all.yml").touch()
    site = tmp_path / "site"
    site.mkdir()
    (site / "group_vars").symlink_to(tmp_path / "shared")
    assert plugin.backup_configuration(str(site)) == ["group_vars/all.yml"]


def test_missing_inventory_directory_is_an_error(plugin: ModuleType, tmp_path: Path) -> None:
    with pytest.raises(AnsibleFilterError, match=r"backup_configuration_directory=.*no such"):
        plugin.backup_configuration(str(tmp_path / "gone"))


@pytest.mark.playbooks
def test_excluded_file_copied_by_an_earlier_run_is_removed_from_the_node(tmp_path: Path) -> None:
    site, there = tmp_path / "site", tmp_path / "work/config"
    for directory in (site, there):
        directory.mkdir(parents=True)
        (directory / "vault-password").write_text("correct horse", "utf-8")
        (directory / "hosts.yml").write_text("all: {}", "utf-8")
    include = {
        "ansible.builtin.include_role": {"name": "backup", "tasks_from": "configuration.yml"},
        "vars": {
            "backup_configuration_directory": str(site),
            "backup_work_directory": str(tmp_path / "work"),
        },
    }
    play = {"hosts": "localhost", "connection": "local", "gather_facts": False, "tasks": [include]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), "utf-8")
    # Use check mode, because only root can give files to root.
    output = said(run_playbook("--check", tmp_path / "play.yml"))
    assert f"changed: [localhost] => (item={there}/vault-password)" in output
    assert "(item=hosts.yml)" in output
    assert "(item=vault-password)" not in output
    assert f"(item={there}/hosts.yml)" not in output
