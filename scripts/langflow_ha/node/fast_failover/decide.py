"""Decide whether to revoke the lease or fence this node. Pure: no clock, socket or file access.

- `_blockers`: does all evidence show that the leader's host is dead, so that its lease only delays Patroni?
- `_cut_off`: is this node the leader and isolated from the majority, which may soon elect another?

Missing, stale or contradictory evidence never revokes a lease. docs/fast-failover.md gives the reasons for each rule.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace

from langflow_ha.node.fast_failover.config import Config
from langflow_ha.node.fast_failover.model import (
    ClusterState,
    Decision,
    Ended,
    Lease,
    State,
    Verdict,
)
from langflow_ha.node.lib.probing.model import Observation, Reach, Seen
from langflow_ha.node.lib.probing.witnesses import (
    fresh_views,
    members_not_seeing,
    note,
    signs_of_life,
)

ETCD, END = "etcd", "end"


def decide(
    config: Config, before: State, observations: Sequence[Observation], now: float
) -> Decision:
    """Merge `observations` (oldest first) into the state and return the decision at time `now`."""
    state, stall = before, config.limits.stall
    if before.decided_at is not None and now - before.decided_at > stall:
        state = _discard_observations(before)
        observations = [o for o in observations if o.check == END or now - o.at <= stall]
    for observation in observations:
        state = _note(state, observation)
    state = replace(state, decided_at=now)
    lease = _lease(config, state, now)
    blockers = tuple(_blockers(config, state, now))
    state = _settle_suspicion(state, None if blockers else lease, now)
    state = _settle_cut(state, cut=_cut_off(config, state, now), now=now)
    waits = tuple(_waits(config, state, now)) if not blockers else ()
    fence = _fence_now(config, state, now)
    if fence:
        state = replace(state, fenced_at=now)
    suspects = _suspects(config, state, lease)
    return Decision(
        state,
        Verdict(
            end=None if blockers or waits else lease,
            fence=fence,
            suspects=suspects,
            to_probe=suspects | _silent_peers(config, state, now),
            why_not=blockers + waits,
            evidence=_evidence(config, state, now),
        ),
    )


def next_decision_in(config: Config, state: State) -> float:
    """Return the longest wait for observations.

    No timer runs while every agent answers, and a failed probe ends the wait at once. The leader keeps its full margin
    to `stall`, because it cannot fence itself after discarding its observations.
    """
    limits = config.limits
    if state.unanswered or _was_leader(config, state):
        return limits.tick
    return max(limits.tick, min(limits.poll, limits.stall / 3))


# --- state updates ---------------------------------------------------------------------------


def _discard_observations(state: State) -> State:
    """Discard the stale observations from before a freeze of the process or the machine.

    The node's own history is kept: the leases it revoked, and when it last acted.
    """
    return State(ended=state.ended, ended_at=state.ended_at, fenced_at=state.fenced_at)


def _note(state: State, observation: Observation) -> State:
    check, found = observation.check, observation.found
    if check == END:
        return _note_end(state, observation)
    if check == ETCD:
        if isinstance(found, ClusterState):
            return _note_cluster(state, Seen(observation.at, found))
        return state  # keep the last result until it is stale
    return note(state, observation)


def _note_cluster(state: State, seen: Seen) -> State:
    """Record the cluster state, and restart the timer if the lease's TTL grew through a renewal or an etcd election."""
    old, new = _cluster(state.cluster), _cluster(seen)
    renewed = (
        old is not None
        and new is not None
        and old.lease is not None
        and new.lease is not None
        and new.lease.id == old.lease.id
        and new.lease.remaining > old.lease.remaining
    )
    return replace(state, cluster=seen, since=None if renewed else state.since)


def _note_end(state: State, observation: Observation) -> State:
    """Record a revocation attempt. After a failure, the evidence must accumulate again."""
    if isinstance(observation.found, Ended):
        ended = state.ended | {observation.found.lease}
        return replace(state, ended=ended, ended_at=observation.at)
    return replace(state, since=None)


def _settle_suspicion(state: State, lease: Lease | None, now: float) -> State:
    if lease is None:
        return replace(state, suspected="", since=None)
    if lease.id != state.suspected or state.since is None:
        return replace(state, suspected=lease.id, since=now)
    return state


def _settle_cut(state: State, *, cut: bool, now: float) -> State:
    if not cut:
        return replace(state, cut_since=None)
    return state if state.cut_since is not None else replace(state, cut_since=now)


# --- lease revocation ------------------------------------------------------------------------


def _blockers(config: Config, state: State, now: float) -> Iterator[str]:
    """Yield the objections to revoking the lease. Any objection restarts the `silent_for` timer."""
    cluster = _fresh_cluster(config, state, now)
    if cluster is None:
        yield "etcd: no fresh linearizable read"
        return
    lease = cluster.lease
    if lease is None:
        yield "there is no leader with a lease"
        return
    if lease.leader == config.node:
        yield "this node is the leader"
        return
    yield from signs_of_life(
        state,
        lease.leader,
        node=config.node,
        majority=config.majority,
        fresh=config.limits.fresh,
        now=now,
    )
    yield from _patroni_objects(config, state, cluster, now)
    if lease.id in state.ended:
        yield "this lease was already revoked"


