"""Data types for the status of a node and of the cluster. No I/O."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from langflow_ha.node.cluster_status.flows import ContainedFlow

SHOWN_VERSIONS = (
    "langflow",
    "postgresql-17",
    "postgresql-18",
    "patroni",
    "etcd-server",
    "valkey-server",
    "haproxy",
    "keepalived",
)
POOLS = {pool: f"langflow_{pool}" for pool in ("editor", "runner", "worker")}
"""The inventory group of each pool of LangFlow nodes."""
_PAIRED_KEYS = ("paired", "guard", "standby", "standby_leader")
"""The fields of `NodeStatus` that the JSON of an unpaired site omits."""


@dataclass(frozen=True, slots=True)
class Kept:
    """The newest backup of one kind. `at`: when it was complete (epoch), None when there is none."""

    kind: str
    at: float | None
    limit_hours: float

    def age_warning(self, now: float) -> str:
        """Return a warning if the backup is missing or too old at `now`, or else an empty string."""
        if self.at is None:
            return f"there is no backup of the {self.kind}"
        hours = (now - self.at) / 3600
        if hours <= self.limit_hours:
            return ""
        return f"the newest backup of the {self.kind} is {hours:.0f} h old, {self.limit_hours:g} h are allowed"


@dataclass(frozen=True, slots=True)
class BackupStatus:
    """The result of one node's last check of the backup target. `at` is the time of the check (epoch)."""

    at: float
    kept: tuple[Kept, ...]
    problems: tuple[str, ...]
    """Gaps and damage. Backup ages are in `kept`."""


@dataclass(frozen=True, slots=True)
class DrillStatus:
    """The result of a drill's last run."""

    drill: str
    kind: str
    """What the budget limits, as in `langflow-ha drill list`: `gap`, in seconds, or `failed`, a count, …"""
    outcome: str
    """`passed`, `failed` or `skipped`."""
    measured: float | None
    """None if the drill was skipped, or the measured interval never ended."""
    budget: float
    lost_writes: int
    at: float
    """When the run began (epoch)."""


@dataclass(frozen=True, slots=True)
class RunSlots:
    """Flow runs in flight on one LangFlow node, and its current limit (None: unlimited)."""

    name: str
    in_flight: int
    limit: int | None


@dataclass(frozen=True, slots=True)
class Admission:
    """One balancer's admission control."""

    nodes: tuple[RunSlots, ...]
    queued: int
    """Flow runs that wait for a slot."""
    shed: int
    """Requests that reached no LangFlow since HAProxy's last reload."""


@dataclass(frozen=True, slots=True)
class Tenant:
    """One balancer's view of a tenant."""

    name: str
    host: str
    nodes: tuple[str, ...]
    """In HAProxy's order of preference."""
    ready: tuple[str, ...]
    """The nodes that pass the readiness check and are not drained."""
    shed: int
    """Requests that reached no LangFlow since HAProxy's last reload."""

    @property
    def serving(self) -> str | None:
        """The node that gets the tenant's requests."""
        return next(iter(self.ready), None)


@dataclass(frozen=True, slots=True)
class SiteStatus:
    """A site guard's view of the pair of sites. The defaults mean: not known."""

    site: str = ""
    peer: str = ""
    writer: str = ""
    epoch: int = 0
    mode: str = "unknown"
    """`writing`, `following`, `draining` or `stopped`."""
    peer_mode: str = "unknown"
    database_lag_seconds: float | None = None
    """Both lags are those of the standby site, whichever site reports them."""
    files_lag_seconds: float | None = None
    automatic: bool = False
    """Automatic failover between the sites is armed."""
    witness_reachable: bool | None = None
    """None without a witness."""
    can_switch: bool = False
    because: tuple[str, ...] = ("no site guard on a database node reports",)


