"""Load a site and the SSH access to its nodes from an inventory.

`status`, `drill`, `demo`, `compare` and `browser` share this module. They all start from an inventory directory or the name of a lab.
"""

from __future__ import annotations

import json
import os
import re
import shlex
from collections.abc import Mapping
from dataclasses import dataclass, field
from ipaddress import ip_interface
from pathlib import Path
from typing import Any

from langflow_ha import DATA
from langflow_ha.controller.containers.model import LABS
from langflow_ha.controller.filters.members import MemberError, member_address, member_name
from langflow_ha.controller.filters.tenants import secret_kind
from langflow_ha.controller.site import peer, sudo
from langflow_ha.controller.site.secret_forms import FORMER, kit_password
from langflow_ha.node.cluster_status.model import POOLS

SECRET_KEY = "secret_langflow_secret_key"  # noqa: S105
SUPERUSER_PASSWORD = "secret_langflow_superuser_password"  # noqa: S105 - a variable's name

GROUPS = (
    *("cluster", "balancer", "langflow", "etcd", "postgresql", "valkey", "minio"),
    *("nfs_server", "monitoring"),
    *POOLS.values(),
)


class SiteError(Exception):
    """The inventory is unusable. The message names the file or variable and the fix."""


@dataclass(frozen=True, slots=True)
class Node:
    """One machine: how Ansible connects to it and which components it runs."""

    name: str
    """The member name, which the nodes report."""
    address: str
    """The SSH address (`ansible_host`)."""
    cluster_address: str
    groups: frozenset[str]
    ssh: tuple[str, ...]
    """The ssh command up to and including the destination."""
    sudo: bool
    container: str = ""
    """Name of the lab's container; empty for a real machine."""
    address6: str = ""
    sudo_password: str = field(default="", repr=False)
    inventory_name: str = ""
    """Set if it is not the member name."""
    detection_s: int = 0
    """How long an external load balancer needs to notice the loss of a balancer; 0 with Keepalived."""

    def command(self, remote: str) -> list[str]:
        """Return the argument vector that runs `remote` (shell text) as root on the node."""
        with_password = bool(self.sudo_password)
        return [
            *self.ssh,
            sudo.as_root(remote, with_password=with_password) if self.sudo else remote,
        ]

    def stdin(self, text: str) -> str:
        """Return what to feed to `command` so that the remote command reads `text`."""
        return f"{self.sudo_password}\n{text}" if self.sudo and self.sudo_password else text


@dataclass(frozen=True, slots=True)
class Site:
    """A cluster as its inventory describes it. Passwords never show in `repr`."""

    name: str
    inventory: Path
    nodes: tuple[Node, ...]
    vip4: str
    vip6: str
    url: str
    """`https://<VIP>`, no slash at the end."""
    ca_file: Path | None
    """PEM file of the site's CA, which signed the edge certificate unless the operator supplied one."""
    superuser: str
    credentials: Mapping[str, str]
    """The superuser's `password` and, during a rotation, the previous one as `former`; the kit account's as `kit`."""
    production: bool
    mode: str
    lab: Path | None
    """`.lab/<name>` when this is a lab."""
    peer_inventory: Path | None = None
    """The other site's inventory directory, if the site is one of a pair."""
    witness: Node | None = None
    """The pair's witness, which is not among `nodes`."""
    secret_keys: Mapping[str, str] = field(default_factory=dict)
    """LangFlow's secret key, by tenant. The default instance has an empty name."""

    def __repr__(self) -> str:
        return f"Site({self.name}, {len(self.nodes)} nodes, {self.url})"

    @property
    def vips(self) -> tuple[str, ...]:
        """The virtual addresses in use, without prefix lengths."""
        return tuple(vip for vip in (self.vip4, self.vip6) if vip)

    @property
    def state_directory(self) -> Path:
        """Where records of this site go: in the lab, or `.drills/<site>` for a real one."""
        return (self.lab / "drills") if self.lab else DATA / ".drills" / self.name

    def node(self, name: str) -> Node:
        """Return the node called `name`; KeyError when there is none."""
        for node in self.nodes:
            if node.name == name:
                return node
        raise KeyError(name)


