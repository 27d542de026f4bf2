"""The repository's inventories, run through ansible-playbook: refused with placeholders, accepted once filled in."""

from __future__ import annotations

import re
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.overload.state import write_groups
from langflow_ha.controller.secrets.init import create_password_file, init_secrets, paths

from tests.support.playbooks import run_playbook

INVENTORIES = sorted(path.parent.name for path in ROOT.glob("inventories/*/hosts.yml"))
EXAMPLE = re.compile(r"CHANGE_ME +# e\.g\. (\S+)")


def preflight(inventory: Path, *options: str | Path) -> subprocess.CompletedProcess[str]:
    """Run the part of preflight that connects to no node."""
    return run_playbook("-i", inventory, *options, ROOT / "playbooks/preflight_inventory.yml")


def filled_in(name: str, target: Path) -> list[str | Path]:
    """Copy an inventory, replace each CHANGE_ME with the example beside it, and generate the secrets."""
    shutil.copytree(ROOT / "inventories" / name, target)
    for path in target.rglob("*.yml"):
        path.write_text(EXAMPLE.sub(r"\1", path.read_text("utf-8")), "utf-8")
    password_file = target.parent / "vault-password"
    create_password_file(password_file)
    init_secrets(target, password_file, "langflow")
    if name == "external":
        ca = yaml.safe_load(paths(target)[1].read_text("utf-8"))["tls_ca_certificate"]
        (target.parent / "database-ca.crt").write_text(ca)
        main = target / "group_vars/all/main.yml"
        main.write_text(main.read_text("utf-8").replace("/home/operator", str(target.parent)))
    return ["--vault-password-file", password_file]


def test_the_example_inventories_exist() -> None:
    assert {"minimal", "scale", "standard"} <= set(INVENTORIES)


@pytest.mark.parametrize("name", INVENTORIES)
def test_a_filled_in_example_inventory_passes(name: str, tmp_path: Path) -> None:
    options = filled_in(name, tmp_path / "inventory")
    result = preflight(tmp_path / "inventory", *options)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "changed=0" in result.stdout
    assert "warning: " not in result.stdout


def test_only_internal_variables_get_warnings(tmp_path: Path) -> None:
    options = filled_in("standard", tmp_path / "inventory")
    values = {
        "valkey_password": "hunter2",
        "fast_failover_fence": False,
        "firewall_rules": [],
        "preflight_foreign_variables": ["firewall_rules"],
    }
    (tmp_path / "inventory/group_vars/all/more.yml").write_text(yaml.safe_dump(values))
    result = preflight(tmp_path / "inventory", *options, "-e", '{"minio_accept": ["pause"]}')
    assert result.returncode == 0, result.stdout + result.stderr
    assert re.findall(r"^warning: (.*)", result.stdout, re.M) == ["valkey_password (set for all)"]
    assert "hunter2" not in result.stdout


def test_a_spare_joins_the_standard_inventory_without_a_vote(tmp_path: Path) -> None:
    options = filled_in("standard", tmp_path / "inventory")
    spare = {"spare": {"hosts": {"n4": {"ansible_host": "198.18.10.14"}}}}
    (tmp_path / "inventory/spare.yml").write_text(yaml.safe_dump({"all": {"children": spare}}))
    write_groups(tmp_path / "inventory/overload.yml", {"cluster": ["n4"], "langflow": ["n4"]})
    result = preflight(tmp_path / "inventory", *options)
    assert result.returncode == 0, result.stdout + result.stderr


def test_the_unedited_standard_inventory_lists_what_to_fill_in() -> None:
    result = preflight(ROOT / "inventories" / "standard")
    assert result.returncode == 2
    assert re.findall(r"^ +\d+\. (.*)", result.stdout, re.M) == [
        "ansible_host of n1 = CHANGE_ME  [placeholder]",
        "ansible_host of n2 = CHANGE_ME  [placeholder]",
        "ansible_host of n3 = CHANGE_ME  [placeholder]",
        "backup_target = CHANGE_ME  [placeholder]",
        "operator_networks = ['CHANGE_ME']  [placeholder]",
        "vip_fqdn = CHANGE_ME  [placeholder]",
        "vip_ipv4 = CHANGE_ME  [placeholder]",
        "tls_ca_certificate  [required]",
        "secret_*  [secret]",
    ]


NFS = {
    "filer": ("external_nfs_server", "external_nfs_export", "shared_files_owner_id"),
    "mounted": ("external_shared_directory",),
    "server": ("nfs_exported_directory",),
}
"""The NFS setups, each with the variables to uncomment in inventories/minimal."""


@pytest.mark.parametrize("way", NFS)
def test_minimal_inventory_passes_with_each_commented_nfs_setup(way: str, tmp_path: Path) -> None:
    options = filled_in("minimal", tmp_path / "inventory")
    variables = tmp_path / "inventory" / "group_vars" / "all" / "main.yml"
    text = variables.read_text("utf-8").replace("storage_backend: s3", "storage_backend: nfs")
    for name in NFS[way]:
        text, count = re.subn(rf"^# +({name}: )", r"\1", text, flags=re.M)
        assert count == 1, name
    variables.write_text(text, "utf-8")
    if way == "server":
        hosts = tmp_path / "inventory" / "hosts.yml"
        head, tail = hosts.read_text("utf-8").split("    # nfs_server:")
        hosts.write_text(head + "    nfs_server:" + tail.replace("    # ", "    "), "utf-8")
    result = preflight(tmp_path / "inventory", *options)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "note: storage_backend = nfs" in result.stdout
    assert ("single point of failure" in " ".join(result.stdout.split())) == (way == "server")


def test_command_line_variables_are_checked_too(tmp_path: Path) -> None:
    options = filled_in("standard", tmp_path / "inventory")
    result = preflight(tmp_path / "inventory", *options, "-e", "vip_timming=fast")
    assert result.returncode == 2
    assert "1. vip_timming = fast  [unknown]" in result.stdout
    assert "did you mean vip_timing?" in result.stdout


def test_empty_inventory_is_refused(tmp_path: Path) -> None:
    empty = tmp_path / "hosts.yml"
    empty.write_text("---\nall:\n  hosts: {}\n")
    result = preflight(empty)
    assert result.returncode == 2
    assert "no host is in a group of the kit" in result.stdout


COMPANY = {
    "company_ntp": "x",
    "java_version": "latest",
    "nginx_version": "1.x",
    "postgresql_users": [{"name": "wiki"}],
    "wiki_password": "{{ lookup('file', '/nowhere') }}",
    "wiki_theme": "CHANGE_ME",
    "operator_networks": "198.18.10.0/24",
    "vip_ipv4": "198.18.10.100",
}
"""A company's unrelated variables in group_vars/all, and the short forms of two settings."""


def test_unrelated_hosts_and_variables_are_ignored(tmp_path: Path) -> None:
    inventory = tmp_path / "inventory"
    options = filled_in("standard", inventory)
    others = {"Wiki Server": {"ansible_connection": "winrm"}, "db7.corp.example.org": None}
    (inventory / "company.yml").write_text(yaml.safe_dump({"monitor": {"hosts": others}}))
    settings = inventory / "group_vars/all/zz_company.yml"
    settings.write_text(yaml.safe_dump(COMPANY))
    result = preflight(inventory, *options)
    assert result.returncode == 0, result.stdout + result.stderr

    settings.write_text(yaml.safe_dump(COMPANY | {"ntp_server": "x"}))
    assert "did you mean ntp_servers?" in preflight(inventory, *options).stdout
    own = ("-e", "preflight_foreign_variables=ntp_server")
    assert preflight(inventory, *options, *own).returncode == 0