@dataclass(frozen=True, slots=True)
class NodeStatus:
    """One node's report. None or "" means: not on this node, or not known."""

    name: str
    groups: frozenset[str]
    error: str = ""
    """Why the node could not be queried. All other fields are then unknown."""
    holds_vip: bool = False
    behind_balancer: bool = False
    """An external load balancer has the site's address. `holds_vip` then marks the active balancer."""
    standing: str = ""
    """The node's eligibility to own the VIP, according to its health agent: fit, unfit, isolated, …"""
    standing_reason: str = ""
    """Why the health agent considers the node not fit."""
    keepalived: bool | None = None
    """Keepalived is running. Without it, even a healthy node cannot take the VIP."""
    sso: bool | None = None
    """oauth2-proxy is running. None without single sign-on."""
    weight: int | None = None
    traffic: str = ""
    """State of this node's LangFlow in the balancers: UP, DRAIN, MAINT, DOWN."""
    declined: bool = False
    """The health agent reports `down` to the balancers, whether or not LangFlow is ready."""
    langflow: bool | None = None
    """LangFlow is ready, including its database connection."""
    langflow_release: str = ""
    """The installed version of LangFlow, even if it does not run."""
    langflow_restarts: int = 0
    """Automatic restarts of LangFlow, after a crash or a hang, since its last manual start."""
    canary: int | None = None
    """A canary's percentage of a full traffic share; None if the node is not a canary."""
    postgresql: str = ""
    """`primary` or `replica`, "" when PostgreSQL does not run."""
    postgresql_state: str = ""
    reaches_database: bool | None = None
    """The node's backend proxy has a primary."""
    synchronous: bool = False
    """The replica has every acknowledged commit."""
    streaming: bool | None = None
    """The replica receives WAL from the primary. False while it replays the archive or waits for WAL that is gone."""
    lag_bytes: int | None = None
    wal_position: tuple[int, ...] = ()
    """The timeline, and the end of the WAL that a replica has."""
    writes_wait: bool = False
    """The primary may not acknowledge a commit alone, and no standby confirms one."""
    patroni: bool | None = None
    """Patroni is running, whether or not PostgreSQL is."""
    patroni_member: tuple[str, ...] = ()
    """The names of the cluster and of this member, as `patronictl` takes them."""
    patroni_paused: bool = False
    """This node reports that Patroni is paused, which applies to the whole cluster."""
    patroni_corrections_off: tuple[str, ...] | None = None
    """The kit's corrections that do not fit the running Patroni. None if the node does not say."""
    skipped_patches: tuple[str, ...] = ()
    """The kit's optional patches that do not fit the running LangFlow."""
    pooler: bool | None = None
    """PgBouncer is running. None if the site does not use it."""
    etcd: bool | None = None
    etcd_alarm: str = ""
    """`NOSPACE` or `CORRUPT`. An alarm applies to the whole cluster."""
    etcd_crashing: bool = False
    valkey: str = ""
    """`master` or `replica`."""
    valkey_link: bool | None = None
    """A replica's link to its master is up."""
    valkey_full: bool = False
    """The master is at its memory limit and evicts nothing, so it refuses writes."""
    sentinel: bool | None = None
    units_unknown: bool = False
    """systemd did not answer, so a unit's `None` does not mean that the node lacks it."""
    store: bool | None = None
    """The node's object store answers."""
    store_spare: bool | None = None
    """The object store reports that it can operate without this node's drives."""
    store_healing: bool = False
    """Healing is due or running, so some objects may lack parts."""
    rejected_logins: tuple[str, ...] = ()
    """The failing components (`langflow`, `valkey`) whose password another service rejects."""
    share: bool | None = None
    """The node's shared directory is writable."""
    versions: dict[str, str] = field(default_factory=dict)
    certificate_days: float | None = None
    disks: dict[str, float] = field(default_factory=dict)
    """Data directory → usage of its file system, in percent."""
    problems: tuple[str, ...] = ()
    backup: BackupStatus | None = None
    admission: Admission | None = None
    tenants: tuple[Tenant, ...] = ()
    """All tenants, as this balancer sees them."""
    paired: bool = False
    """The node has a site guard, running or not."""
    guard: SiteStatus | None = None
    """The site guard's current status; None if the guard is silent."""
    standby: bool = False
    """The site does not write, so LangFlow is stopped on purpose."""
    standby_leader: bool = False
    """This replica leads a standby site's cluster and streams from the other site."""

    @property
    def leads(self) -> bool:
        """Tell whether this node's PostgreSQL is the primary or the standby leader."""
        return self.postgresql == "primary" or self.standby_leader

    @property
    def reachable(self) -> bool:
        """Tell whether the node answered at all."""
        return not self.error

    @property
    def certificate_expired(self) -> bool:
        """Tell whether one of the node's certificates has expired."""
        return self.certificate_days is not None and self.certificate_days <= 0

    @property
    def set_aside(self) -> bool:
        """Tell whether this node's LangFlow was drained or put into maintenance."""
        return not {"DRAIN", "MAINT"}.isdisjoint(self.traffic.split("/"))

    @property
    def in_traffic(self) -> bool:
        """Tell whether this node's LangFlow gets requests once it is ready: it is neither drained nor marked down."""
        return not self.declined and not self.set_aside

    @property
    def serves(self) -> bool:
        """Tell whether this node's LangFlow is ready and gets requests."""
        usable = bool(self.langflow) and self.share is not False
        return usable and self.in_traffic and self.traffic != "DOWN"


@dataclass(frozen=True, slots=True)
class Pool:
    """A pool of LangFlow nodes, and those of them that are ready and get requests."""

    name: str
    members: tuple[str, ...]
    serving: tuple[str, ...]


def pools_of(nodes: Sequence[NodeStatus]) -> tuple[Pool, ...]:
    """Return the pools that have members among the nodes."""
    return tuple(
        Pool(name, tuple(n.name for n in members), tuple(n.name for n in members if n.serves))
        for name, group in POOLS.items()
        if (members := [node for node in nodes if group in node.groups])
    )


def external_database_clients(nodes: Sequence[NodeStatus]) -> list[NodeStatus]:
    """Return the nodes that report on an external PostgreSQL; none if the site has its own."""
    if any("postgresql" in node.groups for node in nodes):
        return []
    return [node for node in nodes if node.reaches_database is not None]


