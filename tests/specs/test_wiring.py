"""The playbooks' wiring gives every role its values for any site settings, as far as they come from the inventory."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible._internal._templating import _jinja_bits as jinja
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import filter_loader, init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.collection_loader import AnsibleCollectionConfig
from ansible.vars.manager import VariableManager
from langflow_ha import ROOT
from langflow_ha.controller.bundle import minio
from langflow_ha.controller.preflight.model import convert
from langflow_ha.controller.preflight.specs import load_specs, wiring
from langflow_ha.controller.secrets import rotation
from langflow_ha.dev.lab import inventory
from langflow_ha.dev.lab.model import plan


@pytest.fixture(scope="module", autouse=True)
def compile_once():
    """Save time: these tests evaluate the same templates for every host."""
    compile_anew, known = jinja.AnsibleEnvironment.compile, {}

    def compile_(environment, source, *arguments, **options):
        context = jinja._TemplateCompileContext.current(optional=True)
        if arguments or options or not context:
            return compile_anew(environment, source, *arguments, **options)
        key = repr((source, context.escape_backslashes))
        if key not in known:
            known[key] = compile_anew(environment, source)
        return known[key]

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(jinja.AnsibleEnvironment, "compile", compile_)
        yield


def hosts_of(
    topology: str, directory: Path, **settings: str
) -> Iterator[tuple[dict[str, Any], Templar]]:
    """Yield each host's variables and its templar."""
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    lab = plan("x", topology)
    secrets = dict.fromkeys(load_specs().secrets, "made up")
    hosts = inventory.hosts(lab)
    hosts["all"]["vars"] |= inventory.variables(lab, [], ("", [])) | secrets
    hosts["all"]["vars"] |= {"tls_ca_certificate": "made up"} | settings
    (directory / "hosts.yml").write_text(yaml.safe_dump(hosts))
    filter_loader.add_directory(str(ROOT / "plugins/filter"))
    loader = DataLoader()
    loader.set_basedir(str(ROOT / "playbooks"))
    sources = InventoryManager(loader, sources=[str(directory / "hosts.yml")])
    manager = VariableManager(loader, sources)
    for host in sources.get_hosts():
        found = manager.get_vars(host=host)
        yield found, Templar(loader, found)


@pytest.mark.parametrize("topology", ["standard", "nfs", "s3"])
def test_wiring_needs_no_site_setting_that_the_topology_leaves_unset(
    topology: str, tmp_path: Path
) -> None:
    settings = load_specs().site
    missing = set()
    for found, templar in hosts_of(topology, tmp_path):
        for name in wiring():
            try:
                templar.template(found[name])
            except AnsibleError as error:
                # Facts and built artefacts are not available here.
                for wanted in re.findall(r"'(\w+)' is undefined", str(error)):
                    if wanted in settings:
                        missing.add(f"{name} needs {wanted}")
    assert not missing


@pytest.mark.parametrize("topology", ["standard", "shared", "nfs", "s3"])
def test_backup_gets_either_a_bucket_or_a_directory_for_files(
    topology: str, tmp_path: Path
) -> None:
    for found, templar in hosts_of(topology, tmp_path):
        bucket = templar.template(found["backup_files_s3"])
        directory = templar.template(found["backup_files_directory"])
        assert bool(bucket) != bool(directory)


def can_log_in(
    config: dict[str, Any], system_user: str, role: str, members: dict[str, set[str]]
) -> bool:
    """Return whether a system user can log in as a role over the socket. `members` maps each role to its members, itself included."""
    for line in config["pg_hba"]:
        kind, _, who, method, *options = line.split()
        if kind == "local" and (who in ("all", role) or role in members.get(who.lstrip("+"), ())):
            assert method == "peer"
            name = "".join(options).removeprefix("map=")
            mapped = {f"{name} {system_user} {whom}" for whom in ("all", role)}
            return bool(mapped & set(config["pg_ident"])) if name else system_user == role
    return False


