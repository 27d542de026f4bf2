"""A lease is revoked only on uninterrupted evidence that its holder is dead."""

from __future__ import annotations

from typing import Any

import pytest
from langflow_ha.node.fast_failover.decide import END
from langflow_ha.node.fast_failover.model import Ended
from langflow_ha.node.lib.probing.model import Observation, Outcome, Reach
from langflow_ha.node.lib.probing.witnesses import REACH

from tests.support.fast_failover import Node, cluster, lease, make
from tests.support.node import view

LONG = 20
"""In rounds of 0.41 s. Six rounds exceed the required 2.0 s of silence."""


def test_a_dead_leaders_lease_is_revoked_after_the_silence_timeout() -> None:
    node = Node()
    verdicts = [node.round().verdict for _ in range(6)]
    assert [v.end for v in verdicts[:5]] == [None] * 5
    assert verdicts[4].why_not == ("not unreachable for long enough",)
    assert verdicts[5].end == lease(10)
    assert verdicts[5].evidence["blind"] == ["n2", "n3"]


NOT_REVOKED: list[tuple[str, dict[str, Any], str]] = [
    ("no leader", {"state": cluster(lease=None)}, "there is no leader with a lease"),
    ("own", {"state": cluster(lease=lease(leader="n2"))}, "this node is the leader"),
    ("no etcd", {"etcd": False}, "etcd: no fresh linearizable read"),
    ("agent", {"views": {"n1": view("n1", ())}}, "n1: its health agent answers"),
    ("refuses", {"reach": Reach(True, "192.0.2.1 port 22")}, "n1: answers at 192.0.2.1 port 22"),
    ("not tried", {"reach": Reach(False)}, "n1: no recent probe"),
    ("trial failed", {"reach": None}, "n1: no recent probe"),
    ("seen by a peer", {"views": {"n3": view("n3", ("n1", "n2"))}}, "n1: seen by n3"),
    ("seen by own agent", {"views": {"n2": view("n2", ("n1", "n3"))}}, "n1: seen by n2"),
    ("no majority", {"views": {"n3": None}}, "fewer than 2 members report"),
    ("own agent dead", {"views": {"n2": None}}, "fewer than 2 members report"),
    ("stale view", {"views": {"n3": view("n3", ("n2",), loop_age=2.0)}}, "fewer than 2 members"),
    ("just started", {"views": {"n3": view("n3", ())}}, "fewer than 2 members report"),
    ("isolated", {"views": {"n3": view("n3", ("n2",), isolated=True)}}, "fewer than 2 members"),
    ("renewed", {"state": cluster(17)}, "the lease may have been renewed just now"),
    ("new etcd leader", {"state": cluster(21)}, "the lease may have been renewed just now"),
    ("paused", {"state": cluster(paused=True)}, "Patroni is paused"),
    ("asynchronous", {"state": cluster(synchronous=False)}, "replication is not synchronous"),
    ("no standby", {"state": cluster(sync_standbys=())}, "no synchronous standby is reachable"),
    ("itself", {"state": cluster(sync_standbys=("n1",))}, "no synchronous standby is reachable"),
    ("standby away", {"state": cluster(sync_standbys=("n9",))}, "no synchronous standby"),
    ("other sync leader", {"state": cluster(sync_leader="n3")}, "the sync key names another"),
]


@pytest.mark.parametrize(
    ("seen", "reason"), [case[1:] for case in NOT_REVOKED], ids=[case[0] for case in NOT_REVOKED]
)
def test_a_lease_is_not_revoked_while_any_condition_is_unmet(
    seen: dict[str, Any], reason: str
) -> None:
    node = Node()
    for _ in range(LONG):
        verdict = node.round(**seen).verdict
        assert verdict.end is None
    assert any(reason in why for why in verdict.why_not), verdict.why_not


@pytest.mark.parametrize("case", NOT_REVOKED, ids=[case[0] for case in NOT_REVOKED])
def test_an_unmet_condition_resets_the_silence_timer(case: tuple[str, dict[str, Any], str]) -> None:
    """Earlier observations count until they are stale, so the condition stays unmet for four rounds.

    A renewed lease does not restart the silence, because it has its own waiting time.
    """
    node = Node()
    node.rounds(2)
    for _ in range(4):
        assert node.round(**case[1]).verdict.end is None
    for _ in range(5):
        assert node.round().verdict.end is None or case[0] in ("renewed", "new etcd leader")
    assert node.round().verdict.end is not None


def test_a_lease_renewal_resets_the_silence_timer() -> None:
    node = Node()
    node.rounds(5, state=cluster(12))
    assert node.round(state=cluster(13)).verdict.end is None
    assert node.rounds(4, state=cluster(12)).verdict.end is None


def test_a_new_lease_resets_the_silence_timer() -> None:
    node = Node()
    node.rounds(5)
    other = cluster(lease=lease(id="78", mod_revision="12"))
    assert node.rounds(5, state=other).verdict.end is None
    assert node.round(state=other).verdict.end == other.lease


def test_two_lost_responses_do_not_reset_the_silence_timer() -> None:
    node = Node()
    node.rounds(3)
    node.rounds(2, etcd=False, views={"n3": None})
    assert node.round().verdict.end is not None


