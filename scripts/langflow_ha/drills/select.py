"""Select a drill's target nodes and decide whether the drill may run. Pure."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from random import Random

from langflow_ha.controller.site.inventory import Node
from langflow_ha.drills.catalogue.classes import DATABASE
from langflow_ha.drills.faults import FAULTS
from langflow_ha.drills.model import BudgetKind, Drill, Request
from langflow_ha.node.cluster_status.model import ClusterView


class NoTarget(Exception):  # noqa: N818 - an expected result, not an error
    """The cluster has no suitable target, so the drill is skipped; the message says why."""


def targets(selector: str, view: ClusterView, random: Random) -> tuple[str, ...]:
    """Return the names of the nodes that `selector` matches now, in the order in which they are restored.

    `all of GROUP` and `one of GROUP` refer to an inventory group. `one of` picks the node with the fewest leader roles.
    """
    if selector == "nobody":
        return ()
    if selector == "everybody":
        names = [node.name for node in view.nodes]
        random.shuffle(names)
        return tuple(names)
    if selector == "vip_holder":
        return _single(view.vip_owners, "VIP owner")
    if selector == "primary":
        return _single(view.primaries, "PostgreSQL primary")
    if selector == "valkey_master":
        return _single(view.valkey_masters, "Valkey master")
    if selector == "langflow":
        return _langflows(view)[:1]
    if selector == "all_langflows_but_one":
        return _langflows(view)[:-1]
    if selector == "valkeys":
        return _require_any(_members(view, "valkey"), "Valkey")
    if selector == "etcd":
        # Prefer the primary's local member, whose loss affects its Patroni first.
        members = _require_any(_members(view, "etcd"), "etcd member")
        return (next((name for name in members if name in view.primaries), members[0]),)
    if selector == "etcd_majority":
        members = _require_any(_members(view, "etcd"), "etcd member")
        return members[: len(members) // 2 + 1]
    if selector == "store":
        return _require_any(_fewest_roles_first(view, _members(view, "minio")), "MinIO node")[:1]
    if selector == "valkey_replicas":
        replicas = [n for n in _members(view, "valkey") if n not in view.valkey_masters]
        return _require_any(tuple(replicas), "Valkey replica")
    if selector == "unwatching":
        members = _members(view, "cluster")
        others = [name for name in members if name not in _members(view, "monitoring")]
        return _require_any(_fewest_roles_first(view, tuple(others)), "node without monitoring")[:1]
    if selector == "primary_and_standbys":
        standbys = _require_any(view.synchronous_standbys, "synchronous standby")
        return (*_single(view.primaries, "PostgreSQL primary"), *standbys)
    if selector == "synchronous_standby":
        return _require_any(
            _fewest_roles_first(view, view.synchronous_standbys), "synchronous standby"
        )[:1]
    quantifier, _, group = selector.partition(" of ")
    if group:
        members = _require_any(_fewest_roles_first(view, _members(view, group)), f"node in {group}")
        return members if quantifier == "all" else members[:1]
    raise ValueError(f"unknown target selector {selector!r}")


def _langflows(view: ClusterView) -> tuple[str, ...]:
    """Return the ready LangFlow nodes, fewest leader roles first; raises NoTarget if there are fewer than two."""
    ready = _fewest_roles_first(view, view.ready_langflows)
    if len(ready) < 2:
        raise NoTarget("fewer than two LangFlow nodes are ready")
    return ready


def _members(view: ClusterView, group: str) -> tuple[str, ...]:
    return tuple(node.name for node in view.nodes if group in node.groups)


def _fewest_roles_first(view: ClusterView, names: tuple[str, ...]) -> tuple[str, ...]:
    """Sort nodes by their number of leader roles, so that a fault triggers as few other failovers as possible."""
    roles = (view.vip_owners, view.primaries, view.valkey_masters)
    return tuple(
        sorted(names, key=lambda name: (sum(name in r for r in roles), name in roles[0], name))
    )


def _require_any(names: tuple[str, ...], what: str) -> tuple[str, ...]:
    if not names:
        raise NoTarget(f"there is no {what} in this cluster")
    return names


def _single(names: tuple[str, ...], what: str) -> tuple[str, ...]:
    if len(names) != 1:
        raise NoTarget(f"there is no single {what}: {', '.join(names) or 'none'}")
    return names


def suited(drill: Drill, nodes: Sequence[Node]) -> Drill:
    """Adapt the drill to a site without LangFlow, or to one whose failover waits for an external load balancer."""
    detection = max((node.detection_s for node in nodes), default=0)
    if detection and drill.target == "vip_holder" and drill.budget.kind is BudgetKind.GAP:
        drill = replace(
            drill,
            budget=replace(drill.budget, limit=max(drill.budget.limit, detection + 1)),
            handover_s=max(drill.handover_s, detection),
            hold_max_s=drill.hold_max_s + detection,
        )
    if drill.prepare == "primary_elsewhere" and not any("postgresql" in n.groups for n in nodes):
        drill = replace(drill, prepare="")
    if any("langflow" in node.groups for node in nodes):
        return drill
    return replace(drill, classes=DATABASE)


def inapplicable(fault: str, view: ClusterView) -> str:
    """Return why the site cannot have this fault, or ""."""
    if view.behind_balancer and fault.startswith(("keepalived_", "vrrp_", "vip_")):
        return "there is no Keepalived behind an external load balancer"
    return ""


def disturbed(active: Sequence[str]) -> str:
    """Return a reason to skip the drill if `active` lists signs of another fault on the nodes."""
    return f"another fault is active: {active[0]}" if active else ""


def not_now(drill: Drill, view: ClusterView, active: list[str]) -> str:
    """Return why the drill must not start now (`refusal`, or a node in maintenance), or "" if it may.

    A node in maintenance has the fewest roles, so many drills would target it. Its loss would not affect clients, and some drills would
    send it traffic again.
    """
    if reason := refusal(drill, view, active):
        return reason
    if out := [node.name for node in view.nodes if node.set_aside]:
        return f"LangFlow is drained on {', '.join(out)}: end the maintenance first (maintenance.yml, maintenance_state=off)"
    return ""


def refusal(drill: Drill, view: ClusterView, active: list[str]) -> str:
    """Return why the drill must not run now, or "" if it may.

    `active` is as for `disturbed`. On an unhealthy cluster, a drill would measure the existing problem and could make it worse.
    """
    if unavailable := [cls for cls in drill.budget.classes if cls not in drill.classes]:
        return f"its budget covers {', '.join(unavailable)}, and this cluster has no LangFlow"
    if reason := inapplicable(drill.fault, view) or disturbed(active):
        return reason
    if not view.verdict.can_fail_over:
        return f"the cluster cannot fail over now: {view.verdict.because[0]}"
    if drill.prepare.startswith("primary_") and not _members(view, "postgresql"):
        return "there is no PostgreSQL node in this cluster"
    if drill.needs_standby and view.primaries and not view.synchronous_standbys:
        return "PostgreSQL has no synchronous standby"
    if view.backup:
        if not view.backup.kept:
            return f"the backups cannot be read, and a drill may need one: {'; '.join(view.backup.problems)}"
        for kept in view.backup.kept:
            if warning := kept.age_warning(view.at):
                return f"{warning}: a drill may need it; make one first (langflow-ha-backup run, on the primary)"
    unhealthy = [
        node.name for node in view.nodes if "langflow" in node.groups and not node.langflow
    ]
    if unhealthy:
        return f"LangFlow is not ready on {', '.join(unhealthy)}"
    if "build" in drill.classes and not view.valkey_masters:
        return "there is no Valkey in this cluster"
    if FAULTS[drill.fault].needs_second and len(view.nodes) < 3:
        return "a partition needs at least three nodes, so that a majority remains"
    return ""


def unfit(requests: list[Request], drill: Drill) -> str:
    """Return a reason to skip the drill if a request class had no success before the fault."""
    for cls in drill.classes:
        class_requests = [r for r in requests if r.cls == cls]
        if not any(r.ok for r in class_requests):
            notes = sorted({r.note for r in class_requests if r.note})
            return f"no {cls} request succeeds before the fault ({', '.join(notes) or 'no answer yet'})"
    return ""
