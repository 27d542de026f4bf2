"""The lab's data model: nodes, addresses and groups. No I/O."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any

from langflow_ha.controller.containers.model import LABS, RELEASES, LabError, gateway
from langflow_ha.controller.site.peer import WITNESS

CONTAINER, VM = "container", "vm"
GROUPS = ("balancer", "langflow", "etcd", "postgresql", "valkey", "minio")
# System calls are slow in user-mode Linux, so LangFlow would take minutes to start. Without LangFlow,
# balancers are not needed either.
VM_GROUPS = ("etcd", "postgresql")
FRONT_GROUPS = ("balancer", "langflow")
MONITORS = 2
"""Number of monitoring nodes in a standard lab."""
SHARED_GROUPS = tuple(group for group in GROUPS if group != "minio")
SHARED_OWNER = 860
"""UID and GID of the shared directory's owner."""
GROWING = ("standard", "unwatched")
"""Topologies that nodes can be added to."""
PAIRS = ("sites", "fullsites")
TOPOLOGIES = (*GROWING, "small", "tiers", "shared", "vms", "nfs", "s3", "external", *PAIRS)
NORTH, SOUTH = "north", "south"
"""The sites of topology sites. Whatever takes a lab for one site means the first."""
PUBLIC_NAME = "langflow.sites.test"
SHARE = "/srv/langflow"
FIRST_NODE = 11
VIP = 100
STORE, STORE_PORT = 200, 7070
"""Host number and port of the external object storage in topology s3. The lab does not start that server."""
MEMORY, LEAST_MEMORY = 1536, 256
"""Default and minimum memory of a VM, in MiB."""
BACKUPS = "/srv/langflow-backup"
"""Mount point of the shared backup storage on every node; it simulates an external NFS server."""
ADDED_GROUPS = ("balancer", "langflow", "postgresql")
"""Groups of an added node. The etcd, Valkey and MinIO groups keep their size."""
SPARE = "spare"
"""Group of prepared machines that are not members yet; the overload hook adds them."""
COMPANY_BALANCER, COMPANY_DATABASE = "company_balancer", "company_database"
"""Groups of topology external that are not members. The scenario of that name sets them up."""
_NAME = re.compile(r"[a-z0-9]([a-z0-9-]{0,30}[a-z0-9])?")


@dataclass(frozen=True)
class NodeSpec:
    """One node: `os` is a key of RELEASES, addresses are without a prefix length."""

    name: str
    os: str
    groups: tuple[str, ...]
    container: str
    address: str
    address6: str
    kind: str = CONTAINER
    """A container shares the host's kernel. A VM has its own kernel and runs inside a container."""
    memory: int = 0
    """A VM's memory in MiB; 0 for a container, which has no limit."""
    site: str = ""
    """NORTH or SOUTH in topology sites; empty for its witness and in other topologies."""


