"""Level B: evaluate the observations of the nodes. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatch
from ipaddress import ip_interface
from typing import Any

from langflow_ha.controller.filters.tenants import mebibytes
from langflow_ha.controller.platforms import default_platform, platforms
from langflow_ha.controller.preflight import firewall
from langflow_ha.controller.preflight.model import Note, Problem, listing
from langflow_ha.controller.preflight.observed import Node

LOOPBACK, ANY, OWN = "loopback", "any", "own"


@dataclass(frozen=True)
class Port:
    """A component's TCP port, its bind address, and the units that may already listen on it."""

    number: int
    where: str
    units: tuple[str, ...]
    in_kernel: bool = False
    """The kernel listens itself, so the socket belongs to no process or unit."""


_LANGFLOW = ("langflow.service", "langflow@*.service")
_PROXY = ("backend-proxy.service",)
_VALKEY = ("valkey*.service", "redis*.service")
_TRACES = ("langflow-ha-traces.service",)
_AGENT = ("langflow-ha-agent.service",)

PORTS: dict[str, tuple[Port, ...]] = {
    "cluster": (
        Port(7950, OWN, _AGENT),
        Port(7951, OWN, _AGENT),
        Port(7956, OWN, ("langflow-ha-ship.service",)),
        Port(9100, OWN, ("prometheus-node-exporter.service", "node_exporter.service")),
    ),
    "balancer": (
        Port(80, ANY, ("haproxy.service",)),
        Port(443, ANY, ("haproxy.service",)),
        Port(8404, OWN, ("haproxy.service",)),
        Port(8404, LOOPBACK, ("haproxy.service",)),
    ),
    "readiness": (Port(8407, ANY, ("haproxy.service",)),),
    "langflow": (
        Port(7860, OWN, _LANGFLOW),
        Port(9190, OWN, _LANGFLOW),
        Port(7868, OWN, _PROXY),
        Port(5431, LOOPBACK, _PROXY),
        Port(5432, LOOPBACK, _PROXY),
        Port(6379, LOOPBACK, _PROXY),
        Port(9010, LOOPBACK, _PROXY),
        Port(8405, OWN, _PROXY),
        Port(8405, LOOPBACK, _PROXY),
    ),
    "etcd": (Port(2379, OWN, ("etcd.service",)), Port(2380, OWN, ("etcd.service",))),
    "postgresql": (Port(5432, OWN, ("patroni*.service",)), Port(8008, OWN, ("patroni*.service",))),
    "valkey": tuple(Port(port, OWN, _VALKEY) for port in (6379, 6380, 26379, 26380)),
    "minio": (Port(9000, OWN, ("minio.service",)),),
    "monitoring": (
        Port(9090, OWN, ("prometheus.service",)),
        Port(9093, OWN, ("prometheus-alertmanager.service",)),
        Port(9094, OWN, ("prometheus-alertmanager.service",)),
        Port(9096, LOOPBACK, ("langflow-ha-prometheus-long.service",)),
        Port(9115, LOOPBACK, ("prometheus-blackbox-exporter.service",)),
        Port(9428, OWN, ("langflow-ha-log-gate.service",)),
        Port(9429, LOOPBACK, ("langflow-ha-log-store.service",)),
    ),
    "traces": (
        Port(4318, OWN, _TRACES),
        Port(4318, LOOPBACK, _TRACES),
        Port(7957, OWN, _TRACES),
        Port(7957, LOOPBACK, _TRACES),
    ),
    "pgbouncer": (Port(6432, OWN, ("langflow-ha-pooler.service",)),),
    "pgbouncer_client": (Port(6432, LOOPBACK, _PROXY),),
    "sso": (Port(4180, LOOPBACK, ("langflow-ha-sso.service",)),),
    "nfs_server": (Port(2049, OWN, ("nfs-server.service",), in_kernel=True),),
}
"""The kit's internal and public ports, by component."""
TENANT_PORTS = {"port": OWN, "metrics_port": OWN, "proxy_port": LOOPBACK, "runs_port": OWN}
TENANT_HELPERS_MB = 75
"""Memory of a tenant's Squid and background-run daemon."""


