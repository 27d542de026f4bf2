"""Check hosts and groups: names, addresses, group sizes and VRRP priorities."""

from __future__ import annotations

import re
from collections.abc import Iterator
from difflib import get_close_matches

from langflow_ha.controller.filters.members import is_address, member_name
from langflow_ha.controller.preflight.model import (
    Problem,
    Site,
    contains_placeholder,
    listing,
    parse_address,
    whole,
)
from langflow_ha.node.health_agent.model import WEIGHT_BONUS

GROUPS = (
    "cluster",
    "balancer",
    "langflow",
    "etcd",
    "postgresql",
    "valkey",
    "minio",
    "nfs_server",
    "monitoring",
)
REMOVED = "removed"
"""Group of hosts, dead or alive, that await removal from the cluster."""

LARGEST_ETCD = 5
"""Every write waits for a majority. The etcd role has the same limit."""

LOWEST_PRIORITY, HIGHEST_PRIORITY = 101, 214
"""The priority must stay above 0 with weight −100 (unhealthy), and below VRRP's 255 with +40 (VIP owner)."""


def host_names(site: Site) -> Iterator[Problem]:
    """Require host names that PostgreSQL can tell apart."""
    slots: dict[str, str] = {}
    for host in site.hosts:
        # Patroni derives the name of a member's replication slot like this.
        first_host = slots.setdefault(re.sub(r"[.-]", "_", member_name(host).lower()), host)
        if first_host != host:
            yield Problem(
                "host_name",
                "inventory_hostname",
                host,
                f"differs from {first_host} only in case or punctuation, which PostgreSQL's replication slots ignore",
                "give the host another name in the inventory, and put this one into ansible_host",
            )


def membership(site: Site) -> Iterator[Problem]:
    """Reject component hosts that are outside `cluster` or also in `removed`, and misspelt groups."""
    cluster = set(site.members("cluster"))
    for group in GROUPS[1:]:
        for host in site.members(group):
            if cluster and host not in cluster:
                yield Problem(
                    "membership",
                    f"group {group}",
                    host,
                    f"{host} is in {group} but not in cluster, so it would get no base "
                    "configuration and no firewall",
                    f"add {host} to the group cluster",
                )
    for group in GROUPS:
        for host in set(site.members(group)) & set(site.members(REMOVED)):
            yield Problem(
                "membership",
                f"group {REMOVED}",
                host,
                f"{host} is marked for removal, but is also in {group}",
                f"take {host} out of every other group, or out of the group {REMOVED} if it should stay",
            )
    for group in sorted(set(site.groups) - {*GROUPS, REMOVED, "all", "ungrouped"}):
        close = get_close_matches(group, GROUPS, n=1, cutoff=0.75)
        if close and site.members(group) and not site.members(close[0]):
            yield Problem(
                "membership",
                f"group {group}",
                listing(site.members(group)),
                "no component uses this group name",
                f"did you mean {close[0]}?",
            )


def _needed(site: Site) -> Iterator[tuple[str, int, str]]:
    """Yield (group, minimum size, reason) for the groups that this site's settings require."""
    yield "cluster", 1, "the cluster has no node"
    yield "balancer", 2, "with fewer than two balancers the virtual IP cannot move"
    yield "langflow", 2, "with fewer than two LangFlow nodes, one failure stops the service"
    if not site.has_external_database:
        yield "postgresql", 2, "with fewer than two database nodes there is no standby"
        yield "etcd", 3, "with fewer than three etcd members, one failure loses the quorum"
    if site.value("langflow_ha_mode") == "active_active":
        why = "active_active shares queue and cache in Valkey, whose Sentinels need a majority"
        yield "valkey", 3, why
    if site.value("storage_backend") == "minio":
        yield (
            "minio",
            3,
            "with fewer than three MinIO nodes, one failure loses the files or makes them read-only",
        )