def _ssh_command(name: str, values: Mapping[str, Any], inventory: Path) -> tuple[str, ...]:
    """Build the ssh command that Ansible would use, without a pseudo terminal or any prompt.

    Connections are not shared (`ControlPath=none`), because a shared connection to a node that has just lost power would block every later
    command.
    """
    command = ["ssh", "-T", "-o", "BatchMode=yes", "-o", "ConnectTimeout=4"]
    command += ["-o", "ServerAliveInterval=2", "-o", "ServerAliveCountMax=2"]
    command += ["-o", "ControlPath=none", "-o", "LogLevel=ERROR"]
    key = values.get("ansible_ssh_private_key_file") or values.get("ansible_private_key_file")
    if key:
        path = Path(str(key)).expanduser()
        command += ["-i", str(path if path.is_absolute() else inventory / path)]
    if port := values.get("ansible_port") or values.get("ansible_ssh_port"):
        command += ["-p", str(port)]
    for variable in ("ansible_ssh_common_args", "ansible_ssh_extra_args"):
        command += shlex.split(str(values.get(variable) or ""))
    user = values.get("ansible_user") or values.get("ansible_ssh_user")
    host = str(values.get("ansible_host") or name)
    return (*command, f"{user}@{host}" if user else host)


def open_inventory(inventory: Path, vault_password_file: Path | None) -> tuple[Any, Any, Any]:
    """Return Ansible's loader, inventory manager and variable manager. Raises AnsibleError."""
    from ansible.inventory.manager import InventoryManager
    from ansible.parsing.dataloader import DataLoader
    from ansible.parsing.vault import VaultSecretsContext, get_file_vault_secret
    from ansible.plugins.loader import init_plugin_loader
    from ansible.utils.collection_loader import AnsibleCollectionConfig
    from ansible.vars.manager import VariableManager

    # Variables need the plugin loader to look up secrets through a collection, such as the one for HashiCorp Vault.
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    forget_variable_files()
    loader = DataLoader()
    # Inline `!vault` values take their passwords from this process-wide context, not from the loader.
    if not VaultSecretsContext.current(optional=True):
        VaultSecretsContext.initialize(VaultSecretsContext([]))
    if vault_password_file:
        secret = get_file_vault_secret(filename=str(vault_password_file.resolve()), loader=loader)
        secret.load()
        loader.set_vault_secrets([("default", secret)])
        VaultSecretsContext.current().secrets.insert(0, ("default", secret))
    manager = InventoryManager(loader=loader, sources=[str(inventory)])
    return loader, manager, VariableManager(loader=loader, inventory=manager)


def _inventory_variables(
    inventory: Path, vault_password_file: Path | None
) -> dict[str, dict[str, Any]]:
    """Return the variables of the cluster's hosts and a pair's witness, resolved by Ansible's rules and with templates rendered.

    `ansible-inventory --list` does not render templates such as `{{ inventory_dir }}/ssh/id`, which are common in SSH key paths.
    """
    from ansible.errors import AnsibleError
    from ansible.template import Templar

    pattern = re.compile(
        r"ansible_(host|port|user|become|sudo_pass|ssh_|private_key)|(vip_(ipv4|ipv6|fqdn)|site_name|cluster_address)$"
    )
    more = {"site_environment", "langflow_ha_mode", "langflow_superuser", "tls_ca_certificate"}
    more |= {"external_balancer_networks", "external_balancer_detection_seconds"}
    more |= {"inventory_dir", "peer_inventory", SUPERUSER_PASSWORD, SUPERUSER_PASSWORD + FORMER}
    more |= {SECRET_KEY}
    try:
        loader, manager, variables = open_inventory(inventory, vault_password_file)
        groups = manager.get_groups_dict()

        def rendered(host: Any) -> dict[str, Any]:
            values = variables.get_vars(host=host)
            directory = inventory if inventory.is_dir() else inventory.parent
            values["inventory_dir"] = str(directory.resolve())
            templar = Templar(loader=loader, variables=values)
            return {
                name: templar.template(value)
                for name, value in values.items()
                if pattern.match(name) or name in more or secret_kind(name) == "key"
            } | {"group_names": [group.name for group in host.get_groups()]}

        # The inventory's other hosts may have variables that cannot be evaluated here.
        result = {name: rendered(manager.get_host(name)) for name in groups.get("cluster", [])}
        if any(values.get("peer_inventory") for values in result.values()):
            result |= {
                name: rendered(manager.get_host(name)) for name in groups.get(peer.WITNESS, [])
            }
    except AnsibleError as error:
        fix = (
            "; set ANSIBLE_VAULT_PASSWORD_FILE (playbooks run this command too, and cannot pass on a typed password)"
            if "vault password" in str(error).lower() and not vault_password_file
            else ""
        )
        raise SiteError(f"{inventory}: {str(error).rstrip('.')}{fix}") from error
    return result


