"""Data types for the daemon's evidence, state and verdict. No I/O.

Times are seconds of `CLOCK_BOOTTIME` unless a field says otherwise.
"""

from __future__ import annotations

from dataclasses import dataclass

from langflow_ha.node.lib.probing.model import Hosts, Seen


@dataclass(frozen=True, slots=True)
class Lease:
    """The leader key in etcd: its holder, its lease and the lease's TTL."""

    leader: str
    id: str
    """Decimal, as etcd's gateway writes 64-bit numbers."""
    mod_revision: str
    granted: int
    """Time to live, in seconds, that the lease starts from at each renewal."""
    remaining: int
    """Seconds left, rounded down by etcd."""

    @property
    def min_seconds_since_renewal(self) -> int:
        """Return the minimum number of seconds since the last renewal.

        etcd rounds the remaining TTL down, so the elapsed time can appear up to one second too long.
        """
        return self.granted - self.remaining - 1


@dataclass(frozen=True, slots=True)
class ClusterState:
    """Patroni's keys at one revision. The read is linearizable, so it proves that the local etcd member has quorum."""

    lease: Lease | None
    """None if there is no leader, or the leader key has no lease."""
    sync_leader: str
    sync_standbys: tuple[str, ...]
    synchronous: bool
    """Synchronous mode with named standbys. False with quorum commit, which names only candidates."""
    paused: bool


@dataclass(frozen=True, slots=True)
class Ended:
    """A lease that this node revoked, or that was already gone when it tried."""

    lease: str


@dataclass(frozen=True, slots=True)
class State(Hosts):
    """The state carried from one decision to the next."""

    cluster: Seen | None = None
    suspected: str = ""
    """The ID of the lease against whose revocation there is no objection."""
    since: float | None = None
    """Since when there has continuously been no objection."""
    cut_since: float | None = None
    """Since when this node has been an isolated leader."""
    decided_at: float | None = None
    ended: frozenset[str] = frozenset()
    ended_at: float = float("-inf")
    fenced_at: float = float("-inf")


@dataclass(frozen=True, slots=True)
class Verdict:
    """The actions to take now, or the reasons for taking none."""

    end: Lease | None
    """The lease to revoke after a final check."""
    fence: bool
    """Whether to stop the local database, because it is the leader and is isolated from the majority."""
    suspects: frozenset[str]
    """The leader, if its health agent does not answer."""
    to_probe: frozenset[str]
    """Hosts to probe at all addresses and ports from now on."""
    why_not: tuple[str, ...]
    """The objections and waiting periods that prevent revoking the leader's lease."""
    evidence: dict[str, object]
    """The data behind the verdict, for the journal."""


@dataclass(frozen=True, slots=True)
class Decision:
    """A verdict and the resulting state."""

    state: State
    verdict: Verdict