def test_a_lease_is_revoked_once_and_the_next_only_after_a_cooldown() -> None:
    node = Node()
    node.rounds(6)
    done = Observation(END, node.now, Outcome.OK, found=Ended("77"))
    verdict = node.round(more=(done,)).verdict
    assert "this lease was already revoked" in verdict.why_not
    assert node.rounds(LONG).verdict.end is None
    after = cluster(lease=lease(id="78"))
    assert "this node revoked a lease recently" in node.rounds(LONG, state=after).verdict.why_not
    node.now += 60
    assert node.rounds(6, state=after).verdict.end == after.lease
    node.now += 600
    assert node.rounds(LONG).verdict.end is None, (
        "the first lease must never be revoked a second time"
    )


def test_a_failed_revocation_resets_the_silence_timer() -> None:
    node = Node()
    node.rounds(6)
    failed = Observation(END, node.now, Outcome.FAILED, "HTTP 503")
    assert [node.round(more=(failed,)).verdict.end] == [None]
    assert node.rounds(4).verdict.end is None
    assert node.round().verdict.end is not None


def test_a_daemon_freeze_resets_the_silence_timer() -> None:
    node = Node()
    node.rounds(5)
    assert node.round(step=1.1).verdict.end is None
    assert node.rounds(4).verdict.end is None
    assert node.round().verdict.end is not None


def test_a_revoked_lease_is_remembered_across_a_freeze() -> None:
    node = Node()
    node.rounds(6)
    done = Observation(END, node.now, Outcome.OK, found=Ended("77"))
    node.round(step=30.0, more=(done,))
    assert node.state.ended == {"77"} and node.rounds(LONG).verdict.end is None


def test_probes_from_before_a_freeze_are_discarded() -> None:
    node = Node()
    node.rounds(3)
    old = Observation(REACH + "n1", node.now, Outcome.OK, found=Reach(True))
    verdict = node.round(step=5.0, reach=None, more=(old,)).verdict
    assert any("no recent probe" in why for why in verdict.why_not)


def test_only_a_leader_that_misses_a_poll_becomes_a_suspect() -> None:
    node = Node()
    assert node.round(views={"n1": view("n1", ())}).verdict.suspects == frozenset()
    assert node.round(views={"n3": None}).verdict.suspects == {"n1"}
    assert node.round(state=cluster(lease=None)).verdict.suspects == frozenset()


# --- a leader that is cut off ------------------------------------------------------------------

LED = cluster(18, lease=lease(18, leader="n2"), sync_leader="n2", sync_standbys=("n1",))
ALONE = {"n1": None, "n2": view("n2", (), isolated=True), "n3": None}


def test_an_isolated_leader_is_fenced_once_before_its_peers_revoke_the_lease() -> None:
    node = Node()
    node.rounds(3, state=LED, views={"n1": view("n1", ("n2", "n3"))})
    cut_at = node.now
    fenced = []
    for _ in range(60):
        if node.round(step=0.1, etcd=False, views=ALONE).verdict.fence:
            fenced.append(node.now - cut_at)
    assert fenced == [pytest.approx(1.9, abs=0.15)]


@pytest.mark.parametrize(
    ("before", "after"),
    [
        pytest.param({"state": LED}, {"etcd": True, "state": LED}, id="reaches the quorum"),
        pytest.param({"state": LED}, {"views": {"n2": view("n2", ("n3",))}}, id="etcd's outage"),
        pytest.param({"state": LED}, {"views": {"n2": None}}, id="own agent silent"),
        pytest.param({"state": cluster(18)}, {}, id="not the leader"),
        pytest.param({"state": cluster(lease=lease(leader="n2"), paused=True)}, {}, id="paused"),
        pytest.param({"etcd": False}, {}, id="never read"),
    ],
)
def test_a_node_is_not_fenced_while_any_condition_is_unmet(
    before: dict[str, Any], after: dict[str, Any]
) -> None:
    node = Node()
    node.rounds(3, **before)
    seen: dict[str, Any] = {"etcd": False, "views": ALONE, **after}
    assert not any(node.round(**seen).verdict.fence for _ in range(LONG))


def test_a_node_without_a_database_is_never_fenced() -> None:
    node = Node(make(fence_request=""))
    node.rounds(3, state=LED)
    assert not any(node.round(etcd=False, views=ALONE).verdict.fence for _ in range(LONG))


def test_a_leader_resumed_after_a_freeze_is_not_fenced() -> None:
    node = Node()
    node.rounds(3, state=LED)
    assert not node.round(step=30.0, etcd=False, views=ALONE).verdict.fence
    assert not any(node.round(etcd=False, views=ALONE).verdict.fence for _ in range(LONG))


def probed(node, **results):
    return tuple(Observation(REACH + n, node.now, Outcome.OK, found=r) for n, r in results.items())


@pytest.mark.parametrize("n3", [Reach(True), None], ids=["silent", "probe fails"])
def test_a_leader_is_not_fenced_until_the_host_of_a_stalled_standby_stops_answering(n3):
    node, alive = Node(), Reach(True, "port 22")
    node.rounds(3, state=LED)
    stalled = {"etcd": False, "views": ALONE, "reach": alive}
    for _ in range(LONG):
        assert not node.round(**stalled, more=probed(node, n3=alive)).verdict.fence
    assert node.round(**stalled, more=probed(node, n3=n3)).verdict.fence


def test_a_leader_probes_silent_standbys_in_time_for_fencing_and_only_without_etcd():
    node = Node()
    assert not node.rounds(3, state=LED, views=ALONE).verdict.to_probe
    verdict = node.rounds(10, step=0.1, etcd=False, views=ALONE).verdict
    assert verdict.to_probe == {"n1", "n3"} and not verdict.suspects