def from_result(result: Mapping[str, Any]) -> Node:
    """Turn the registered result of preflight_node into a Node."""
    if result.get("unreachable"):
        return Node(unreachable=True, error=str(result.get("msg", "")))
    if "observation" not in result:
        message = result.get("msg") or result.get("module_stderr") or "no facts were gathered"
        return Node(node=result.get("node", {}), error=str(message))
    return Node(
        node=result["node"],
        seen=result["observation"],
        time=float(result["time"]),
        before=float(result["before"]),
        after=float(result["after"]),
    )


def reachable(host: str, node: Node) -> Iterator[Problem]:
    """Report nodes that were unreachable or could not be examined."""
    detail = " ".join(node.error.split())[:300]
    if "privilege escalation prompt" in detail:
        yield Problem(
            "sudo",
            f"ansible_user of {host}",
            "",
            f"sudo did not answer on {host}: {detail}",
            "if the node has sudo-rs, use ansible-core 2.21.6 or newer, or set ansible_become_exe to the original sudo (sudo.ws on Ubuntu)",
        )
    elif node.unreachable:
        # Ansible's workers have no terminal on which ssh could prompt for the host key.
        unknown = "Host key verification failed" in detail
        yield Problem(
            "reachable",
            f"ansible_host of {host}",
            "",
            f"{host} cannot be reached: {detail}",
            "log in to it once with ssh, and confirm its key"
            if unknown
            else f"check address, SSH key and firewall; try: ansible {host} -m ping",
        )
    elif "password" in detail.lower():
        yield Problem(
            "sudo",
            f"ansible_user of {host}",
            "",
            f"sudo failed on {host}: {detail}",
            "add --ask-become-pass, or put ansible_become_password into the vault",
        )
    elif node.error:
        yield Problem(
            "reachable",
            host,
            "",
            f"{host} could not be examined: {detail}",
            f"find the cause with: ansible {host} -m ansible.builtin.setup -b (Python 3.11 or "
            "newer, and root access, are required)",
        )


def system(host: str, node: Node) -> Iterator[Problem]:
    """Check that each component supports the node's distribution and release."""
    found = node.seen["os"]
    variable, name = f"operating system of {host}", found["name"] or found["codename"]
    supported = {key: row for key, row in platforms().items() if row.id == found["id"]}
    given = node.node["os_releases"]
    if not node.node.get("allow_preview_platform"):
        if not given and (row := supported.get(found["codename"])) and row.preview:
            fix = f"use {default_platform().name}, or for a trial set preflight_allow_preview_platform: true"
            yield Problem("os", variable, name, f"{row.name} is a preview: {row.preview}", fix)
            return
        supported = {key: row for key, row in supported.items() if not row.preview}
    if not supported or not (given or found["codename"] in supported):
        reason = "the kit was never run on it, and has no LangFlow lock or package list for it"
        yield Problem("os", variable, name, reason, f"use {default_platform().name}")
        return
    for component in node.components:
        able = [key for key, row in supported.items() if component not in row.lacks]
        releases = given.get(component, given.get("default", able))
        if found["codename"] not in releases:
            yield Problem(
                "os",
                variable,
                name,
                f"{component} needs {found['id'].title()} {' or '.join(releases)}",
                f"install that release, or take {host} out of the group {component}",
            )


def release_upgrade(host: str, node: Node) -> Iterator[Problem]:
    """Reject a database node on which apt would install the packages of a newer release."""
    if "postgresql" in node.components and (offered := node.seen.get("newer_release")):
        yield Problem(
            "release_upgrade",
            f"apt sources of {host}",
            f"base-files {offered}",
            "they offer a newer release of the operating system, which has another major version of PostgreSQL; "
            "the kit upgrades neither",
            f"name the release {node.seen['os']['codename']} in /etc/apt/sources.list and sources.list.d, "
            "not stable or testing, and run apt-get update",
        )


def tenant_limits(host: str, node: Node) -> Iterator[Problem]:
    """Reject a limit for a whole tenant on a balancer whose HAProxy is older than 2.8."""
    platform = platforms().get(node.seen["os"]["codename"])
    if not platform or "balancer" not in node.components:
        return
    if tuple(map(int, platform.haproxy.split("."))) >= (2, 8):
        return
    for tenant in node.node.get("balanced_tenants", []):
        if int(tenant["requests"]):
            yield Problem(
                "tenants",
                f"requests of tenant {tenant['name']}",
                str(tenant["requests"]),
                f"needs HAProxy 2.8, and the balancer {host} has {platform.name} with HAProxy {platform.haproxy}",
                f"use {default_platform().name} on the balancers, or requests_per_credential instead",
            )