@pytest.mark.parametrize("login", ["langflow", "langflow_b"])
def test_backup_tool_can_log_in_as_the_current_application_login(
    tmp_path: Path, login: str
) -> None:
    role = ROOT / "roles/postgresql"
    loader = DataLoader()
    own: dict[str, Any] = {}
    for file in ("defaults/main.yml", "vars/main.yml"):
        own |= loader.load_from_file(str(role / file), trusted_as_template=True)
    # Values derived from other hosts do not affect socket logins.
    lists = ("postgresql_members", "postgresql_client_networks", "postgresql_etcd_hosts")
    elsewhere = dict.fromkeys(lists, ()) | {"ansible_managed": "", "backup_enabled": False}
    text = trust_as_template((role / "templates/config.yml.j2").read_text("utf-8"))
    for found, templar in hosts_of("standard", tmp_path, database_login=login):
        templar.available_variables = own | found | elsewhere
        config = yaml.safe_load(templar.template(text))["postgresql"]
        backup_login = str(templar.template(found["backup_database_login"]))
        members = {"langflow": {"langflow", login}}
        assert backup_login == login
        assert can_log_in(config, "postgres", backup_login, members)
        assert can_log_in(config, "prometheus", "prometheus", members)
        assert not can_log_in(config, "prometheus", "postgres", members)
        assert not can_log_in(config, "langflow", "postgres", members)


@pytest.mark.parametrize(("port", "let_in"), [(None, [22]), (22, [22]), ("2222", [22, 2222])])
def test_firewall_allows_ssh_on_port_22_and_on_ansible_port(
    port: int | str | None, let_in: list[int], tmp_path: Path
) -> None:
    for found, templar in hosts_of("standard", tmp_path):
        found.pop("ansible_port", None)
        found["__firewall_map"] = [
            rule for rule in found["__firewall_map"] if rule["name"] == "ssh"
        ]
        found |= {"__members": {"cluster": []}} | ({"ansible_port": port} if port else {})
        templar.available_variables = found
        (rule,) = templar.template(found["firewall_rules"])
        assert rule["ports"] == let_in


@pytest.mark.parametrize(
    ("settings", "login"),
    [
        ({}, ("admin", "made up")),
        ({"flows_owner": "anna", "flows_owner_password": "hers"}, ("anna", "hers")),
    ],
)
def test_flows_are_compared_with_their_owners_login(
    settings: dict[str, str], login: tuple[str, str], tmp_path: Path
) -> None:
    for found, templar in hosts_of("standard", tmp_path, **settings):
        assert (
            tuple(templar.template(found[f"flows_{what}"]) for what in ("user", "password"))
            == login
        )


@pytest.mark.parametrize(("interface", "sources"), [("", []), ("eth1", [["192.0.2.9/24"]])])
def test_firewall_allows_the_vips_network_if_it_has_its_own_interface(
    interface: str, sources: list[list[str]], tmp_path: Path
) -> None:
    for found, templar in hosts_of("standard", tmp_path):
        found["__firewall_map"] = [
            rule for rule in found["__firewall_map"] if "beside the virtual IP" in rule["name"]
        ]
        found |= {"vip_interface": interface, "vip_ipv4": "192.0.2.9/24", "vip_ipv6": ""}
        templar.available_variables = found | {"__members": {"cluster": []}}
        assert [rule["sources"] for rule in templar.template(found["firewall_rules"])] == sources


def test_preflight_gets_the_certificates_but_not_the_private_key(tmp_path: Path) -> None:
    certificate, key = (
        f"-----BEGIN {kind}-----\nAb+/=\n-----END {kind}-----"
        for kind in ("CERTIFICATE", "PRIVATE KEY")
    )
    file = tmp_path / "edge.pem"
    file.write_text(f"a\n{certificate}\nb\n{certificate}\n{key}\n")
    for found, templar in hosts_of("standard", tmp_path, edge_certificate_file=str(file)):
        assert templar.template(found["preflight_edge_certificates"]) == [certificate, certificate]
        templar.available_variables = found | {"extra_ca_certificates": [str(file), str(file)]}
        assert len(templar.template(found["preflight_authorities"])) == 3


@pytest.mark.parametrize("package", ["", "grafana.deb"])
def test_grafanas_certificate_is_checked_only_where_grafana_runs(
    package: str, tmp_path: Path
) -> None:
    for found, templar in hosts_of("standard", tmp_path, grafana_package=package):
        others = {"log_store_enabled": False, "trace_collector_store_enabled": False}
        members: dict[str, list[str]] = {"minio": [], "nfs_server": []}
        templar.available_variables = found | others | {"__members": members}
        ports = {shown["port"] for shown in templar.template(found["tls_shown_at"])}
        watches = found["inventory_hostname"] in found["groups"]["monitoring"]
        assert (3000 in ports) == (watches and bool(package))


