"""Read the other site's inventory, which `peer_inventory` names."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from langflow_ha.controller.filters.members import MemberError, cluster_members
from langflow_ha.controller.filters.tenants import resolve_all

WITNESS, DNS = "witness", "dns"
"""Groups of a pair of sites. Their hosts need not be in `cluster`."""
GROUPS = ("cluster", "balancer", "langflow", "etcd", "postgresql", "minio", "nfs_server", DNS)


class PeerError(Exception):
    """The other site's inventory is unusable."""

    def __init__(self, reason: str, fix: str) -> None:
        super().__init__(f"{reason}; {fix}")
        self.reason, self.fix = reason, fix


class Variables(Mapping[str, Any]):
    """A host's variables. Each is rendered when it is read, because others may need facts."""

    def __init__(self, raw: Mapping[str, Any], templar: Any) -> None:
        self.raw, self._templar = raw, templar

    def render(self, value: Any) -> Any:
        """Evaluate a part of a raw value."""
        return self._templar.template(value)

    def __getitem__(self, name: str) -> Any:
        return self.render(self.raw[name])

    def __iter__(self) -> Iterator[str]:
        return iter(self.raw)

    def __len__(self) -> int:
        return len(self.raw)


@dataclass(frozen=True)
class Inventory:
    """The groups of an inventory, and the variables of the hosts in the kit's groups."""

    groups: Mapping[str, Sequence[str]]
    hosts: Mapping[str, Variables]


def locate(inventory_dir: str | Path, peer_inventory: str) -> Path:
    """Return the absolute path that the `peer_inventory` of an inventory directory names."""
    return (Path(inventory_dir) / Path(peer_inventory).expanduser()).resolve()


def load(directory: Path, loader: Any) -> Inventory:
    """Load an inventory with Ansible's `loader`, which holds the vault passwords. Raises PeerError.

    Extra variables (`-e`) of a running playbook apply to this inventory too.
    """
    from ansible.errors import AnsibleError
    from ansible.inventory.manager import InventoryManager
    from ansible.template import Templar
    from ansible.vars.manager import VariableManager

    fix = "name the other site's inventory directory, relative to this one, such as ../south"
    if not directory.is_dir():
        raise PeerError(f"{directory} is not a directory", fix)
    try:
        manager = InventoryManager(loader=loader, sources=[str(directory)])
        groups = manager.get_groups_dict()
        variables = VariableManager(loader=loader, inventory=manager)
        names = dict.fromkeys(host for name in (*GROUPS, WITNESS) for host in groups.get(name, ()))
        raw = {name: variables.get_vars(host=manager.get_host(name)) for name in names}
    except AnsibleError as error:
        raise PeerError(
            f"{directory} cannot be read: {str(error).rstrip('.')}",
            "correct that inventory; both sites use one vault and one vault password",
        ) from error
    if not groups.get("cluster"):
        raise PeerError(f"{directory} has no host in the group cluster", fix)
    return Inventory(
        groups, {name: Variables(values, Templar(loader, values)) for name, values in raw.items()}
    )


def describe(inventory: Inventory) -> dict[str, Any]:
    """Return the value of `__peer`, by the rules of playbooks/group_vars/all. Raises PeerError."""
    site = inventory.hosts[inventory.groups["cluster"][0]]
    if not site.get("vip_ipv4"):
        raise PeerError("the other site has no vip_ipv4", "set it in that inventory")
    storage = str(site.get("storage_backend", "minio"))
    used = {"minio": storage == "minio", "nfs_server": storage == "nfs"}
    try:
        members = {
            group: cluster_members(inventory.groups.get(group, ()), inventory.hosts)
            if used.get(group, True)
            else []
            for group in GROUPS
        }
    except MemberError as error:
        raise PeerError(str(error), "apply this fix to the other site's inventory") from error
    try:
        tenants = resolve_all(site.get("tenants"), inventory.groups.get("langflow", ()))
    except (AttributeError, KeyError, TypeError, ValueError) as error:
        fix = "run preflight.yml with that inventory"
        raise PeerError("the other site's tenants are not valid", fix) from error
    vips = (site["vip_ipv4"], site.get("vip_ipv6"))
    return {
        "name": str(site.get("site_name", "langflow")),
        "vip_addresses": [str(vip).partition("/")[0] for vip in vips if vip],
        "members": members,
        "storage": storage,
        "s3": {
            "endpoint": str(site.get("external_s3_endpoint", "")) if storage == "s3" else "",
            "bucket": "langflow" if storage == "minio" else str(site.get("external_s3_bucket", "")),
            "region": str(site.get("external_s3_region", "us-east-1")),
        },
        "tenant_buckets": {tenant["name"]: tenant["bucket"] for tenant in tenants},
    }