def _need(node: Node, table: str, components: Collection[str]) -> int:
    return sum(int(node.node[table].get(component, 0)) for component in components)


def _place(node: Node, component: str) -> str:
    """Return the directory that holds a component's data; "" for MinIO on dedicated file systems."""
    if component == "minio" and node.node["own_disks"]:
        return ""
    return "/opt/langflow" if component == "langflow" else "/var/lib"


def resources(host: str, node: Node) -> Iterator[Problem]:
    """Check memory, CPU count and CPU type against the needs of the node's components."""
    need = _need(node, "minimum_memory_mb", node.components)
    need += sum(mebibytes(tenant["memory_max"]) + TENANT_HELPERS_MB for tenant in node.tenants)
    users = [*node.components, *(f"tenant {tenant['name']}" for tenant in node.tenants)]
    if node.seen["memory_mb"] < need:
        yield Problem(
            "memory",
            f"memory of {host}",
            f"{node.seen['memory_mb']} MiB",
            f"{listing(users)} together need {need} MiB",
            "give the machine more memory, or move a component to another node "
            "(preflight_minimum_memory_mb sets the limits)",
        )
    cpus = max([int(node.node["minimum_cpus"].get(c, 0)) for c in node.components], default=0)
    if node.seen["cpus"] < cpus:
        yield Problem(
            "cpus",
            f"CPUs of {host}",
            str(node.seen["cpus"]),
            f"{listing(node.components)} need {cpus}",
            "give the machine more CPUs (preflight_minimum_cpus sets the limits)",
        )
    missing = node.seen["missing_instructions"]
    if missing and "langflow" in node.components:
        yield Problem(
            "cpu_type",
            f"CPU of {host}",
            f"without {listing(missing)}",
            "LangFlow's libraries (numpy) need x86-64-v2, so it would never start",
            "set the machine's CPU type to host or x86-64-v2-AES in the hypervisor, then switch it off and on",
        )


def disk_space(host: str, node: Node) -> Iterator[Problem]:
    """Reject file systems that are too small or too full for the components that use them."""
    free = int(node.node["minimum_free_disk_mb"])
    for disk in node.seen["disks"]:
        here = [name for name in node.components if _place(node, name) in disk["places"]]
        need = _need(node, "minimum_disk_mb", here)
        if disk["size_mb"] < need:
            yield Problem(
                "disk",
                f"{listing(disk['places'])} of {host}",
                f"{disk['size_mb']} MiB",
                f"{need} MiB are needed for {listing(here)}",
                "enlarge the file system (preflight_minimum_disk_mb sets the limits)",
            )
        if here and disk["free_mb"] < free:
            yield Problem(
                "disk",
                f"{listing(disk['places'])} of {host}",
                f"{disk['free_mb']} MiB free",
                f"at least {free} MiB have to be free",
                "free some space or enlarge the file system",
            )


def proxy(host: str, node: Node) -> Iterator[Problem]:
    """Reject a proxy in the login environment that would intercept requests to the cluster's own nodes."""
    if hosts := node.seen["proxied"]:
        known = node.seen["no_proxy"]
        yield Problem(
            "proxy",
            f"no_proxy of {host}",
            known,
            f"its login environment sets a proxy, which would be used for {listing(hosts)}",
            "list each address in the node's /etc/environment, because networks are not supported: "
            f"no_proxy={','.join(filter(None, [known, *hosts]))} (this applies to new logins; Ansible reuses its connection for two minutes)",
        )


def backups(host: str, node: Node) -> Iterator[Problem]:
    """Reject a backup directory that is local to the node instead of shared."""
    directory = node.node["backup_directory"]
    if directory in node.seen["on_system"]:
        yield Problem(
            "backup_directory",
            f"backup_directory of {host}",
            directory,
            "nothing is mounted there, and all database nodes need the same backups",
            "mount storage that they share, such as NFS, or set backup_target to s3 or minio",
        )


def store(host: str, node: Node) -> Iterator[Problem]:
    """Reject MinIO drives on a system file system. MinIO does not start with drives on the root file system."""
    if drives := [path for path in node.seen["on_system"] if path != node.node["backup_directory"]]:
        yield Problem(
            "store_disk",
            f"minio_drives of {host}",
            listing(drives),
            "would be on the file system of / or /var/lib, so MinIO could fill it and stop the node",
            "mount a file system of its own (XFS) there or above; or, if you monitor its free space, set "
            "minio_allow_root_disk: true",
        )