def test_backups_and_restores_follow_the_data_directory(tmp_path: Path) -> None:
    for found, templar in hosts_of("standard", tmp_path):
        names = ("backup_database_directory", "restore_data_dir", "preflight_database_dir")
        assert templar.template(found[names[0]]) == "/var/lib/postgresql/17/x"
        templar.available_variables = found | {"postgresql_data_dir": "/srv/database/x"}
        assert {templar.template(found[name]) for name in names} == {"/srv/database/x"}


@pytest.mark.parametrize(
    ("name", "known"),
    [
        ("", []),
        ("192.0.2.9", []),
        ("x.example.org", [{"name": "x.example.org", "address": "192.0.2.9"}]),
    ],
)
def test_nodes_find_the_public_name_without_dns(
    name: str, known: list[dict[str, str]], tmp_path: Path
) -> None:
    for found, templar in hosts_of("standard", tmp_path):
        site = {"vip_ipv4": "192.0.2.9/24", "vip_fqdn": name, "__members": {"cluster": []}}
        templar.available_variables = found | site
        assert templar.template(found["base_hosts"]) == known


def test_a_rotation_records_only_the_secrets_that_it_deploys(tmp_path: Path) -> None:
    tenant = "secret_tenant_acme_key"
    found, templar = next(hosts_of("standard", tmp_path, **{tenant: "made up"}))
    assert set(templar.template(found["__unrotated_secret_names"])) == {
        *rotation.REFUSED,
        rotation.LANGFLOW_KEY,
        tenant,
    }


def test_status_page_gets_the_nfs_server_group(tmp_path: Path) -> None:
    node = {"name": "w1", "address": "192.0.2.9"}
    for found, templar in hosts_of("nfs", tmp_path):
        members = {group: [node] for group in ("cluster", "etcd", "nfs_server", "monitoring")}
        templar.available_variables = found | {"__members": members}
        (shown,) = templar.template(found["status_page_nodes"])
        assert shown == node | {"groups": ["cluster", "etcd", "nfs_server"]}


def test_single_value_is_converted_to_a_list_wherever_preflight_accepts_one() -> None:
    specs, text = load_specs(), " ".join(map(str, wiring().values()))
    for name, option in {**specs.site, **specs.host}.items():
        # The role overload reads its groups itself.
        if name != "overload_groups" and convert(option, "one") == ["one"]:
            uses = re.findall(rf"\b{name}\b(?: \| default\(\[.*?\]\))?( \| as_list)?", text)
            assert uses and all(uses), name


def test_the_public_name_loses_its_final_dot(tmp_path: Path) -> None:
    found, templar = next(hosts_of("standard", tmp_path, vip_fqdn="x.example.org."))
    assert templar.template(found["langflow_public_url"]) == "https://x.example.org"
    assert templar.template(found["tls_subject_alt_names"])[-1] == "DNS:x.example.org"
    assert [name for name, value in wiring().items() if "vip_fqdn" in str(value)] == [
        "__public_name"
    ]


def test_minio_is_the_patched_build_and_may_run_beside_the_unpatched_one(tmp_path: Path) -> None:
    found, templar = next(hosts_of("standard", tmp_path))
    templar.available_variables = found | {"__project": str(ROOT), "__artefacts": "/a"}
    assert templar.template(found["minio_binary"]) == f"/a/{minio.binary_file().name}"
    pin = minio.pin()
    assert templar.template(found["minio_compatible_binaries"]) == [
        pin.sha256,
        pin.unpatched_sha256,
    ]


@pytest.mark.parametrize("moved", [False, True])
def test_the_balancers_reach_a_tenant_through_its_tls_port(moved: bool, tmp_path: Path) -> None:
    tenants = [{"name": "acme", "number": 2, "host": "acme.test"}]
    found, templar = next(hosts_of("standard", tmp_path, tenants=tenants))
    found["__members"] = {group: [{"address": "192.0.2.1"}] for group in ("balancer", "langflow")}
    found["__firewall_map"] = [r for r in found["__firewall_map"] if r.get("from") == "balancer"]
    found["ansible_local"] = {"langflow_ha_tls_only": True} if moved else {}
    templar.available_variables = found
    assert [route["port"] for route in templar.template(found["haproxy_tenants"])] == [17028]
    assert templar.template(found["backend_proxy_inbound_ports"]) == [7868, 17028]
    opened = {port for rule in templar.template(found["firewall_rules"]) for port in rule["ports"]}
    assert opened & {7860, 7868, 17020, 17028} == {7868, 17028} | (
        set() if moved else {7860, 17020}
    )
