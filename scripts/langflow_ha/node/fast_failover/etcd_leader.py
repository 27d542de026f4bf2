"""Keep etcd's leader off the primary's host.

If both are lost together, etcd's election resets the timer of the primary's lease, and the failover takes about 2 s longer.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable
from contextlib import closing, suppress
from dataclasses import dataclass, replace
from urllib.parse import urlsplit

from langflow_ha.node.fast_failover.config import Config
from langflow_ha.node.fast_failover.etcd import cluster_state
from langflow_ha.node.fast_failover.model import ClusterState
from langflow_ha.node.lib.etcd import Etcd, Gateway
from langflow_ha.node.lib.journal import INFO, WARNING, Event, Journal

CHECK_SECONDS = 30.0
TIMEOUT_SECONDS = 3.0


@dataclass(frozen=True, slots=True)
class Voter:
    """A voting member of etcd."""

    id: str
    name: str
    url: str


def successors(node: str, cluster: ClusterState, voters: Iterable[Voter]) -> list[Voter]:
    """Return the members that should lead etcd instead of `node`, best first. Pure.

    A synchronous standby comes last, because it is the next primary.
    """
    if cluster.paused or cluster.lease is None or cluster.lease.leader != node:
        return []
    others = (voter for voter in voters if voter.name != node)
    return sorted(others, key=lambda voter: (voter.name in cluster.sync_standbys, voter.name))


class Mover:
    """Transfers etcd's leadership away from the primary. It waits for a second check, so that it never acts during a failover."""

    def __init__(self, config: Config, connect: Callable[[Etcd, float], Gateway] = Gateway) -> None:
        self._config = config
        self._connect = connect
        self._due = False

    def check(self) -> Event | None:
        """Check once, and return an event if a leadership transfer was attempted."""
        due, self._due = self._due, False
        with closing(self._connect(self._config.etcd, TIMEOUT_SECONDS)) as local:
            candidates = self._candidates(local)
            if not due:
                self._due = bool(candidates)
                return None
            if not (successor := next(filter(self._is_healthy, candidates), None)):
                return None
            try:
                local.post("/v3/maintenance/transfer-leadership", {"targetID": successor.id})
            except OSError as error:
                return Event(WARNING, "etcd_leader_not_moved", str(error) or type(error).__name__)
        return Event(INFO, "etcd_leader_moved", f"the new etcd leader is {successor.name}")

    def run(self, journal: Journal) -> None:
        """Check until the process ends."""
        while True:
            time.sleep(CHECK_SECONDS)
            if event := self.check():
                journal.record(event)

    def _candidates(self, local: Gateway) -> list[Voter]:
        # The main loop reports an etcd that fails.
        with suppress(OSError, KeyError):
            status = local.post("/v3/maintenance/status", {})
            if status["leader"] == status["header"]["member_id"]:
                voters = (
                    Voter(member["ID"], member["name"], member["clientURLs"][0])
                    for member in local.post("/v3/cluster/member/list", {})["members"]
                    if member.get("clientURLs") and not member.get("isLearner")
                )
                cluster = cluster_state(local.post, self._config.key_prefix)
                return successors(self._config.node, cluster, voters)
        return []

    def _is_healthy(self, voter: Voter) -> bool:
        """Tell whether a member has quorum. etcd drops writes while it waits for a successor that does not answer."""
        url = urlsplit(voter.url)
        etcd = replace(self._config.etcd, address=url.hostname or "", port=url.port or 0)
        with suppress(OSError), closing(self._connect(etcd, TIMEOUT_SECONDS)) as remote:
            cluster_state(remote.post, self._config.key_prefix)
            return True
        return False
