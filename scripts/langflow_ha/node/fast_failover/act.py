"""Revocation of the leader's lease."""

from __future__ import annotations

from langflow_ha.node.fast_failover.decide import END
from langflow_ha.node.fast_failover.etcd import cluster_state, revoke
from langflow_ha.node.fast_failover.model import ClusterState, Ended, Lease
from langflow_ha.node.lib.clock import Clock
from langflow_ha.node.lib.etcd import Post
from langflow_ha.node.lib.probing.model import Observation, Outcome


def end_lease(
    post: Post, key_prefix: str, lease: Lease, not_renewed_for: float, clock: Clock
) -> Observation:
    """Check the lease once more, revoke it, and return the result as an observation.

    The final check protects against a pause that the daemon's clock does not show, as in a paused VM. A leader that recovered meanwhile has
    renewed its lease and keeps it.

    Deleting the leader key could be made conditional on its revision, but would cause split brain. A leader that resumes only renews its
    lease, so it would keep leading without the key.
    """
    started = clock()
    try:
        blocker = _blocker(cluster_state(post, key_prefix), lease, not_renewed_for)
        if blocker:
            return Observation(END, started, Outcome.FAILED, blocker)
        revoke(post, lease.id)
    except OSError as error:
        return Observation(END, started, Outcome.FAILED, str(error) or type(error).__name__)
    return Observation(END, started, Outcome.OK, f"lease {lease.id}", found=Ended(lease.id))


def _blocker(now: ClusterState, lease: Lease, not_renewed_for: float) -> str:
    if now.lease is None or (now.lease.id, now.lease.mod_revision, now.lease.leader) != (
        lease.id,
        lease.mod_revision,
        lease.leader,
    ):
        return "the leader or its lease has changed"
    renewed = now.lease.remaining > lease.remaining
    if renewed or now.lease.min_seconds_since_renewal < not_renewed_for:
        return "the lease was renewed meanwhile"
    return "Patroni was paused meanwhile" if now.paused else ""
