"""Writes a lab's inventory directory: what an operator would have copied from inventories/standard."""

from __future__ import annotations

import os
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import yaml

from langflow_ha.controller.containers import host
from langflow_ha.controller.containers.model import RELEASES
from langflow_ha.controller.platforms import platforms
from langflow_ha.controller.secrets.init import create_password_file, init_secrets, link, paths
from langflow_ha.controller.secrets.tenants import tenant_names
from langflow_ha.controller.secrets.vault import Vault, write_private
from langflow_ha.controller.site.peer import WITNESS
from langflow_ha.dev.lab.model import (
    BACKUPS,
    COMPANY_BALANCER,
    COMPANY_DATABASE,
    CONTAINER,
    GROUPS,
    GROWING,
    NORTH,
    PUBLIC_NAME,
    SHARE,
    SHARED_OWNER,
    SOUTH,
    SPARE,
    STORE_PORT,
    VM,
    Lab,
    NodeSpec,
)

LEAST_NODES = 3
"""The minimum that tolerates the loss of any one node."""
NOTE = "# Written by `langflow-ha lab up`; changes here are lost at the next one.\n"


def _members(lab: Lab) -> list[NodeSpec]:
    outside = {SPARE, WITNESS, COMPANY_BALANCER, COMPANY_DATABASE}
    return [node for node in lab.nodes if not outside & set(node.groups)]


def _addresses(node: NodeSpec) -> dict[str, Any]:
    return {"ansible_host": node.address, "cluster_further_addresses": [node.address6]}


def hosts(lab: Lab, site: str = NORTH) -> dict[str, Any]:
    """Return the content of hosts.yml: every node, how to reach it, and who is in which group."""
    lab = replace(lab, nodes=tuple(node for node in lab.nodes if node.site in ("", site)))
    members = {node.name: _addresses(node) for node in _members(lab)}
    groups: dict[str, Any] = {"cluster": {"hosts": members}}
    for group in dict.fromkeys((*GROUPS, *(group for node in lab.nodes for group in node.groups))):
        inside = [node for node in lab.nodes if group in node.groups]
        # A spare or witness is not in `cluster`, so its addresses must be set here.
        groups[group] = {
            "hosts": {
                node.name: {} if node.name in members else _addresses(node) for node in inside
            }
        }
    options = f"-o UserKnownHostsFile={lab.known_hosts} -o StrictHostKeyChecking=yes -o IdentitiesOnly=yes"
    return {
        "all": {
            "vars": {
                "ansible_user": "root",
                "ansible_ssh_private_key_file": str(lab.ssh_key),
                "ansible_ssh_common_args": options,
            },
            "children": groups,
        }
    }


def _pair(lab: Lab, site: str) -> dict[str, Any]:
    """Return the variables that make a site one of a pair."""
    values: dict[str, Any] = {
        "site_name": site,
        "vip_fqdn": PUBLIC_NAME,
        "first_writing_site": NORTH,
        "peer_inventory": f"../{(lab.peer_inventory if site == NORTH else lab.inventory).name}",
    }
    if site == SOUTH:
        values["vip_ipv4"] = f"{lab.peer_vip}/{lab.subnet.partition('/')[2]}"
        values["vip_ipv6"] = f"{lab.peer_vip6}/{lab.subnet6.partition('/')[2]}"
        values["vip_router_id"] = 52
    return values


