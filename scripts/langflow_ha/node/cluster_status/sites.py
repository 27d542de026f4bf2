"""A cluster's place in a pair of sites, from the site guards' reports. Pure."""

from __future__ import annotations

from collections.abc import Sequence

from langflow_ha.node.cluster_status.model import NodeStatus, SiteStatus

_HALTS = {
    "draining": (
        "this site is draining for a switchover. "
        "If the switchover was interrupted, run playbooks/site_switchover.yml again"
    ),
    "stopped": (
        "this site is stopped. After a failover to the other site, run playbooks/site_rejoin.yml. "
        "If a switchover was interrupted, run playbooks/site_switchover.yml again"
    ),
}


def site_status(nodes: Sequence[NodeStatus]) -> SiteStatus | None:
    """Return the best informed guard's status, or None on an unpaired site.

    Only a guard beside a running PostgreSQL reports on the other site.
    """
    if not any(node.paired for node in nodes):
        return None
    ranked = [
        ((n.guard.mode != "unknown", bool(n.postgresql), n.guard.epoch, n.leads), n.guard)
        for n in nodes
        if n.guard
    ]
    return max(ranked, key=lambda pair: pair[0])[1] if ranked else SiteStatus()


def is_standby(nodes: Sequence[NodeStatus]) -> bool:
    """Return whether the site does not write. If no guard knows the mode, the nodes' marker files decide."""
    status = site_status(nodes)
    if status is None or status.mode == "unknown":
        return any(node.standby for node in nodes)
    return status.mode != "writing"


def halt(nodes: Sequence[NodeStatus]) -> str:
    """Return why the site neither writes nor follows and what to run, or else an empty string."""
    status = site_status(nodes)
    return _HALTS.get(status.mode, "") if status else ""


def single_point_of_failure(status: SiteStatus | None) -> str:
    """Return the only party that still renews an armed writer's lease, or else an empty string."""
    if status is None or status.mode != "writing" or not status.automatic:
        return ""
    if status.peer_mode == "unknown":
        return "the witness" if status.witness_reachable else ""
    return "the standby site" if status.witness_reachable is False else ""


def unguarded(nodes: Sequence[NodeStatus]) -> list[NodeStatus]:
    """Return the database nodes of a paired site that answer, but whose guard is silent. They cannot be promoted."""
    if not any(node.paired for node in nodes):
        return []
    return [n for n in nodes if "postgresql" in n.groups and n.reachable and n.guard is None]
