"""Decide from the node reports whether the cluster can fail over now. Pure.

"Yes" means that the service survives the loss of any single node without manual action. The check removes each node in turn and looks for
requirements that the remaining nodes cannot meet.

Playbooks depend on the prefixes of the reasons. "now:" blocks the replacement or removal of a node, so a fault that only reduces redundancy
must appear under "without NODE:".
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence

from langflow_ha.node.cluster_status.model import (
    NodeStatus,
    Verdict,
    external_database_clients,
    pools_of,
    tenants_of,
)
from langflow_ha.node.cluster_status.repairs import repairs
from langflow_ha.node.cluster_status.sites import (
    halt,
    is_standby,
    single_point_of_failure,
    site_status,
    unguarded,
)

CERTIFICATE_WARNING_DAYS = 30.0
DISK_WARNING_PERCENT = 80.0
LOOK_S = 3600.0
"""Seconds after which a backup check is overdue. The nodes check every ten minutes."""
LAG_WARNING_BYTES = 64 * 1024 * 1024
WITHOUT_CORRECTION = {
    "lease_renewal": "an etcd election or restart may demote a healthy primary",
    "silent_leader": "a failover takes 1.5 s longer when the primary's host is off",
    "open_transactions": "a switchover may fail the requests under way",
    "fixed_pauses": "a switchover takes seconds longer, and the new primary has no successor for about 6 s",
}

Nodes = Sequence[NodeStatus]


def majority(members: int) -> int:
    """Return how many of `members` are a majority."""
    return members // 2 + 1


def _members(nodes: Sequence[NodeStatus], group: str) -> list[NodeStatus]:
    return [node for node in nodes if group in node.groups]


def unmet_requirements(all_nodes: Sequence[NodeStatus], left: Sequence[NodeStatus]) -> list[str]:
    """Return the requirements that `left`, the remaining nodes of `all_nodes`, cannot meet.

    Quorums are counted over all members in the inventory, including any that have been down for a long time.
    """
    alive = [node for node in left if node.reachable]
    lost = [node for node in all_nodes if node not in left]
    tiers = {
        "balancer": _balancer,
        "langflow": _langflow,
        "postgresql": _postgresql,
        "etcd": _etcd,
        "minio": _minio,
        "valkey": _valkey,
    }
    halted = halt(all_nodes)
    if is_standby(all_nodes):
        del tiers["langflow"]
        tiers["postgresql"] = _standby_postgresql
    if halted:
        del tiers["postgresql"]
    found = [
        requirement
        for group, check in tiers.items()
        if (members := _members(all_nodes, group))
        for requirement in check(members, _members(alive, group), _members(lost, group))
    ]
    if external_database_clients(all_nodes) and not any(node.reaches_database for node in alive):
        found.append("no LangFlow node reaches a writable primary of the external PostgreSQL")
    return [*([halted] if halted else []), *found, *_tenants(all_nodes, alive)]


def _tenants(all_nodes: Nodes, alive: Nodes) -> Iterator[str]:
    names = {node.name for node in alive}
    for tenant in () if is_standby(all_nodes) else tenants_of(all_nodes):
        if names.isdisjoint(tenant.ready):
            yield f"tenant {tenant.name} has no LangFlow that is ready and in traffic"


def _balancer(members: Nodes, alive: Nodes, _lost: Nodes) -> Iterator[str]:
    candidates = [
        n
        for n in alive
        if n.standing in ("fit", "") and n.keepalived is not False and not n.certificate_expired
    ]
    if not candidates:
        reasons = "; ".join(f"{n.name}: {n.standing_reason}" for n in members if n.standing_reason)
        yield "no balancer that can take the VIP" + (f" ({reasons})" if reasons else "")
    # Keepalived ignores oauth2-proxy, so any candidate may get the VIP.
    owners = [n for n in alive if n.holds_vip] or candidates
    if stopped := [n for n in owners if n.sso is False]:
        yield f"oauth2-proxy is not running on {_names(stopped)}, so single sign-on fails when the VIP is there"


def _langflow(members: Nodes, alive: Nodes, _lost: Nodes) -> Iterator[str]:
    serving = {node.name for node in alive if node.serves}
    if not serving:
        yield "no LangFlow that is ready and in traffic"
        return
    for pool in pools_of(members):
        # A lab may have a single editor or worker, which relies on the fallback to the runners.
        if serving.isdisjoint(pool.members) and (len(pool.members) > 1 or pool.name == "runner"):
            yield f"no LangFlow of the pool {pool.name} that is ready and in traffic"


def _postgresql(members: Nodes, alive: Nodes, lost: Nodes) -> Iterator[str]:
    successors = [n for n in alive if n.postgresql == "replica" and n.synchronous]
    primaries = [n for n in alive if n.postgresql == "primary"]
    if not primaries:
        if not successors:
            yield "no primary and no synchronous standby of PostgreSQL"
            return
        yield from _vetoed(members, successors)
    # Patroni ignores PgBouncer, so any successor may be promoted.
    if stopped := [n for n in primaries or successors if n.pooler is False]:
        yield f"PgBouncer is not running on {_names(stopped)}, so LangFlow has no database when the primary is there"
    yield from _copies(members, alive, lost)


def _standby_postgresql(members: Nodes, alive: Nodes, lost: Nodes) -> Iterator[str]:
    successors = [n for n in alive if n.streaming]
    if not any(n.standby_leader for n in alive):
        if not successors:
            yield "no standby leader and no streaming replica of PostgreSQL"
            return
        yield from _vetoed(members, successors)
    yield from _copies(members, alive, lost)


def _vetoed(members: Nodes, successors: Nodes) -> Iterator[str]:
    silent_guards = unguarded(members)
    if all(n in silent_guards for n in successors):
        yield (
            f"PostgreSQL cannot be promoted on {_names(successors)}, because the site guard is silent. "
            "There, check `systemctl status langflow-ha-site`"
        )


def _copies(members: Nodes, alive: Nodes, lost: Nodes) -> Iterator[str]:
    # With three or more members, a primary without a standby acknowledges no write.
    needed = 2 if len(members) > 2 else 1
    # A standby leader that has lost the other site is still this site's newest copy.
    replicas = [n for n in members if n.reachable and not n.leads]
    stale = [n for n in replicas if not n.postgresql or n.streaming is False]
    copies = sum(n not in stale for n in alive)
    has_leader = any(n.leads for n in members)
    if has_leader and stale and any(n not in stale for n in lost) and copies < needed:
        yield (
            f"PostgreSQL: {copies} of {len(members)} copies up to date, {needed} needed; "
            f"redundancy is reduced (not streaming: {_names(stale)})"
        )


def _etcd(members: Nodes, alive: Nodes, _lost: Nodes) -> Iterator[str]:
    if alarm := next((n.etcd_alarm for n in members if n.etcd_alarm), ""):
        yield (
            f"etcd has the alarm {alarm} and refuses writes, so Patroni cannot promote a standby. "
            "Fix the cause (docs/runbooks/LangflowEtcdAlarm.md), then run `etcdctl alarm disarm`"
        )
    else:
        yield from _quorum("etcd", sum(bool(n.etcd) for n in alive), len(members))


def _minio(members: Nodes, alive: Nodes, lost: Nodes) -> Iterator[str]:
    if too_few := list(_quorum("object store", sum(bool(n.store) for n in alive), len(members))):
        yield from too_few
    # All MinIO servers can respond even though some of their drives have failed.
    elif any(n.store_spare is False for n in lost):
        yield "object store: too few healthy drives (others have failed or are being healed)"
    elif lost and (healing := [n for n in members if n.store_healing]):
        yield f"object store: still healing on {_names(healing)}, so recent files may be unreadable"


def _valkey(members: Nodes, alive: Nodes, _lost: Nodes) -> Iterator[str]:
    if sentinels := sum(
        n.sentinel is not None or n.units_unknown or not n.reachable for n in members
    ):
        running = sum(bool(n.sentinel) for n in alive)
        if running < majority(sentinels):
            yield f"Sentinel: {running} of {sentinels}, {majority(sentinels)} needed"
    linked = sum(n.valkey == "master" or bool(n.valkey_link) for n in alive)
    # With more than two members, a master accepts writes only while it and its replicas form a majority.
    needed = majority(len(members)) if len(members) > 2 else 1
    if linked < needed:
        yield f"Valkey: {linked} of {len(members)} members connected, {needed} needed"
    # The replicas have the same data, so a failover does not help.
    if any(n.valkey_full for n in members):
        yield (
            "Valkey is at its memory limit, so logins and builds fail. "
            "Raise valkey_maxmemory and run playbooks/site.yml"
        )


def _quorum(name: str, healthy: int, total: int) -> Iterator[str]:
    if healthy < majority(total):
        yield f"{name}: {healthy} of {total} members, {majority(total)} needed"


def _names(nodes: Nodes) -> str:
    return ", ".join(node.name for node in nodes)


def silent(nodes: Sequence[NodeStatus]) -> dict[str, str]:
    """Return an error message for each node that does not answer, keyed by node name."""
    return {n.name: f"{n.name} does not answer: {n.error}" for n in nodes if n.error}


def conflicts(nodes: Sequence[NodeStatus]) -> list[str]:
    """Return a message for each leader role (VIP owner, primary, master) that does not have exactly one holder."""
    found = []
    owners = [n.name for n in nodes if n.holds_vip]
    if _members(nodes, "balancer") and len(owners) != 1:
        what = f"the VIP has {len(owners)} owners"
        if any(n.behind_balancer for n in nodes):
            what = f"{len(owners)} balancers are active"
        found.append(f"{what} ({', '.join(owners) or 'none'}) instead of one")
    primaries = [n.name for n in nodes if n.postgresql == "primary"]
    holders = {}
    if not is_standby(nodes):
        holders["PostgreSQL primaries"] = primaries
    elif not halt(nodes):
        holders["PostgreSQL standby leaders"] = [n.name for n in nodes if n.standby_leader]
        found += [f"{name} is a PostgreSQL primary at a standby site" for name in primaries]
    holders["Valkey masters"] = [n.name for n in nodes if n.valkey == "master"]
    for kind, names in holders.items():
        group = "postgresql" if kind.startswith("P") else "valkey"
        if _members(nodes, group) and len(names) != 1:
            found.append(f"{len(names)} {kind} ({', '.join(names) or 'none'}) instead of one")
    return found


def suspended(nodes: Sequence[NodeStatus]) -> list[str]:
    """Return a message if automatic failover is paused, with the command to resume it."""
    if not any(node.patroni_paused for node in nodes):
        return []
    return [
        "Patroni is paused: it promotes no standby until `patronictl resume` is run on a database node"
    ]


def waiting_writes(nodes: Sequence[NodeStatus]) -> list[str]:
    """Return a message if the primary cannot acknowledge commits."""
    return [
        f"writes wait, because no standby streams from {node.name} (docs/runbooks/LangflowWritesWait.md)"
        for node in nodes
        if node.writes_wait
    ]


def manual_promotion(nodes: Sequence[NodeStatus]) -> list[str]:
    """Name the member to promote if Patroni can choose none."""
    members = _members(nodes, "postgresql")
    known = [node for node in members if node.wal_position]
    if not known or is_standby(nodes) or any(n.postgresql == "primary" for n in members):
        return []
    best = max(known, key=lambda node: node.wal_position)
    unknown = [node for node in members if node not in known]
    # Each acknowledged commit is on two members.
    risk = f" Writes that only {_names(unknown)} have would be lost." if len(unknown) > 1 else ""
    command = shlex.join(
        ("patronictl", "failover", "--candidate", (best.patroni_member or (best.name,))[-1])
    )
    return [
        f"{best.name} has the most WAL of {_names(known)}. If no primary comes back, promote it: `{command}`.{risk}"
        " See docs/runbooks/LangflowNoPrimary.md"
    ]


def wrong_now(nodes: Sequence[NodeStatus]) -> list[str]:
    """Return the problems that exist before any further node is lost."""
    return [*silent(nodes).values(), *conflicts(nodes), *suspended(nodes), *waiting_writes(nodes)]


def warnings(nodes: Sequence[NodeStatus]) -> list[str]:
    """Return the problems that need attention but do not prevent a failover."""
    found = manual_promotion(nodes)
    if clients := external_database_clients(nodes):
        found.append("PostgreSQL is external: the kit cannot judge its redundancy")
        found += [
            f"{n.name}: it reaches no writable primary" for n in clients if not n.reaches_database
        ]
    if party := single_point_of_failure(site_status(nodes)):
        found.append(
            f"{party} is a single point of failure: this site stops without it. Run `langflow-ha sites disarm`"
        )
    for node in nodes:
        if not node.reachable:
            continue
        # Only a warning: the NFS server has no standby by design, and a permanent "no" would hide other problems.
        if "nfs_server" in node.groups:
            found.append(
                f"{node.name}: it is the only NFS server, so files are unavailable while it is down (docs/storage.md)"
            )
        if "balancer" in node.groups and node.standing_reason:
            found.append(f"{node.name}: it cannot hold the VIP: {node.standing_reason}")
        if "langflow" in node.groups and node.langflow is False and not node.standby:
            found.append(f"{node.name}: LangFlow is not ready")
        if node.canary is not None:
            version = node.versions.get("langflow", "(unknown version)")
            found.append(
                f"{node.name}: a canary, LangFlow {version} with {node.canary} % of a full share: "
                "promote it or abort it (docs/upgrade.md)"
            )
        if "postgresql" in node.groups and not node.postgresql:
            found.append(f"{node.name}: redundancy is reduced: PostgreSQL is not running")
        if node.lag_bytes is not None and node.lag_bytes > LAG_WARNING_BYTES:
            found.append(f"{node.name}: replica is {node.lag_bytes // 1048576} MiB behind")
        found += [
            f"{node.name}: the correction {name} does not fit its Patroni, so {effect} (docs/patches.md)"
            for name, effect in WITHOUT_CORRECTION.items()
            if name in (node.patroni_corrections_off or ())
        ]
        found += [
            f"{node.name}: LangFlow runs without the patch {name}, which does not fit its release (docs/patches.md)"
            for name in node.skipped_patches
        ]
        if node.etcd is False:
            found.append(f"{node.name}: etcd is unhealthy")
        if node.valkey == "replica" and node.valkey_link is False:
            found.append(f"{node.name}: Valkey replica has no link to its master")
        if node.store is False:
            found.append(f"{node.name}: the object store does not answer")
        days = node.certificate_days
        if days is not None and 0 < days < CERTIFICATE_WARNING_DAYS:
            found.append(f"{node.name}: certificate expires in {days:.0f} days")
        found += [
            f"{node.name}: the file system of {path} is {percent:.0f} % full"
            for path, percent in node.disks.items()
            if percent > DISK_WARNING_PERCENT
        ]
        found += [f"{node.name}: {problem}" for problem in (*node.problems, *repairs(node, nodes))]
    return found


def backup_warnings(nodes: Sequence[NodeStatus], now: float) -> list[str]:
    """Return the backup problems found by the most recent check on any node."""
    looked = [node.backup for node in nodes if node.backup]
    # Only the writing site makes backups.
    if not looked or is_standby(nodes):
        return []
    newest = max(looked, key=lambda backup: backup.at)
    found = [kept.age_warning(now) for kept in newest.kept]
    if now - newest.at > LOOK_S:
        found.append(f"the backups have not been checked for {(now - newest.at) / 3600:.0f} h")
    return [f"backup: {text}" for text in (*found, *newest.problems) if text]


def losses(nodes: Sequence[NodeStatus]) -> dict[str, tuple[str, ...]]:
    """Return, for each node, the additional requirements that its loss would break."""
    base = unmet_requirements(nodes, nodes)
    return {
        lost.name: tuple(
            requirement
            for requirement in unmet_requirements(
                nodes, [node for node in nodes if node is not lost]
            )
            if requirement not in base
        )
        for lost in nodes
    }


def decide(nodes: Sequence[NodeStatus], now: float) -> Verdict:
    """Return whether the cluster survives the loss of any one node now (seconds since the epoch)."""
    because = wrong_now(nodes)
    because += [f"now: {requirement}" for requirement in unmet_requirements(nodes, nodes)]
    because += [
        f"without {lost}: {requirement}"
        for lost, new in losses(nodes).items()
        for requirement in new
    ]
    return Verdict(
        can_fail_over=not because,
        because=tuple(because),
        warnings=tuple(warnings(nodes) + backup_warnings(nodes, now)),
        except_for=tuple(node.name for node in _members(nodes, "nfs_server")),
    )
