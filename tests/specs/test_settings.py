"""Every setting takes effect from anywhere in an inventory, and every internal variable gets a warning."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import filter_loader, init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.collection_loader import AnsibleCollectionConfig
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from langflow_ha import ROOT
from langflow_ha.controller.preflight.checks import internals
from langflow_ha.controller.preflight.gather import places
from langflow_ha.controller.preflight.specs import load_specs, read_yaml, wiring
from langflow_ha.controller.preflight.variables import Kind, Variables

KIT = Variables(load_specs(), wiring())
PLACES = ["group_vars/all", "group_vars/langflow", "host_vars/app"]
GROUPS = {"langflow": ["app"], "postgresql": ["app"], "monitoring": ["app"], "balancer": ["edge"]}
GROUPS |= {"cluster": ["app", "edge"], "etcd": ["app", "edge"], "langflow_editor": ["app"]}


@pytest.fixture(scope="module")
def settings() -> set[str]:
    return {name for name in KIT.options if KIT.kind(name) is Kind.SETTING}


class Inventory:
    """Two hosts and one file of variables, which Ansible loads together with the wiring."""

    def __init__(self, directory: Path, place: str, values: dict[str, Any]) -> None:
        if AnsibleCollectionConfig.collection_finder is None:
            init_plugin_loader()
        filter_loader.add_directory(str(ROOT / "plugins/filter"))
        groups = {name: {"hosts": dict.fromkeys(hosts)} for name, hosts in GROUPS.items()}
        (directory / "hosts.yml").write_text(json.dumps(groups))
        (directory / place).parent.mkdir()
        (directory / place).write_text(json.dumps(values))
        self.loader = DataLoader()
        self.loader.set_basedir(str(ROOT / "playbooks"))
        inventory = InventoryManager(self.loader, sources=[str(directory)])
        manager = VariableManager(self.loader, inventory)
        HostVars(inventory, manager, self.loader)
        self.hosts = {host.name: manager.get_vars(host=host) for host in inventory.get_hosts()}
        self.given = places(inventory.get_hosts(), self.loader, [str(directory)])

    def value(self, host: str, expression: str) -> Any:
        """Evaluate an expression in a play that has the roles of both tiers."""
        variables: dict[str, Any] = {}
        for role in ("langflow", "haproxy", "fast_failover"):
            for file in ROOT.glob(f"roles/{role}/[dv]*/main.yml"):
                variables |= self.loader.load_from_file(str(file), trusted_as_template=True)
        templar = Templar(self.loader, variables | self.hosts[host])
        return templar.evaluate_expression(trust_as_template(expression))

    def warnings(self) -> dict[str, str]:
        notes = internals.notes(KIT, self.given, self.hosts, GROUPS)
        return {note.variable.split()[0]: note.text for note in notes}


@pytest.mark.parametrize("place", PLACES)
def test_each_variable_takes_effect_or_gets_a_warning(
    place: str, settings: set[str], tmp_path: Path
) -> None:
    names = set(KIT.options)
    inventory = Inventory(tmp_path, place, dict.fromkeys(names, "mine"))
    ignored = {name for name in names if inventory.hosts["app"][name] != "mine"}
    warned = {n.variable.split()[0]: n.text for n in internals.internal(KIT, inventory.given)}
    assert not settings & ignored
    assert set(warned) == names - settings
    assert {name for name, text in warned.items() if "ignore your value" in text} == ignored
    for name, instead in {
        "keepalived_timing": "vip_timing",
        "backup_site_name": "site_name",
        "etcd_members": "group etcd",
    }.items():
        assert f"Use instead: {instead}." in warned[name]


def test_no_role_overrides_a_setting(settings: set[str]) -> None:
    assert not settings & {
        name for file in ROOT.glob("roles/*/vars/*.yml") for name in read_yaml(file)
    }


def test_the_wiring_repeats_the_default_of_each_role_setting_correctly(settings: set[str]) -> None:
    text = " ".join(map(str, KIT.wiring.values()))
    repeated = re.findall(r"\b(\w+) \| default\(('[^']*'|\d+|true|false)\)", text)
    assert len(repeated) > 50
    for name, literal in repeated:
        if name in settings and (option := KIT.options[name][1]).has_default:
            assert "{{" in str(option.default) or yaml.safe_load(literal) == option.default, name


def test_the_example_inventories_name_only_settings(settings: set[str]) -> None:
    text = " ".join(file.read_text("utf-8") for file in ROOT.glob("inventories/**/*.yml"))
    assert set(re.findall(r"(\w+): ", text)) & set(KIT.options) - settings == set()


@pytest.mark.parametrize(
    ("name", "kind"),
    [
        ("haproxy_https_port", Kind.FIXED),
        ("tls_directory", Kind.FIXED),
        ("langflow_database_name", Kind.FIXED),
        ("schedule_user", Kind.ARGUMENT),
        ("site_change_action", Kind.ARGUMENT),
        ("upgrade_failed_nodes", Kind.ARGUMENT),
        ("restore_target", Kind.SETTING),
        ("etcd_data_dir", Kind.SETTING),
        ("minio_drives", Kind.SETTING),
    ],
)
def test_the_class_follows_from_the_use(name: str, kind: Kind) -> None:
    assert KIT.kind(name) is kind


@pytest.mark.parametrize("place", PLACES)
def test_dependents_follow_the_settings_that_were_ignored(place: str, tmp_path: Path) -> None:
    values = {
        "langflow_max_upload_megabytes": 7,
        "backup_work_directory": "/srv/other",
        "fast_failover_fence": "false",
    }
    inventory = Inventory(tmp_path, place, values | {"backup_target": "s3"})
    assert inventory.value("app", "shared_settings_values['upload limit']") == 7
    assert inventory.value("edge", "haproxy_max_body_bytes") == 7 * 2**20
    assert inventory.value("app", "health_agent_report_backup_file") == "/srv/other/status.json"
    assert inventory.value("app", "__fast_failover_fences") is False
    assert inventory.warnings() == {}


@pytest.mark.parametrize(("values", "mib"), [({}, 256), ({"haproxy_max_body_bytes": 2**30}, 1024)])
def test_their_defaults_follow_the_site(values: dict[str, int], mib: int, tmp_path: Path) -> None:
    inventory = Inventory(tmp_path, "group_vars/all", values)
    assert inventory.value("app", "langflow_max_upload_megabytes") == mib
    assert inventory.value("edge", "haproxy_max_body_bytes") == mib * 2**20
    assert inventory.value("app", "__fast_failover_fences") is True
    assert inventory.value("edge", "__fast_failover_fences") is False


FOLLOWERS = {
    "app": [
        ("backend_proxy_database_wait_seconds", "150", "haproxy_database_wait_seconds", 150),
        ("langflow_run_timeout_seconds", "900", "keepalived_drain_seconds", 930),
        ("langflow_max_upload_megabytes", 1, "haproxy_max_body_bytes", 2**20),
        ("langflow_proxy_url", "http://p", "oauth2_proxy_outbound_proxy_url", "http://p"),
        ("langflow_no_proxy_hosts", "idp", "oauth2_proxy_no_proxy_hosts", ["idp"]),
        ("langflow_exporter_limits", {"window": 60}, "status_page_run_window", 60),
        ("grafana_package", "g.deb", "bundle_debs", ["g.deb"]),
    ],
    "edge": [
        ("haproxy_max_body_bytes", 2**30, "langflow_max_upload_megabytes", 1024),
        ("haproxy_runs_on_editors", "yes", "langflow_takes_over_pools", ["runner", "worker"]),
    ],
}
"""For each host: a setting and its value, and what the other host derives from it."""


@pytest.mark.parametrize(
    ("place", "owner", "other"),
    [("host_vars/app", "app", "edge"), ("group_vars/balancer", "edge", "app")],
)
def test_other_hosts_follow_a_setting(place: str, owner: str, other: str, tmp_path: Path) -> None:
    values = {name: value for name, value, _, _ in FOLLOWERS[owner]}
    inventory = Inventory(tmp_path, place, values)
    inventory.hosts[other]["external_database_host"] = "db.test"
    for name, _, follower, expected in FOLLOWERS[owner]:
        assert inventory.value(other, follower) == expected, name
    assert inventory.warnings() == {}


@pytest.mark.parametrize(
    ("more", "seconds"),
    [({}, 15), ({"external_database_host": "db.test", "haproxy_database_wait_seconds": 0}, 0)],
)
def test_the_balancers_wait_follows_only_by_default_and_for_an_external_database(
    more: dict[str, Any], seconds: int, tmp_path: Path
) -> None:
    values = {"backend_proxy_database_wait_seconds": 150, **more}
    inventory = Inventory(tmp_path, "group_vars/all", values)
    assert inventory.value("edge", "haproxy_database_wait_seconds") == seconds


def test_a_balancer_keeps_its_own_values(tmp_path: Path) -> None:
    values = {"langflow_run_timeout_seconds": 900, "langflow_proxy_url": "http://p"}
    inventory = Inventory(tmp_path, "host_vars/edge", values)
    assert inventory.value("edge", "haproxy_run_timeout_seconds") == 900
    assert inventory.value("edge", "oauth2_proxy_outbound_proxy_url") == "http://p"


def test_every_setting_that_another_tier_reads_is_followed(settings: set[str]) -> None:
    # These roles use a setting only where its component runs.
    local = {"base", "tls", "firewall", "health_agent", "preflight", "shared_settings", "sandbox"}
    local |= {"adopt", "upgrade", "restore", "site_guard"}
    crossing = set()
    for name in settings - {*KIT.specs.site, *KIT.specs.host, *KIT.specs.secrets}:
        if tiers := KIT.role_groups.get(KIT.options[name][0]):
            readers = KIT.readers(name)
            for reader in readers:
                readers += [each for each in KIT.readers(reader) if each not in readers]
            roles = {KIT.options[each][0] for each in readers if each in KIT.options} - local
            if any(KIT.role_groups.get(role) != tiers for role in roles):
                crossing.add(name)
    assert crossing
    assert crossing <= {row[0] for rows in FOLLOWERS.values() for row in rows}


def test_a_setting_that_cannot_act_in_its_place_gets_a_warning(tmp_path: Path) -> None:
    reasons = {
        "etcd_election_timeout_ms": "need the same value",
        "haproxy_maxconn": "runs on other hosts",
        "drill_repeat": "runs on the controller",
    }
    values = dict.fromkeys([*reasons, "langflow_workers", "postgresql_max_connections"], 7)
    warnings = Inventory(tmp_path, "host_vars/app", values).warnings()
    assert warnings.keys() == reasons.keys()
    assert all(reason in warnings[name] for name, reason in reasons.items())
