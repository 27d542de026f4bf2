"""Convert inventory host names to the member lists that roles take as input."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from langflow_ha.controller.filters import addresses
from langflow_ha.node.lib.members import url_host

IPV4 = re.compile(r"\d+(\.\d+){3}")
MEMBER_NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}")
"""What HAProxy takes as a server name, and PostgreSQL does not truncate."""


class MemberError(ValueError):
    """A host has no address to use as a cluster member."""


def member_name(host: str) -> str:
    """Return the name of an inventory host in the daemons, the metrics and the logs.

    Running clusters have stored the result, so it must never change for any input.
    """
    if MEMBER_NAME.fullmatch(host := str(host)):
        return host
    readable = re.sub(r"[^a-z0-9]+", "-", host.lower()).lstrip("-")[:20].rstrip("-")
    return f"{readable or 'node'}-{hashlib.sha256(host.encode()).hexdigest()[:8]}"


def inventory_name(member: str, hosts: Iterable[str]) -> str:
    """Return the host among `hosts` that has this member name, or `member` if there is none."""
    return next((host for host in hosts if member_name(host) == member), member)


def is_address(text: str) -> bool:
    """Tell whether `text` is meant as an IP address and not as a name."""
    return ":" in text or IPV4.fullmatch(text) is not None


def node_address(name: str, given: str, inventory_dir: str) -> str:
    """Return a host's cluster address: `given` if that is an IP address, else the one that preflight recorded.

    A name is never returned, because it would put DNS between the members of a quorum.
    """
    if is_address(given or name):
        return given or name
    if found := addresses.read(Path(inventory_dir)).get(name):
        return found
    raise MemberError(
        f"the cluster address of {name} is not known. Run playbooks/preflight.yml while {name} is reachable, "
        f"which records it in {addresses.FILE} beside the inventory, or set cluster_address for {name}"
    )


def member_address(name: str, host: Mapping[str, Any]) -> str:
    """Return the cluster address of a host with the variables `host`."""
    given = host.get("cluster_address") or host.get("ansible_host") or ""
    return node_address(name, str(given), str(host.get("inventory_dir") or ""))


def cluster_members(
    names: Iterable[str], hostvars: Mapping[str, Mapping[str, Any]]
) -> list[dict[str, str]]:
    """Return `[{name, address}, …]` for the hosts in `names`, in that order. `name` is the member name."""
    members = []
    for name in map(str, names):
        host = hostvars.get(name)
        if host is None:
            raise MemberError(f"host {name} is in a group but not in the inventory")
        members.append({"name": member_name(name), "address": member_address(name, host)})
    return members


def host_values(
    names: Iterable[str], hostvars: Mapping[str, Mapping[str, Any]], setting: str
) -> list[Any]:
    """Return a setting's value on each host of `names` that has one. `hostvars` has no role defaults."""
    hosts = (hostvars[name] for name in names)
    return [host[setting] for host in hosts if setting in host]


def member_urls(members: Iterable[Mapping[str, str]], port: int) -> list[dict[str, str]]:
    """Return `[{name, url}, …]` for an HTTPS service on each member."""
    return [
        {"name": member["name"], "url": f"https://{url_host(member['address'])}:{port}"}
        for member in members
    ]


def nodes_with_groups(
    members: Mapping[str, Iterable[Mapping[str, str]]], pools: Mapping[str, Iterable[str]]
) -> list[dict[str, Any]]:
    """Return the members of `cluster`, each with the `groups` that the status page shows for it."""
    nodes: dict[str, dict[str, Any]] = {
        member["name"]: {**member, "groups": ["cluster"]} for member in members["cluster"]
    }
    names = {
        group: [member["name"] for member in members[group]]
        for group in members
        if group not in ("cluster", "monitoring")
    } | {f"langflow_{pool}": list(pools[pool]) for pool in pools}
    for group, in_group in names.items():
        for name in nodes.keys() & in_group:
            nodes[name]["groups"].append(group)
    return list(nodes.values())


def dns_name(name: str) -> str:
    """Return the name for the hosts file and the certificate. It differs only for a host that is named by its address."""
    return f"ip-{name.replace('.', '-')}" if IPV4.fullmatch(name) else name