def variables(
    lab: Lab, extra_cas: list[Path], proxy: tuple[str, list[str]], site: str = NORTH
) -> dict[str, Any]:
    """Return the site variables of a lab: the defaults of a site, minus what containers cannot have."""
    url, direct = proxy
    own = [str(lab.vip), lab.gateway, *(node.address for node in lab.nodes)]
    values: dict[str, Any] = {
        "site_name": lab.name,
        "vip_ipv4": f"{lab.vip}/{lab.subnet.partition('/')[2]}",
        "vip_ipv6": f"{lab.vip6}/{lab.subnet6.partition('/')[2]}",
        "vip_router_id": 51,
        "langflow_ha_mode": lab.mode,
        "storage_backend": "minio",
        # A container shares the host's clock and must not set it. A lab VM has no time server.
        "time_sync_enabled": False,
        "retention_trace_days": 30,
        "site_environment": "test",
        # Lab nodes have no dedicated disk for MinIO.
        "minio_allow_root_disk": True,
        "operator_networks": [lab.subnet, lab.subnet6],
        # The lab's model servers.
        "langflow_ssrf_allowed_hosts": [lab.gateway],
    }
    if any(node.kind == CONTAINER for node in lab.nodes):
        # Mounted in every container. The volume outlives the nodes and is removed with the lab.
        values |= {"backup_target": "directory", "backup_directory": BACKUPS}
        # A container shares the host's kernel and can change only network sysctls.
        values["base_sysctl"] = {"net.core.somaxconn": "4096", "net.ipv4.tcp_retries2": "8"}
    if lab.shared_files or any("nfs_server" in node.groups for node in lab.nodes):
        values["storage_backend"] = "nfs"
        values["shared_files_owner_id"] = SHARED_OWNER
    if lab.shared_files:
        values["external_shared_directory"] = SHARE
    if lab.topology == "s3":
        endpoint = f"https://{lab.store_address}:{STORE_PORT}"
        values["storage_backend"] = "s3"
        values |= {"external_s3_endpoint": endpoint, "external_s3_bucket": "langflow"}
        values["backup_target"] = "s3"
        values |= {"backup_s3_endpoint": endpoint, "backup_s3_bucket": "langflow-backup"}
        extra_cas = [*extra_cas, lab.store_ca_file]
    if lab.topology == "external":
        del values["vip_ipv6"], values["vip_router_id"]
        values["vip_ipv4"] = lab.vip
        values["external_balancer_networks"] = [lab.vip]
        values["haproxy_proxy_protocol_networks"] = [lab.vip]
        values["haproxy_ready_proxy_protocol"] = False
        # Three checks, each 0.5 s after the last and with a timeout of 0.5 s.
        values["external_balancer_detection_seconds"] = 3
    if lab.paired:
        values |= _pair(lab, site)
        own += [lab.peer_vip, PUBLIC_NAME]
    skipped = []
    if lab.topology not in (*GROWING, "shared", "external") or len(_members(lab)) < LEAST_NODES:
        # These labs test tiers, single components or database faults with fewer nodes than a real site needs.
        skipped.append("sizes")
    if any(node.kind == VM for node in lab.nodes):
        # User-mode Linux has one CPU, its first watchdog is an external program, and Debian builds it
        # without nftables for IP.
        skipped.append("cpus")
        values["postgresql_watchdog_device"] = "/dev/watchdog1"
        values["firewall_enabled"] = False
    if skipped:
        values["preflight_skip"] = skipped
    if any(platforms()[RELEASES[node.os]].preview for node in lab.nodes):
        values["preflight_allow_preview_platform"] = True
    if extra_cas:
        values["extra_ca_certificates"] = [str(path) for path in extra_cas]
    if url:
        values["http_proxy_url"] = url
        values["no_proxy_hosts"] = [*direct, *own]
    return values


def _write(path: Path, values: dict[str, Any]) -> None:
    text = "---\n" + NOTE + yaml.safe_dump(values, sort_keys=False, width=1 << 16)
    path.parent.mkdir(parents=True, exist_ok=True)
    if not path.exists() or path.read_text("utf-8") != text:
        path.write_text(text, "utf-8")


def allow_model_host(lab: Lab, name: str) -> None:
    """Let flows reach one more host after the next deployment."""
    # Ansible reads this file after main.yml, which `lab up` rewrites.
    file = lab.inventory / "group_vars" / "all" / "model_server.yml"
    allowed = {"langflow_ssrf_allowed_hosts": [lab.gateway, name]}
    file.write_text("---\n" + yaml.safe_dump(allowed), "utf-8")


def repeat_lost_runs(lab: Lab) -> None:
    """Set the repeat policy of the example inventories. The scenarios' labs keep the default."""
    file = lab.inventory / "group_vars" / "all" / "repeat_policy.yml"
    file.write_text("---\nlangflow_repeat_policy: without_side_effects\n", "utf-8")


def _extra_cas(lab: Lab) -> list[Path]:
    """Write this machine's extra CA certificates into the lab's directory, one file each."""
    files = []
    for number, pem in enumerate(host.extra_cas(), start=1):
        file = lab.directory / "extra-ca" / f"extra-{number}.crt"
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(pem, "utf-8")
        files.append(file)
    return files


def _write_peer(lab: Lab) -> None:
    """Write the second site's inventory, with links to the files that both sites share."""
    own = Path("group_vars", "all")
    _write(lab.peer_inventory / "hosts.yml", hosts(lab, SOUTH))
    _write(
        lab.peer_inventory / own / "main.yml",
        variables(lab, _extra_cas(lab), host.proxy(os.environ), SOUTH),
    )
    # Molecule writes checks.yml before it starts the lab.
    for shared in (*paths(lab.inventory), lab.inventory / own / "checks.yml"):
        link(lab.peer_inventory / own / shared.name, shared)


def write(lab: Lab, say: Callable[[str], None]) -> None:
    """Write the inventory, its vault, the CA certificate and the credentials file."""
    _write(lab.inventory / "hosts.yml", hosts(lab))
    _write(
        lab.inventory / "group_vars" / "all" / "main.yml",
        variables(lab, _extra_cas(lab), host.proxy(os.environ)),
    )
    create_password_file(lab.vault_password_file)
    tenants = tenant_names(lab.inventory, lab.vault_password_file)
    outcome = init_secrets(lab.inventory, lab.vault_password_file, lab.name, tenants=tenants)
    if outcome.created:
        say(f"made {len(outcome.created)} secrets in {lab.inventory}/group_vars/all/vault.yml")
    if lab.paired:
        _write_peer(lab)
    vault_file, ca_file = paths(lab.inventory)
    ca_certificate = yaml.safe_load(ca_file.read_text("utf-8"))["tls_ca_certificate"]
    lab.ca_file.write_text(ca_certificate, "utf-8")
    secrets = Vault(vault_file, lab.vault_password_file).read()
    credentials = f"username=admin\npassword={secrets['secret_langflow_superuser_password']}\n"
    write_private(lab.credentials_file, credentials.encode("utf-8"))