@dataclass(frozen=True)
class Lab:
    """One lab. Networks are in CIDR form, VIPs are bare addresses."""

    name: str
    topology: str
    mode: str
    subnet: str
    subnet6: str
    vip: str
    vip6: str
    nodes: tuple[NodeSpec, ...]

    @property
    def directory(self) -> Path:
        """Where everything of this lab is kept."""
        return LABS / self.name

    @property
    def network(self) -> str:
        """Name of the lab's network in the container engine."""
        return f"lfha-{self.name}"

    @property
    def inventory(self) -> Path:
        """Inventory directory for ansible-playbook."""
        return self.directory / "inventory"

    @property
    def paired(self) -> bool:
        """Whether the lab holds two sites."""
        return self.topology in PAIRS

    @property
    def peer_inventory(self) -> Path:
        """Inventory directory of the second site; it exists only in a paired lab."""
        return self.directory / f"inventory-{SOUTH}"

    @property
    def peer_vip(self) -> str:
        """VIP of the second site; empty unless the lab is paired."""
        return str(ipaddress.ip_address(self.vip) + 1) if self.paired else ""

    @property
    def peer_vip6(self) -> str:
        """The same for IPv6."""
        return str(ipaddress.ip_address(self.vip6) + 1) if self.paired else ""

    @property
    def vault_password_file(self) -> Path:
        """File for ANSIBLE_VAULT_PASSWORD_FILE."""
        return self.directory / "vault-password"

    @property
    def ca_file(self) -> Path:
        """The site's CA certificate: what a client has to trust."""
        return self.directory / "ca.crt"

    @property
    def credentials_file(self) -> Path:
        """Name and password of LangFlow's superuser, as `name=value` lines."""
        return self.directory / "credentials"

    @property
    def ssh_key(self) -> Path:
        """Private SSH key for root on the nodes."""
        return self.directory / "ssh" / "id_ed25519"

    @property
    def known_hosts(self) -> Path:
        """Host keys of the nodes, made here, so nothing is trusted on first use."""
        return self.directory / "ssh" / "known_hosts"

    @property
    def shared_files(self) -> Path | None:
        """Host directory that every node mounts at SHARE; None in labs without one."""
        return self.directory / "files" if self.topology == "shared" else None

    @property
    def gateway(self) -> str:
        """This machine's address in the lab's network; the lab's model servers listen on it."""
        return gateway(self.subnet)

    @property
    def store_address(self) -> str:
        """Address in the lab's network that is reserved for external object storage."""
        return str(ipaddress.ip_network(self.subnet).network_address + STORE)

    @property
    def store_ca_file(self) -> Path:
        """CA certificate that signed the external object storage's certificate."""
        return self.directory / "store" / "ca.crt"

    @property
    def url(self) -> str:
        """Where users find LangFlow."""
        return f"https://{self.vip}/"

    def node(self, name: str) -> NodeSpec:
        """Return the node of that name; LabError when there is none."""
        for node in self.nodes:
            if node.name == name:
                return node
        names = ", ".join(node.name for node in self.nodes)
        raise LabError(f"lab {self.name} has no node {name!r}; its nodes are {names}")

    def info(self) -> dict[str, Any]:
        """Return what `lab info --json` prints: the interface for drills, demo and tests."""
        return {
            "name": self.name,
            "topology": self.topology,
            "mode": self.mode,
            "subnet": self.subnet,
            "subnet6": self.subnet6,
            "network": self.network,
            "vip": self.vip,
            "vip6": self.vip6,
            "nodes": [{**asdict(node), "groups": list(node.groups)} for node in self.nodes],
            "directory": str(self.directory),
            "inventory": str(self.inventory),
            "peer_inventory": str(self.peer_inventory) if self.paired else "",
            "peer_vip": self.peer_vip,
            "vault_password_file": str(self.vault_password_file),
            "ssh_key": str(self.ssh_key),
            "known_hosts": str(self.known_hosts),
            "url": self.url,
            "credentials_file": str(self.credentials_file),
            "ca_file": str(self.ca_file),
        }


def from_info(info: Mapping[str, Any]) -> Lab:
    """Build a lab from the content of its lab.json."""
    nodes = tuple(
        NodeSpec(
            name=node["name"],
            os=node["os"],
            groups=tuple(node["groups"]),
            container=node["container"],
            address=node["address"],
            address6=node["address6"],
            kind=node.get("kind", CONTAINER),
            memory=node.get("memory", 0),
            site=node.get("site", ""),
        )
        for node in info["nodes"]
    )
    return Lab(
        name=info["name"],
        topology=info["topology"],
        mode=info["mode"],
        subnet=info["subnet"],
        subnet6=info["subnet6"],
        vip=info["vip"],
        vip6=info["vip6"],
        nodes=nodes,
    )


def default_subnet6(subnet: str) -> str:
    """Return the IPv6 network that goes with an IPv4 one: 198.18.10.0/24 -> fd00:198:18:10::/64."""
    first, second, third, _ = str(ipaddress.IPv4Network(subnet).network_address).split(".")
    return f"fd00:{first}:{second}:{third}::/64"