def certificate(_host: str, node: Node) -> Iterator[Problem]:
    """Reject an edge certificate that the nodes would not trust: they verify the cluster through the VIP."""
    if reason := node.seen["distrust"]:
        yield Problem(
            "authority",
            "edge_certificate_file",
            "",
            f"the nodes would not trust it: {reason}",
            "list your root CA's certificate file in extra_ca_certificates, and put intermediate certificates into "
            "edge_certificate_file, after the site's own certificate",
        )


def network(host: str, node: Node) -> Iterator[Problem]:
    """Check the node's host name, address and interface, and the VIPs against that interface's subnets."""
    if not node.seen["hostname_resolves"]:
        yield Problem(
            "hostname",
            f"host name of {host}",
            node.seen["hostname"],
            "the node cannot resolve its own name, which makes sudo and services slow",
            f"add it to /etc/hosts there: 127.0.1.1 {node.seen['hostname']}",
        )
    address = node.node["address"]
    address_interface = node.holds(address) if address else ""
    if address and not address_interface:
        found = [str(ip_interface(text).ip) for _, text in node.addresses()]
        yield Problem(
            "node_address",
            f"cluster_address of {host}",
            address,
            f"no interface of {host} has this address (it has {listing(found)})",
            f"set cluster_address of {host} to the address it has in the cluster's network",
        )
    if "balancer" not in node.components:
        return
    name = node.node["vip_interface"] or address_interface
    interface = next((i for i in node.seen["interfaces"] if i["name"] == name), None)
    if name and interface is None:
        yield Problem(
            "interface",
            f"vip_interface of {host}",
            name,
            f"{host} has no such interface",
            f"use one of {listing(i['name'] for i in node.seen['interfaces'])}",
        )
    if interface is None:
        return
    if not interface["up"]:
        yield Problem(
            "interface", f"vip_interface of {host}", name, "is down", "bring the interface up"
        )
    for text in node.node["vips"]:
        vip = ip_interface(text)
        networks = [
            ip_interface(other).network
            for other in interface["addresses"]
            if ip_interface(other).ip != vip.ip and not ip_interface(other).is_link_local
        ]
        variable = "vip_ipv4" if vip.version == 4 else "vip_ipv6"
        around = [found for found in networks if vip.ip in found]
        if not around:
            seen = listing(str(found) for found in networks if found.version == vip.version)
            yield Problem(
                "vip_subnet",
                variable,
                text,
                f"{host} has no IPv{vip.version} subnet on {name} that contains this address (found: {seen})",
                "choose it from the subnet of that interface, or set vip_interface of "
                f"{host} to the right one",
            )
        elif "/" not in text and vip.version == 4 and node.node["vip_interface"]:
            yield Problem(
                "vip_prefix",
                variable,
                text,
                "has no prefix length; with vip_interface the firewall needs it to admit the nodes' addresses in that subnet",
                f"write {vip.ip}/{around[0].prefixlen}",
            )
        # The prefix does not matter for an IPv6 VIP or an IPv4 /32: neither is chosen as a source address.
        elif vip.version == 4 and vip.network.prefixlen < 32 and vip.network not in around:
            yield Problem(
                "vip_prefix",
                variable,
                text,
                f"its subnet on {name} is {listing(str(found) for found in around)}; with another prefix the VIP owner would "
                "send from the virtual address, which the other nodes' firewalls reject",
                f"write {vip.ip}/{around[0].prefixlen}",
            )


def share(host: str, node: Node) -> Iterator[Problem]:
    """Report an unreachable NFS server or a shared directory that is not mounted."""
    server, directory = node.node["share_server"], node.node["share_directory"]
    if server and node.seen["share"]["error"]:
        yield Problem(
            "share",
            "external_nfs_server",
            server,
            f"{host} cannot connect to TCP 2049 there: {node.seen['share']['error']}",
            f"check the address, and that the NFS server and all firewalls admit {host}",
        )
    if directory and not node.seen["share"]["mounted"]:
        yield Problem(
            "share",
            "external_shared_directory",
            directory,
            f"nothing is mounted there on {host}: its files would stay on that node",
            "mount the share on every LangFlow and database node, at boot too, or let the kit do it "
            "(external_nfs_server and external_nfs_export)",
        )