def tenants_of(nodes: Sequence[NodeStatus]) -> tuple[Tenant, ...]:
    """Return the tenants as the VIP's holder sees them, or else as another balancer does."""
    holder_first = sorted(nodes, key=lambda node: not node.holds_vip)
    return next((node.tenants for node in holder_first if node.tenants), ())


@dataclass(frozen=True, slots=True)
class Verdict:
    """Whether the cluster survives the loss of any one node now, and what else is wrong."""

    can_fail_over: bool
    because: tuple[str, ...]
    """The reasons why the cluster cannot fail over, one line each; empty if it can."""
    warnings: tuple[str, ...] = ()
    except_for: tuple[str, ...] = ()
    """Nodes that a "yes" does not cover, because they have no standby by design: the kit's NFS server."""


@dataclass(frozen=True, slots=True)
class ClusterView:
    """All nodes at one moment, and the verdict."""

    site: str
    vips: tuple[str, ...]
    at: float
    nodes: tuple[NodeStatus, ...]
    verdict: Verdict
    drills: tuple[DrillStatus, ...] = ()
    """The last run of each drill, the newest first."""
    sites: SiteStatus | None = None
    """None on an unpaired site."""
    contained_flows: tuple[ContainedFlow, ...] = ()
    """The isolated and paused flows. They do not affect the verdict."""

    @property
    def behind_balancer(self) -> bool:
        """Whether an external load balancer replaces Keepalived."""
        return any(n.behind_balancer for n in self.nodes)

    @property
    def vip_owners(self) -> tuple[str, ...]:
        """Nodes that hold the VIP; exactly one in a healthy cluster."""
        return tuple(n.name for n in self.nodes if n.holds_vip)

    @property
    def backup(self) -> BackupStatus | None:
        """The most recent backup check on any node; None if the site has no backups."""
        found = [n.backup for n in self.nodes if n.backup]
        return max(found, key=lambda backup: backup.at, default=None)

    @property
    def admission(self) -> Admission | None:
        """Admission control on the VIP's holder, the only balancer with traffic."""
        return next((n.admission for n in self.nodes if n.holds_vip), None)

    @property
    def pools(self) -> tuple[Pool, ...]:
        """The pools of LangFlow nodes; empty on a site without pools."""
        return pools_of(self.nodes)

    @property
    def tenants(self) -> tuple[Tenant, ...]:
        """The tenants that the balancers know."""
        return tenants_of(self.nodes)

    @property
    def primaries(self) -> tuple[str, ...]:
        """Nodes whose PostgreSQL is a primary."""
        return tuple(n.name for n in self.nodes if n.postgresql == "primary")

    @property
    def standby_leaders(self) -> tuple[str, ...]:
        """Nodes whose PostgreSQL leads a standby site's cluster."""
        return tuple(n.name for n in self.nodes if n.standby_leader)

    @property
    def valkey_masters(self) -> tuple[str, ...]:
        """Nodes whose Valkey is a master."""
        return tuple(n.name for n in self.nodes if n.valkey == "master")

    @property
    def canaries(self) -> tuple[str, ...]:
        """Nodes that test another version on part of the traffic."""
        return tuple(n.name for n in self.nodes if n.canary is not None)

    @property
    def ready_langflows(self) -> tuple[str, ...]:
        """Nodes with a LangFlow that is ready."""
        return tuple(n.name for n in self.nodes if n.langflow)

    @property
    def synchronous_standbys(self) -> tuple[str, ...]:
        """Replicas that have every acknowledged commit."""
        return tuple(n.name for n in self.nodes if n.postgresql == "replica" and n.synchronous)

    @property
    def versions(self) -> dict[str, tuple[str, ...]]:
        """The versions in use for each of `SHOWN_VERSIONS`. More than one means that the nodes differ."""
        found = {
            name: {n.versions[name] for n in self.nodes if name in n.versions}
            for name in SHOWN_VERSIONS
        }
        return {name: tuple(sorted(versions)) for name, versions in found.items() if versions}


def as_data(view: ClusterView) -> dict[str, Any]:
    """Return the view as plain data for JSON output. The summary uses the same names as the status page."""
    data = asdict(view)
    for node in data["nodes"]:
        node["groups"] = sorted(node["groups"])
        del node["tenants"], node["reaches_database"]
    data["summary"] = {
        "vip_owners": view.vip_owners,
        "postgresql_primaries": view.primaries,
        "synchronous_standbys": view.synchronous_standbys,
        "valkey_masters": view.valkey_masters,
        "langflow_ready": view.ready_langflows,
        "canaries": view.canaries,
        "admission": asdict(view.admission) if view.admission else None,
    }
    if clients := external_database_clients(view.nodes):
        reached = [node.name for node in clients if node.reaches_database]
        data["summary"]["external_database"] = {"reached_from": reached, "redundancy": "unknown"}
    if view.pools:
        data["summary"]["pools"] = [asdict(pool) for pool in view.pools]
    if view.tenants:
        data["summary"]["tenants"] = [asdict(t) | {"serving": t.serving} for t in view.tenants]
    if view.sites:
        data["summary"]["standby_leaders"] = view.standby_leaders
    else:
        del data["sites"]
        for node in data["nodes"]:
            for key in _PAIRED_KEYS:
                del node[key]
    return data