@dataclass(frozen=True)
class _Place:
    """One node of a topology, before it has addresses."""

    name: str
    os: str
    groups: tuple[str, ...]
    kind: str = CONTAINER
    site: str = ""


def _two_sites(topology: str, systems: Sequence[str]) -> list[_Place]:
    """Return the smallest two sites that each survive the loss of a node, and their witness."""
    if systems:
        raise LabError(f"topology {topology!r} fixes the operating systems; leave --os out")
    # No Valkey: a single active LangFlow needs no shared queue.
    full = tuple(group for group in GROUPS if group != "valkey")
    layout = [full, full, ("etcd", "minio")]
    if topology == "fullsites":
        layout = [(*GROUPS, "monitoring"), GROUPS, ("etcd", "valkey", "minio")]
    places = [
        _Place(f"{letter}{number}", "debian13", groups, site=site)
        for letter, site in (("a", NORTH), ("b", SOUTH))
        for number, groups in enumerate(layout, start=1)
    ]
    return [*places, _Place("w", "debian13", (WITNESS,))]


def _external(systems: Sequence[str]) -> list[_Place]:
    """Return a site without database nodes, and the company's machines that it uses."""
    if systems:
        raise LabError("topology 'external' fixes the operating systems; leave --os out")
    serving = ("balancer", "langflow", "valkey", "minio")
    layout = {
        # Its probe cannot pass the load balancer while it is the active balancer.
        "n1": (*serving, "monitoring"),
        "n2": serving,
        "n3": ("valkey", "minio"),
        "db1": (COMPANY_DATABASE,),
        "db2": (COMPANY_DATABASE,),
        "lb": (COMPANY_BALANCER,),
    }
    return [_Place(name, "debian13", groups) for name, groups in layout.items()]


def _layout(topology: str, nodes: int, systems: Sequence[str]) -> list[_Place]:
    """Return the nodes of a topology."""
    if topology in PAIRS:
        return _two_sites(topology, systems)
    if topology == "external":
        return _external(systems)
    if topology == "tiers":
        if systems:
            raise LabError("topology 'tiers' fixes the operating systems; leave --os out")
        # No Valkey: a single active LangFlow needs no shared queue.
        state = ("etcd", "postgresql", "minio")
        return [
            _Place("db1", "debian13", state),
            _Place("app1", "debian12", FRONT_GROUPS),
            _Place("app2", "debian12", FRONT_GROUPS),
        ]
    if topology == "small":
        if len(systems) > 1:
            raise LabError("topology 'small' has one operating system; give --os once")
        system = systems[0] if systems else "debian13"
        return [
            _Place("n1", system, ("etcd", "postgresql", "valkey", "minio", "monitoring")),
            _Place("n2", system, FRONT_GROUPS),
            _Place("n3", system, FRONT_GROUPS),
        ]
    if topology == "nfs":
        system = systems[0] if systems else "debian13"
        if len(systems) > 1:
            raise LabError("topology 'nfs' has one operating system; give --os once")
        return [
            _Place("app1", system, ("langflow",), VM),
            _Place("app2", system, ("langflow",), VM),
            _Place("nfs1", system, ("nfs_server",), VM),
        ]
    if topology == "s3":
        return [_Place("n1", systems[0] if systems else "debian13", SHARED_GROUPS)]
    if topology not in TOPOLOGIES:
        raise LabError(f"unknown topology {topology!r}; use one of {', '.join(TOPOLOGIES)}")
    if not 1 <= nodes <= 9:
        raise LabError(f"--nodes {nodes}: a lab has 1 to 9 nodes")
    selected = list(systems) or ["debian13"]
    if len(selected) == 1:
        selected *= nodes
    if len(selected) != nodes:
        raise LabError(
            f"--os was given {len(selected)} times for {nodes} nodes; give it once or {nodes} times"
        )
    groups, kind = {
        "vms": (VM_GROUPS, VM),
        "shared": (SHARED_GROUPS, CONTAINER),
    }.get(topology, (GROUPS, CONTAINER))
    watching = MONITORS if topology == "standard" else 0
    return [
        _Place(f"n{i}", system, (*groups, "monitoring") if i <= watching else groups, kind)
        for i, system in enumerate(selected, start=1)
    ]


