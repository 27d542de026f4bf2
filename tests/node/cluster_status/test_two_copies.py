"""`status` says when writes wait for a standby, and whom to promote when Patroni cannot choose."""

from datetime import UTC, datetime

import pytest
from langflow_ha.node.cluster_status.decide import decide, warnings
from langflow_ha.node.cluster_status.report import node_status


def member(name, strict=True, **own):
    own = {"state": "running", "role": "replica", "patroni": {"scope": "s", "name": name}} | own
    report = {"patroni_member": own, "patroni_mode": {"strict": strict}}
    return node_status(name, frozenset({"postgresql"}), report, datetime.now(UTC))


def replica(name, timeline, received, replayed):
    wal = {"received_location": received, "replayed_location": replayed}
    return member(name, timeline=timeline, xlog=wal)


@pytest.mark.parametrize(
    ("strict", "states", "waits"),
    [
        (True, [], True),
        (True, ["async"], True),
        (True, ["async", "sync"], False),
        (False, [], False),
    ],
)
def test_the_verdict_says_when_writes_wait(strict, states, waits):
    standbys = [{"sync_state": state} for state in states]
    primary = member("n1", strict, role="primary", replication=standbys)
    assert any("writes wait" in text for text in decide([primary], 0).because) is waits


@pytest.mark.parametrize(
    "others",
    [
        [replica("n2", 1, 900, 100), replica("n3", 1, 800, 800)],
        [replica("n2", 1, None, 900), replica("n3", 1, 800, 800)],
        [replica("n2", 2, 500, 500), replica("n3", 1, 800, 800)],
    ],
)
def test_the_member_with_the_most_wal_is_named(others):
    advice = warnings([member("n1", state="stopped"), *others])[0]
    assert "`patronictl failover --candidate n2`" in advice
    assert "lost" not in advice


def test_the_advice_names_the_risk_if_two_members_are_missing():
    nodes = [member("n1", state="stopped"), member("n2", state="stopped"), replica("n3", 1, 8, 8)]
    assert "Writes that only n1, n2 have would be lost" in warnings(nodes)[0]


def test_nobody_is_named_beside_a_primary():
    nodes = [member("n1", role="primary"), replica("n2", 1, 8, 8)]
    assert "patronictl failover" not in str(warnings(nodes))
