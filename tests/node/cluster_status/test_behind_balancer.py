"""Behind an external load balancer, status needs one active balancer and no Keepalived."""

from __future__ import annotations

from datetime import UTC, datetime

from langflow_ha.node.cluster_status.decide import conflicts
from langflow_ha.node.cluster_status.report import node_status


def test_one_balancer_must_be_active_and_keepalived_is_not_missed() -> None:
    units = {"haproxy.service": {"active": "active"}}
    reports = {
        name: {"units": units, "vip": {"held": name == "n1", "external": True}}
        for name in ("n1", "n2")
    }
    nodes = [
        node_status(n, frozenset({"balancer"}), r, datetime.now(UTC)) for n, r in reports.items()
    ]
    assert [node.keepalived for node in nodes] == [None, None]
    assert conflicts(nodes) == []
    assert conflicts(nodes[1:]) == ["0 balancers are active (none) instead of one"]