def _spec(
    lab: str,
    network: ipaddress.IPv4Network,
    network6: ipaddress.IPv6Network,
    index: int,
    place: _Place,
    memory: int,
) -> NodeSpec:
    host = VIP if COMPANY_BALANCER in place.groups else FIRST_NODE + index
    return NodeSpec(
        name=place.name,
        os=place.os,
        groups=place.groups,
        container=f"lfha-{lab}-{place.name}",
        address=str(network.network_address + host),
        # Use the same digits as in IPv4: .11 becomes …::11, although IPv6 is hexadecimal.
        address6=str(network6.network_address + int(str(host), 16)),
        kind=place.kind,
        memory=memory if place.kind == VM else 0,
        site=place.site,
    )


def with_added_node(lab: Lab, *, spare: bool = False) -> Lab:
    """Return the lab with one more container; raise LabError if the topology cannot grow.

    The new node is in ADDED_GROUPS, or is a spare.
    """
    if lab.topology not in GROWING:
        raise LabError(
            f"lab {lab.name} is of topology {lab.topology!r}; nodes are added to {' and '.join(GROWING)}"
        )
    index = len(lab.nodes)
    groups = (SPARE,) if spare else ADDED_GROUPS
    place = _Place(f"n{index + 1}", lab.nodes[0].os, groups)
    networks = ipaddress.IPv4Network(lab.subnet), ipaddress.IPv6Network(lab.subnet6)
    return replace(lab, nodes=(*lab.nodes, _spec(lab.name, *networks, index, place, memory=0)))


def without_node(lab: Lab, name: str) -> Lab:
    """Return the lab without its last added node; raise LabError if `name` is any other node."""
    node = lab.node(name)
    if node is not lab.nodes[-1] or node.groups not in (ADDED_GROUPS, (SPARE,)):
        raise LabError(
            f"{name} is not the last added node; `lab replace` wipes any node, and `lab down` removes the whole lab"
        )
    return replace(lab, nodes=lab.nodes[:-1])


def plan(
    name: str,
    topology: str = "standard",
    subnet: str = "198.18.10.0/24",
    nodes: int = 3,
    systems: Sequence[str] = (),
    mode: str = "",
    memory: int = MEMORY,
) -> Lab:
    """Build a Lab from the options of `lab up`; raise LabError naming an invalid option."""
    if not _NAME.fullmatch(name):
        raise LabError(
            f"--name {name!r}: use lower-case letters, digits and inner dashes, at most 32"
        )
    try:
        network = ipaddress.IPv4Network(subnet)
    except ValueError as error:
        raise LabError(f"--subnet {subnet!r}: {error}") from error
    if network.prefixlen > 24:
        raise LabError(f"--subnet {subnet}: a lab needs a /24 or larger")
    network6 = ipaddress.IPv6Network(default_subnet6(subnet))
    mode = mode or ("active_standby" if topology in ("tiers", "sites") else "active_active")
    if mode not in ("active_active", "active_standby"):
        raise LabError(f"--mode {mode!r}: use active_active or active_standby")
    if memory < LEAST_MEMORY:
        raise LabError(f"--memory {memory}: a VM needs at least {LEAST_MEMORY} MiB")
    specs = []
    for index, place in enumerate(_layout(topology, nodes, systems)):
        if place.os not in RELEASES:
            raise LabError(f"--os {place.os!r}: use one of {', '.join(RELEASES)}")
        specs.append(_spec(name, network, network6, index, place, memory))
    return Lab(
        name=name,
        topology=topology,
        mode=mode,
        subnet=str(network),
        subnet6=str(network6),
        vip=str(network.network_address + VIP),
        vip6=str(network6.network_address + int(str(VIP), 16)),
        nodes=tuple(specs),
    )