def _patroni_objects(
    config: Config, state: State, cluster: ClusterState, now: float
) -> Iterator[str]:
    if cluster.paused:
        yield "Patroni is paused"
    if not cluster.synchronous:
        yield "replication is not synchronous with named standbys"
    leader = cluster.lease.leader if cluster.lease else ""
    if cluster.sync_leader != leader:
        yield "the sync key names another leader"
    fresh = fresh_views(state, config.limits.fresh, now)
    if not [name for name in cluster.sync_standbys if name != leader and name in fresh]:
        yield "no synchronous standby is reachable"


def _waits(config: Config, state: State, now: float) -> Iterator[str]:
    """Yield the waiting periods that remain once there are no objections."""
    limits = config.limits
    if state.since is None or now - state.since < limits.silent_for:
        yield "not unreachable for long enough"
    lease = _lease(config, state, now)
    if lease is None or lease.min_seconds_since_renewal < limits.not_renewed_for:
        yield "the lease may have been renewed just now"
    if now - state.ended_at < limits.rest:
        yield "this node revoked a lease recently"


def _suspects(config: Config, state: State, lease: Lease | None) -> frozenset[str]:
    """Return the leader as a suspect once its health agent has missed one probe."""
    if lease is None or lease.leader == config.node or lease.leader not in state.unanswered:
        return frozenset()
    return frozenset({lease.leader})


# --- fencing an isolated leader --------------------------------------------------------------


def _cut_off(config: Config, state: State, now: float) -> bool:
    """Return whether this node was leader at the last etcd read, and now reaches neither etcd nor a majority.

    An outage of etcd alone does not count, because Patroni's failsafe mode may then keep the leader.
    """
    if not _was_leader(config, state) or _fresh_cluster(config, state, now):
        return False
    own = fresh_views(state, config.limits.fresh, now).get(config.node)
    return own is not None and own.isolated


def _was_leader(config: Config, state: State) -> bool:
    """Return whether this node led a cluster that was not paused, at the last etcd read."""
    last = _cluster(state.cluster)
    return bool(last and last.lease and last.lease.leader == config.node and not last.paused)


def _silent_peers(config: Config, state: State, now: float) -> frozenset[str]:
    """Return the members whose agents do not answer, once this leader has missed an etcd read."""
    missed = state.cluster and now - state.cluster.at > config.limits.poll + config.limits.timeout
    return state.unanswered if missed and _was_leader(config, state) else frozenset()


def _standby_unreachable(config: Config, state: State, now: float) -> bool:
    """Return whether the host of a standby is silent, or its probe fails or hangs.

    A lack of CPU or a stalled disk silences agents and etcd, but not kernels. No member revokes the lease then.
    """
    reachable = {
        name
        for name, seen in state.reach.items()
        if isinstance(seen.what, Reach)
        and now - seen.at <= config.limits.fresh
        and (seen.what.answered or not seen.what.asked)
    }
    return bool({host.name for host in config.hosts} - reachable - {config.node})


def _fence_now(config: Config, state: State, now: float) -> bool:
    return (
        bool(config.fence_request)
        and state.cut_since is not None
        and now - state.cut_since >= config.limits.fence_after
        and now - state.fenced_at >= config.limits.rest
        and _standby_unreachable(config, state, now)
    )


# --- fresh evidence --------------------------------------------------------------------------


def _cluster(seen: Seen | None) -> ClusterState | None:
    return seen.what if seen and isinstance(seen.what, ClusterState) else None


def _fresh_cluster(config: Config, state: State, now: float) -> ClusterState | None:
    fresh = state.cluster is not None and now - state.cluster.at <= config.limits.fresh
    return _cluster(state.cluster) if fresh else None


def _lease(config: Config, state: State, now: float) -> Lease | None:
    cluster = _fresh_cluster(config, state, now)
    return cluster.lease if cluster else None


def _evidence(config: Config, state: State, now: float) -> dict[str, object]:
    cluster, views = _cluster(state.cluster), fresh_views(state, config.limits.fresh, now)
    lease = cluster.lease if cluster else None
    leader = lease.leader if lease else ""
    reachability = state.reach.get(leader)
    return {
        "leader": leader,
        "lease": lease.id if lease else "",
        "mod_revision": lease.mod_revision if lease else "",
        "granted_s": lease.granted if lease else None,
        "remaining_s": lease.remaining if lease else None,
        "etcd_age_s": round(now - state.cluster.at, 3) if state.cluster else None,
        "silent_s": round(now - state.since, 3) if state.since is not None else None,
        "tried_age_s": round(now - reachability.at, 3) if reachability else None,
        "members": len(config.members),
        "blind": members_not_seeing(config.node, views, leader),
        "seers": sorted(n for n, v in views.items() if leader in v.sees),
        "view_age_s": {n: round(now - s.at, 3) for n, s in sorted(state.views.items())},
        "sync_standbys": list(cluster.sync_standbys) if cluster else [],
        "cut_s": round(now - state.cut_since, 3) if state.cut_since is not None else None,
    }