def _bare(vip: Any) -> str:
    """Return the address of "198.18.10.100/24" without its prefix length; "" stays ""."""
    return str(ip_interface(str(vip)).ip) if vip else ""


def _detection_s(values: Mapping[str, Any]) -> int:
    if not values.get("external_balancer_networks"):
        return 0
    seconds = str(values.get("external_balancer_detection_seconds", 15))
    if not seconds.isdecimal():
        raise SiteError(f"external_balancer_detection_seconds = {seconds}: give whole seconds")
    return int(seconds)


def build_site(
    inventory: Path, hosts: Mapping[str, Mapping[str, Any]], lab: Mapping[str, Any] | None = None
) -> Site:
    """Build a `Site` from rendered host variables (`_inventory_variables`) and a lab's description."""
    members = {name: values for name, values in hosts.items() if _is_member(values)}
    if not members:
        raise SiteError(
            f"{inventory}: the group `cluster` is empty; name the nodes of the site in it"
        )
    shared = next(iter(members.values()))
    described = {node["name"]: node for node in (lab or {}).get("nodes", [])}
    nodes = {
        name: Node(
            name=member_name(name),
            inventory_name="" if member_name(name) == name else name,
            address=str(values.get("ansible_host") or name),
            cluster_address=_cluster_address(name, values),
            groups=frozenset(values.get("group_names", ())) & frozenset(GROUPS),
            ssh=_ssh_command(name, values, inventory),
            sudo=(values.get("ansible_user") or values.get("ansible_ssh_user")) != "root",
            sudo_password=_sudo_password(values),
            container=str(described.get(name, {}).get("container", "")),
            address6=str(described.get(name, {}).get("address6", "")),
            detection_s=_detection_s(values),
        )
        for name, values in hosts.items()
    }
    vip4 = _bare(shared.get("vip_ipv4"))
    if not vip4:
        raise SiteError(
            f"{inventory}: vip_ipv4 is not set; give the virtual IP, as in 192.0.2.10/24"
        )
    credentials = {}
    for kind, name in {"password": "", "former": FORMER}.items():
        if password := shared.get(SUPERUSER_PASSWORD + name):
            credentials[kind] = str(password)
    if key := shared.get(SECRET_KEY):
        credentials["kit"] = kit_password(key)
    other = shared.get("peer_inventory")
    witnesses = [name for name in hosts if peer.WITNESS in hosts[name].get("group_names", ())]
    if lab and lab.get("peer_vip"):
        # The lab holds two sites, and each has its own name and VIP.
        lab = {**lab, "name": "", "url": f"https://{vip4}"}
    return Site(
        name=str((lab or {}).get("name") or shared.get("site_name") or "langflow"),
        inventory=inventory,
        nodes=tuple(nodes[name] for name in members),
        vip4=vip4,
        vip6=_bare(shared.get("vip_ipv6")),
        url=str((lab or {}).get("url") or f"https://{shared.get('vip_fqdn') or vip4}").rstrip("/."),
        ca_file=_ca_file(shared, lab),
        superuser=str(shared.get("langflow_superuser") or "admin"),
        credentials=credentials,
        # A site is production unless it is explicitly marked as test. Preflight rejects unknown values.
        production=shared.get("site_environment") != "test",
        mode=str(shared.get("langflow_ha_mode") or "active_active"),
        lab=inventory.parent if lab else None,
        peer_inventory=peer.locate(shared.get("inventory_dir", inventory), str(other))
        if other
        else None,
        witness=nodes[witnesses[0]] if other and witnesses else None,
        secret_keys={
            "" if name == SECRET_KEY else name.split("_")[2]: str(key)
            for name, key in shared.items()
            if name == SECRET_KEY or secret_kind(name) == "key"
        },
    )