def _required_ports(node: Node) -> Iterator[tuple[Port, set[str]]]:
    """Yield each port of the node with the literal addresses it will be opened on."""
    ports = [port for component in node.components for port in PORTS.get(component, ())]
    ports += [
        Port(int(tenant[key]), where, (f"langflow*{tenant['name']}.service",))
        for tenant in node.tenants
        for key, where in TENANT_PORTS.items()
    ]
    ports += [Port(int(tenant["tls_port"]), OWN, _PROXY) for tenant in node.tenants]
    for port in ports:
        if port.where == ANY:
            yield port, {"0.0.0.0", "::"}  # noqa: S104 - compared, not bound
        elif port.where == LOOPBACK:
            yield port, {"127.0.0.1"}
        else:
            yield port, {str(node.node["address"])}


def _overlap(listening: str, addresses: Collection[str]) -> bool:
    wildcards = {"0.0.0.0", "::"}  # noqa: S104 - compared, not bound
    return listening in wildcards or bool(wildcards & set(addresses)) or listening in addresses


def ports(host: str, node: Node) -> Iterator[Problem]:
    """Report ports of the kit that are in use by anything other than the kit's own units."""
    required = list(_required_ports(node))
    seen: set[tuple[int, str]] = set()
    for listener in node.seen["listeners"]:
        number, unit = listener["port"], listener["unit"]
        same = [(port, places) for port, places in required if port.number == number]
        own = any(fnmatch(unit, pattern) for port, _ in same for pattern in port.units)
        own = own or (not listener["process"] and any(port.in_kernel for port, _ in same))
        owner = unit or listener["process"] or "an unknown process"
        clash = any(_overlap(listener["address"], places) for _, places in same)
        if own or not clash or (number, owner) in seen:
            continue
        seen.add((number, owner))
        needed_by = sorted({pattern for port, _ in same for pattern in port.units})
        yield Problem(
            "port",
            f"port {number} of {host}",
            owner,
            f"{owner} listens on {listener['address']}:{number}, which {listing(needed_by)} needs",
            f"stop and disable {owner} on {host}, or move it to another port",
        )


def packet_filter(host: str, node: Node) -> Iterator[Problem]:
    """Reject another default-deny firewall (ufw, firewalld, /etc/nftables.conf), which the kit's rules cannot override."""
    if chains := node.seen["closed_chains"]:
        yield Problem(
            "packet_filter",
            f"firewall of {host}",
            listing(chains),
            "blocks traffic that the kit's firewall allows, so the nodes would not reach each other",
            "disable it, because the kit installs its own (ufw disable; systemctl disable --now firewalld, or nftables); or open "
            "the ports of docs/ports.md in it, and set preflight_skip: [packet_filter]",
        )


def clocks(nodes: Mapping[str, Node]) -> Iterator[Problem]:
    """Report clock skew against the controller or between nodes, allowing for the measurement error."""
    if not nodes:
        return
    limit = min(float(n.node["maximum_clock_skew_seconds"]) for n in nodes.values())
    fix = "set the node's clock and synchronise it with NTP (timedatectl timesync-status, chronyc tracking)"
    wrong = {h: n for h, n in nodes.items() if abs(n.offset) - n.uncertainty > limit}
    names = list(nodes)
    pairs = [
        (one, other)
        for index, one in enumerate(names)
        for other in names[index + 1 :]
        if abs(nodes[one].offset - nodes[other].offset)
        - nodes[one].uncertainty
        - nodes[other].uncertainty
        > limit
    ]
    if len(wrong) == len(nodes) > 1 and not pairs:
        offset = sum(node.offset for node in nodes.values()) / len(nodes)
        yield Problem(
            "clock",
            "clock of the controller",
            f"{-offset:+.1f} s",
            f"all {len(nodes)} nodes agree with each other, but not with this machine",
            "set the clock of this machine",
        )
        return
    for host, node in wrong.items():
        yield Problem(
            "clock",
            f"clock of {host}",
            f"{node.offset:+.1f} s",
            f"is more than {limit:g} s away from the controller's; leases and certificates "
            "depend on the time",
            fix,
        )
    for one, other in pairs:
        if one not in wrong and other not in wrong:
            skew = abs(nodes[one].offset - nodes[other].offset)
            yield Problem(
                "clock",
                f"clocks of {one} and {other}",
                f"{skew:.1f} s",
                f"differ by more than {limit:g} s; leases depend on the time",
                fix,
            )


