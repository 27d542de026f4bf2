"""A pair of sites, from inventories/multisite: its shared vault, its checks and its wiring."""

from __future__ import annotations

import json
import re
import shutil
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import VaultSecret
from langflow_ha import ROOT
from langflow_ha.controller.preflight.checks.pair import both_sites
from langflow_ha.controller.preflight.gather import host_variables, read_pair
from langflow_ha.controller.preflight.model import Problem, Site, World
from langflow_ha.controller.preflight.specs import load_specs
from langflow_ha.controller.secrets.cli import app
from langflow_ha.controller.site import peer
from typer.testing import CliRunner

from tests.support.playbooks import run_playbook

EXAMPLE = re.compile(r"CHANGE_ME +# e\.g\. (\S+)")
PASSWORD = "only-for-this-test"
SPECS = load_specs()
WITNESS = {"witness": {"hosts": {"w": {"ansible_host": "198.18.30.11"}}}}


def secrets(directory: Path, site: str, *arguments: str) -> str:
    options = ["-i", str(directory / site), "--vault-password-file", str(directory / "password")]
    result = CliRunner().invoke(app, [*arguments, *options])
    assert result.exit_code == 0, result.output
    return result.output


@pytest.fixture(scope="module")
def example(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("example") / "pair"
    shutil.copytree(ROOT / "inventories/multisite", directory)
    for path in directory.rglob("*.yml"):
        path.write_text(EXAMPLE.sub(r"\1", path.read_text()))
    (directory / "password").write_text(PASSWORD)
    secrets(directory, "north", "init")
    secrets(directory, "south", "init")
    return directory


@pytest.fixture
def pair(example: Path, tmp_path: Path) -> Path:
    return Path(shutil.copytree(example, tmp_path / "pair", symlinks=True))


def change(inventory: Path, settings: dict[str, Any]) -> None:
    """Add groups (values with `hosts`) and override variables."""
    groups = {name: value for name, value in settings.items() if isinstance(value, dict)}
    if groups:
        (inventory / "more.yml").write_text(yaml.safe_dump(groups))
    variables = {name: value for name, value in settings.items() if name not in groups}
    (inventory / "group_vars/all/zz.yml").write_text(yaml.safe_dump(variables))


def problems(directory: Path) -> Iterator[Problem]:
    loader = DataLoader()
    loader.set_vault_secrets([("default", VaultSecret(PASSWORD.encode()))])
    own = peer.load(directory, loader)
    hosts = {
        host: host_variables(own.hosts[host].raw, own.hosts[host].__getitem__, SPECS, ())
        for host in own.groups["cluster"]
    }
    world = World(pair=read_pair(hosts, own.groups, own.hosts, loader, SPECS, ()))
    site = Site("", hosts, own.groups, SPECS, (), world)
    return both_sites(replace(site, name=site.value("site_name")))


def test_a_rotation_at_either_site_changes_the_shared_vault(pair: Path) -> None:
    before = secrets(pair, "north", "show", "superuser")
    secrets(pair, "south", "rotate", "superuser")
    assert (pair / "south/group_vars/all/vault.yml").is_symlink()
    assert secrets(pair, "north", "show", "superuser") != before


def node(name: str, address: str, group: str = "cluster") -> dict[str, Any]:
    return {group: {"hosts": {name: {"ansible_host": address}}}}


BAD: list[tuple[dict[str, Any], dict[str, Any], str, str]] = [
    ({"peer_inventory": "../west"}, {}, "peer_inventory", "not a directory"),
    ({"peer_inventory": "."}, {}, "peer_inventory", "itself"),
    ({}, {"peer_inventory": ""}, "peer_inventory", "not set"),
    ({}, {"site_name": "north"}, "site_name", "also the name"),
    ({}, node("a1", "198.18.20.14"), "inventory_hostname", "both sites"),
    ({}, node("b4", "198.18.10.11"), "cluster address of a1", "b4"),
    ({}, node("b4", "198.18.10.100"), "vip_ipv4", "a node"),
    ({}, {"vip_ipv4": "198.18.10.100/24"}, "vip_ipv4", "at once"),
    ({}, {"vip_ipv4": "198.18.10.101/24", "vip_router_id": 51}, "vip_router_id", "share"),
    ({}, {"langflow_version": "1.12.0"}, "langflow_version", "1.12.0"),
    ({}, {"langflow_extra_requirements": "six"}, "langflow_extra_requirements", "six"),
    ({}, {"postgresql_version": 18}, "postgresql_version", "18"),
    ({}, {"postgresql_max_connections": 400}, "postgresql_max_connections", "stops replaying"),
    ({}, {"database_login": "langflow_b"}, "database_login", "langflow_b"),
    ({}, {"vip_fqdn": "x.example.org"}, "vip_fqdn", "x.example.org"),
    ({"vip_fqdn": ""}, {"vip_fqdn": ""}, "vip_fqdn", "not set"),
    ({}, {"first_writing_site": "south"}, "first_writing_site", "only one site"),
    ({"first_writing_site": ""}, {"first_writing_site": ""}, "first_writing_site", "not set"),
    ({"first_writing_site": "x"}, {"first_writing_site": "x"}, "first_writing_site", "either"),
    ({}, {"storage_backend": "nfs"}, "storage_backend", "not copied"),
    ({}, {"tls_ca_certificate": "another"}, "tls_ca_certificate", "another CA"),
    ({}, {"secret_langflow_secret_key": "hidden"}, "secret_langflow_secret_key", "take over"),
    (WITNESS, {}, "group witness", "witness is none"),
    (*[node("w", "198.18.20.11", "witness")] * 2, "group witness", "group cluster"),
    (*[{"witness": {"hosts": {"192.0.2.1": {}, "192.0.2.2": {}}}}] * 2, "group witness", "at most"),
    (node("ns", "ns.example.org", "dns"), {}, "cluster_address of ns", "no IP address"),
]


@pytest.mark.parametrize(("north", "south", "variable", "words"), BAD)
def test_mismatched_or_conflicting_site_settings_are_rejected(
    pair: Path, north: dict[str, Any], south: dict[str, Any], variable: str, words: str
) -> None:
    change(pair / "north", north)
    change(pair / "south", south)
    (problem,) = problems(pair / "north")
    assert problem.variable == variable
    assert words in problem.reason
    assert "hidden" not in str(problem)


def test_preflight_accepts_the_example_and_the_wiring_describes_the_other_site(pair: Path) -> None:
    change(pair / "north", WITNESS | {"dns": {"hosts": {"a3": {}, "w": {}}}})
    named = {"cluster": {"hosts": {"a 4": {"ansible_host": "a4.example.org"}}}}
    (pair / "north/named.yml").write_text(yaml.safe_dump(named))
    (pair / "north/cluster-addresses.txt").write_text("198.18.10.14 a 4\n")
    change(pair / "south", WITNESS | {"dns": {"hosts": {"w": {}}}})
    (pair / "group_vars").symlink_to(ROOT / "playbooks/group_vars")
    wired = "{{ {'peer': __peer, 'witness': __witness, 'rules': firewall_rules} | to_json }}"
    write = {"ansible.builtin.copy": {"content": wired, "dest": str(pair / "wired.json")}}
    implicit = {"ansible.builtin.assert": {"that": "__peer.name == 'north'"}}
    cache = {"ansible.builtin.set_fact": {"__peer": "{{ __peer_of_inventory }}"}}
    plays = [
        {"import_playbook": str(ROOT / "playbooks/preflight_inventory.yml")},
        {"hosts": "localhost", "gather_facts": False, "tasks": [implicit]},
        {
            "hosts": "b1",
            "gather_facts": False,
            "tasks": [cache, write | {"delegate_to": "localhost"}],
        },
    ]
    (pair / "play.yml").write_text(yaml.safe_dump(plays))
    result = run_playbook(
        "-i", pair / "south", "--vault-password-file", pair / "password", pair / "play.yml"
    )
    assert result.returncode == 0, result.stdout + result.stderr
    found = json.loads((pair / "wired.json").read_text())
    assert found["witness"] == [{"name": "w", "address": "198.18.30.11"}]
    assert (found["peer"]["name"], found["peer"]["vip_addresses"]) == ("north", ["198.18.10.100"])
    recorded = found["peer"]["members"]["cluster"][-1]
    assert (recorded["name"][:4], recorded["address"]) == ("a-4-", "198.18.10.14")
    sources = {rule["name"]: rule["sources"] for rule in found["rules"]}
    assert sources["etcd from the other site"] == ["198.18.10.11", "198.18.10.12", "198.18.10.13"]
    assert sources["health checks of DNS"] == ["198.18.30.11", "198.18.10.13"]
    assert "shared files for the other site" not in sources