def _cluster_address(name: str, values: Mapping[str, Any]) -> str:
    """Return the node's cluster address, or its SSH name while preflight has not recorded one."""
    try:
        return member_address(name, values)
    except MemberError:
        return str(values.get("ansible_host") or name)


def _sudo_password(values: Mapping[str, Any]) -> str:
    try:
        return sudo.password(values)
    except OSError as error:
        raise SiteError(f"ANSIBLE_BECOME_PASSWORD_FILE: {error}") from error


def _is_member(values: Mapping[str, Any]) -> bool:
    return "cluster" in values.get("group_names", ())


def _ca_file(shared: Mapping[str, Any], lab: Mapping[str, Any] | None) -> Path | None:
    """Return the file with the site's CA: the lab's, or one written beside the records."""
    if lab and lab.get("ca_file"):
        return Path(str(lab["ca_file"]))
    pem = shared.get("tls_ca_certificate")
    if not pem:
        return None
    path = DATA / ".drills" / f"{shared.get('site_name') or 'langflow'}-ca.crt"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(str(pem), "utf-8")
    return path


def forget_variable_files() -> None:
    """Make Ansible list group_vars and host_vars again; it caches the file names for the life of the process."""
    from ansible.plugins.vars import host_group_vars

    host_group_vars.FOUND.clear()
    host_group_vars.NAK.clear()


def load_site(
    *, lab: str = "", inventory: Path | None = None, vault_password_file: Path | None = None
) -> Site:
    """Load the site from a lab name or else from an inventory directory. Raises SiteError.

    The inventory and the vault password file may come from environment variables meant for another site. A named lab therefore overrides
    the inventory, and the lab's password file overrides all others. A lab's inventory directory selects that lab.
    """
    description: dict[str, Any] | None = None
    if lab or inventory is None:
        file = LABS / (lab or "demo") / "lab.json"
        if not file.exists():
            raise SiteError(
                f"there is no lab called {lab or 'demo'} ({file} is missing); "
                "start one with `langflow-ha lab up`, or give --inventory"
            )
        description = lab_description(file)
        inventory = Path(str(description["inventory"]))
    elif (file := inventory.parent / "lab.json").is_file():
        description = lab_description(file)
    if not inventory.exists():
        raise SiteError(f"inventory {inventory} does not exist")
    named = (description or {}).get("vault_password_file") or vault_password_file
    named = named or os.environ.get("ANSIBLE_VAULT_PASSWORD_FILE")
    hosts = _inventory_variables(inventory, Path(str(named)) if named else None)
    return build_site(inventory, hosts, description)


def lab_description(file: Path) -> dict[str, Any]:
    """Return `lab.json` as `langflow-ha lab info --json` prints it, with the defaults filled in."""
    description = json.loads(file.read_text("utf-8"))
    if not isinstance(description, dict):
        raise SiteError(f"{file} does not contain a JSON object; run `langflow-ha lab up` again")
    description.setdefault("name", file.parent.name)
    description.setdefault("inventory", str(file.parent / "inventory"))
    return description