def sizes(site: Site) -> Iterator[Problem]:
    """Reject groups that are too small, an even number of voters, and too many etcd members."""
    for group, fewest, why in _needed(site):
        members = site.members(group)
        if len(members) < fewest:
            yield Problem(
                "sizes",
                f"group {group}",
                listing(members),
                f"{why} (found {len(members)}, needed {fewest})",
                f"put at least {fewest} host{'s' if fewest > 1 else ''} into the group {group}",
            )
    for group, voter in (("etcd", "etcd member"), ("valkey", "Sentinel")):
        count = len(site.members(group))
        if count and count % 2 == 0:
            yield Problem(
                "sizes",
                f"group {group}",
                listing(site.members(group)),
                f"{count} is an even number of {voter}s: it survives no more losses than "
                f"{count - 1}, and an even network split stops both halves",
                f"add one or take one away; a small witness node will do as the extra {voter}",
            )
    if len(site.members("etcd")) > LARGEST_ETCD:
        yield Problem(
            "sizes",
            "group etcd",
            listing(site.members("etcd")),
            f"more than {LARGEST_ETCD} etcd members slow down every write for little gain",
            "use three or five",
        )
    if len(site.members("cluster")) == 2:
        yield Problem(
            "sizes",
            "group cluster",
            listing(site.members("cluster")),
            "two nodes cannot distinguish a dead peer from a network partition",
            "add a witness node (etcd and Sentinel only) as inventories/minimal shows",
        )


def addresses(site: Site) -> Iterator[Problem]:
    """Reject node addresses that are malformed, unusable by other nodes, or duplicated."""
    owners: dict[str, list[str]] = {}
    for host, variables in site.hosts.items():
        name = "cluster_address" if variables.get("cluster_address") else "ansible_host"
        value = variables.get(name) or host
        # For a name, the node is asked later.
        if contains_placeholder(value) or (name == "ansible_host" and not is_address(str(value))):
            continue
        address = parse_address(value)
        if address is None:
            yield Problem(
                "address",
                f"{name} of {host}",
                str(value),
                "is not an IP address; a name would put DNS between the cluster's members",
                "write the node's IPv4 address in the cluster's network",
            )
        elif address.is_loopback or address.is_unspecified or address.is_multicast:
            yield Problem(
                "address",
                f"{name} of {host}",
                str(value),
                "other nodes cannot reach this address",
                "use the address that the node has in the cluster's network",
            )
        elif address.version == 6:
            yield Problem(
                "address",
                f"{name} of {host}",
                str(value),
                "is an IPv6 address, but the nodes use IPv4 between each other",
                f"set cluster_address of {host} to its IPv4 address; to serve users over IPv6, set vip_ipv6",
            )
        else:
            owners.setdefault(str(address), []).append(host)
    for address_text, hosts in owners.items():
        if len(hosts) > 1:
            yield Problem(
                "address",
                "cluster_address",
                address_text,
                f"is the address of {listing(hosts)} at once",
                "give each host its own address",
            )


def priorities_by_order(count: int) -> list[int]:
    """Return the default priorities that the keepalived role assigns to `count` balancers."""
    step = min(15, 30 // max(count - 1, 1))
    return [200 - step * place for place in range(count)]


def priorities(site: Site) -> Iterator[Problem]:
    """Reject VRRP priorities that are out of range, duplicated, or too far apart for the owner to keep the VIP."""
    balancers = site.members("balancer")
    by_order = priorities_by_order(len(balancers))
    found: dict[str, int] = {}
    for host, default in zip(balancers, by_order, strict=True):
        raw = site.hosts[host].get("vip_base_priority")
        if contains_placeholder(raw):
            continue
        value = default if raw in (None, "", 0) else whole(raw)
        if value is None or not LOWEST_PRIORITY <= value <= HIGHEST_PRIORITY:
            yield Problem(
                "priority",
                f"vip_base_priority of {host}",
                str(raw),
                f"has to be between {LOWEST_PRIORITY} and {HIGHEST_PRIORITY}, so that the health "
                "agent's weights keep it within VRRP's range",
                "choose one in that range, or remove it and let the order in the inventory decide",
            )
        else:
            found[host] = value
    for value in sorted(set(found.values())):
        hosts = [host for host in found if found[host] == value]
        if len(hosts) > 1:
            yield Problem(
                "priority",
                "vip_base_priority",
                str(value),
                f"is the priority of {listing(hosts)} at once, so both would claim the virtual IP",
                "give each balancer its own priority; by their order in the inventory they have "
                f"{listing(map(str, by_order))}",
            )
    if found and max(found.values()) - min(found.values()) >= WEIGHT_BONUS:
        yield Problem(
            "priority",
            "vip_base_priority",
            listing(f"{host} {value}" for host, value in found.items()),
            f"are {WEIGHT_BONUS} or more apart, but holding the virtual IP adds only {WEIGHT_BONUS}: "
            "a balancer that returns would take it back",
            f"keep them less than {WEIGHT_BONUS} apart; by their order in the inventory they have "
            f"{listing(map(str, by_order))}",
        )


CHECKS = (host_names, membership, sizes, addresses, priorities)