def replicas(nodes: Mapping[str, Node]) -> Iterator[Problem]:
    """Reject Valkey nodes on different releases: an older server cannot replicate from a newer master."""
    releases = {
        host: node.seen["os"]["codename"]
        for host, node in nodes.items()
        if "valkey" in node.components and node.seen["os"]["codename"] in platforms()
    }
    if len(set(releases.values())) > 1:
        yield Problem(
            "valkey_release",
            "group valkey",
            listing(f"{host} {release}" for host, release in releases.items()),
            "these releases ship different server versions, and the older cannot replicate from the newer: after a "
            "failover it would have no data",
            "install the same release on all of them; while you replace them one by one: "
            "preflight_skip: [valkey_release]",
        )


def vip_free(nodes: Mapping[str, Node]) -> Iterator[Problem]:
    """Reject a VIP that is in use by a machine outside the cluster."""
    balancers = {h: n for h, n in nodes.items() if "balancer" in n.components}
    vips = dict.fromkeys(vip for node in balancers.values() for vip in node.node["vips"])
    for text in vips:
        address = str(ip_interface(text).ip)
        if any(node.holds(address) for node in nodes.values()):
            continue
        witnesses = [h for h, n in balancers.items() if n.seen["answering"].get(address)]
        if witnesses:
            yield Problem(
                "vip_free",
                "vip_ipv4" if ":" not in address else "vip_ipv6",
                text,
                f"another machine already answers at it (seen from {listing(witnesses)})",
                "choose a free address, or retire the machine that has it "
                f"(ip neigh show {address} gives its MAC address)",
            )


def successors(nodes: Mapping[str, Node]) -> Iterator[Problem]:
    """Reject removing the VIP owner from the balancers while no other balancer is serving yet."""
    balancers = {h: n for h, n in nodes.items() if "balancer" in n.components}
    vips = {str(ip_interface(vip).ip) for node in balancers.values() for vip in node.node["vips"]}
    removed_owners = [h for h, n in nodes.items() if h not in balancers and any(map(n.holds, vips))]
    serving = [
        host
        for host, node in balancers.items()
        if any(listener["unit"] == "haproxy.service" for listener in node.seen["listeners"])
    ]
    if removed_owners and not serving:
        yield Problem(
            "successors",
            "group balancer",
            listing(balancers),
            f"{listing(removed_owners)} owns the virtual IP but is no longer a balancer, and no new balancer serves yet, "
            "so the site would be down until the end of the run",
            f"keep {listing(removed_owners)} in the group balancer for one run, and take it out for the next",
        )


def notes(nodes: Mapping[str, Node], skip: Collection[str] = ()) -> Iterator[Note]:
    """Warn about blocked listeners, and about unattended upgrades, which can restart services on all nodes at once."""
    if firewall.LISTENERS not in skip:
        yield from firewall.notes(nodes)
    if hosts := [host for host, node in nodes.items() if node.seen.get("updates_itself")]:
        yield Note(
            "unattended-upgrades",
            f"on ({listing(hosts)})",
            "It restarts databases and balancers without coordination, on all nodes in the same night. Switch it off there "
            "(apt-get purge unattended-upgrades), and use rolling updates: docs/updates.md.",
        )


NODE_CHECKS = (
    system, proxy, resources, disk_space, store, backups, certificate, network, ports, packet_filter, share,
    release_upgrade, tenant_limits, firewall.lockout,
)  # fmt: skip


def problems(
    nodes: Mapping[str, Node], *, complete: bool = True, skip: Collection[str] = ()
) -> list[Problem]:
    """Return all problems of the nodes.

    `complete` means that `nodes` includes every balancer, including departing ones. Otherwise an
    omitted balancer may own the VIP, so the checks of VIP ownership are skipped.
    """
    found: list[Problem] = []
    seen = {host: node for host, node in nodes.items() if node.seen}
    for host, node in nodes.items():
        found += reachable(host, node)
    for host, node in seen.items():
        for check in NODE_CHECKS:
            found += check(host, node)
    found += clocks(seen)
    found += replicas(seen)
    if complete and len(seen) == len(nodes):
        found += vip_free(seen)
        found += successors(seen)
    return [problem for problem in dict.fromkeys(found) if problem.check not in skip]
