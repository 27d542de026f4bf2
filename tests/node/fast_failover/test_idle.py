"""The daemon decides less often only while it has nothing to time."""

from langflow_ha.node.fast_failover.decide import next_decision_in

from tests.support.fast_failover import NAMES, Node, cluster, lease
from tests.support.node import view


def test_only_a_follower_that_hears_every_agent_waits_longer_than_a_tick() -> None:
    node, healthy = Node(), {name: view(name, NAMES) for name in NAMES}
    config, limits = node.config, node.config.limits
    assert (
        limits.tick < next_decision_in(config, node.round(views=healthy).state) < limits.stall / 2
    )
    assert next_decision_in(config, node.round().state) == limits.tick
    leading = node.round(views=healthy, state=cluster(lease=lease(leader="n2")))
    assert next_decision_in(config, leading.state) == limits.tick
