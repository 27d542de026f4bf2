"""Compare a node's sockets with the firewall rules that it will get. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from fnmatch import fnmatch
from ipaddress import IPv6Address, ip_address, ip_network

from langflow_ha.controller.preflight.model import Address, Note, Problem, listing
from langflow_ha.controller.preflight.observed import Node

LISTENERS = "listeners"
OWN_UNITS = (
    *("langflow*", "backend-proxy.*", "haproxy.*", "keepalived.*", "etcd.*", "patroni*", "minio.*"),
    *("valkey*", "redis*", "prometheus*", "node_exporter.*", "grafana-server.*", "pdns.*"),
    *("chrony.*", "nfs*", "rpc*"),
)
"""The kit's units and those of its packages. What the rules leave closed there is meant to be."""
NEEDS_NO_RULE = {
    ("udp", 68),  # DHCP client
    ("udp", 546),
    ("tcp", 111),  # rpcbind's socket unit; NFS 4 does not use it
    ("udp", 111),
    ("udp", 5353),  # systemd-resolved: mDNS and LLMNR
    ("tcp", 5355),
    ("udp", 5355),
}
FIRST_EPHEMERAL_PORT = 32768


def _address(text: str) -> Address:
    address = ip_address(text)
    return (isinstance(address, IPv6Address) and address.ipv4_mapped) or address


def _sources(node: Node, protocol: str, port: int) -> list[str]:
    return [
        source
        for rule in node.node["firewall_rules"]
        if rule.get("protocol", "tcp") == protocol and port in map(int, rule["ports"])
        for source in rule["sources"]
    ]


def lockout(host: str, node: Node) -> Iterator[Problem]:
    """Reject rules that would drop a new connection like the controller's current one."""
    if not node.node["firewall_rules"] or not node.seen["connection"]:
        return
    client, port = _address(node.seen["connection"]["client"]), node.seen["connection"]["port"]
    sources = _sources(node, "tcp", port)
    if client.is_loopback or node.holds(str(client)):
        return
    if any(client in ip_network(source, strict=False) for source in sources):
        return
    yield Problem(
        "lockout",
        f"SSH connection to {host}",
        f"from {client} to port {port}",
        f"the firewall would shut it out, because it opens that port to {listing(sources)}",
        f"add {ip_network(client)} to operator_networks; behind a jump host or NAT, the node sees that address"
        if sources
        else f"set ansible_port: {port} for {host}, or open the port with firewall_extra_rules",
    )


def _cut_off(node: Node) -> Iterator[tuple[str, int, str]]:
    for protocol, key in (("tcp", "listeners"), ("udp", "udp_listeners")):
        for found in node.seen[key]:
            port = found["port"]
            harmless = (
                _address(found["address"]).is_loopback
                or any(fnmatch(found["unit"], pattern) for pattern in OWN_UNITS)
                # The kernel's sockets belong to NFS. Docker forwards its ports, which the rules do not filter.
                or found["process"] in ("", "docker-proxy")
                or (protocol, port) in NEEDS_NO_RULE
                # A client's UDP socket looks like a listener.
                or (protocol == "udp" and port >= FIRST_EPHEMERAL_PORT)
            )
            if not harmless and not _sources(node, protocol, port):
                yield protocol, port, found["unit"] or found["process"]


def notes(nodes: Mapping[str, Node]) -> Iterator[Note]:
    """Warn about other programs' listeners whose port no rule opens."""
    hosts: dict[tuple[str, int, str], list[str]] = {}
    for host, node in nodes.items():
        if node.seen and node.node["firewall_rules"]:
            for found in set(_cut_off(node)):
                hosts.setdefault(found, []).append(host)
    if hosts:
        ports = listing(
            f"{protocol} {port} ({owner} on {listing(names)})"
            for (protocol, port, owner), names in sorted(hosts.items())
        )
        yield Note(
            "firewall_extra_rules",
            "",
            f"The firewall blocks these listeners: {ports}. Open the ports that other machines need "
            f"(docs/inventory.md). To hide this warning, add {LISTENERS} to preflight_skip.",
            "warning",
        )
