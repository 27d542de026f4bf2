"""The daemon's probes: etcd, every member's health agent, and all addresses and ports of a silent host."""

from __future__ import annotations

from langflow_ha.node.fast_failover.config import Config
from langflow_ha.node.fast_failover.decide import ETCD
from langflow_ha.node.fast_failover.etcd import cluster_state
from langflow_ha.node.lib.etcd import Gateway
from langflow_ha.node.lib.probing.board import Probe
from langflow_ha.node.lib.probing.hosts import (
    Question,
    Suspects,
    ask_agents,
    evenly,
    try_hosts,
)


def probes_for(config: Config, gateway: Gateway, suspects: Suspects) -> tuple[Probe, ...]:
    """Return all probes for this node, including one for its own health agent."""
    timeout = config.limits.timeout
    others = [host for host in config.hosts if host.name != config.node]
    questions: list[Question] = [
        (ETCD, lambda: cluster_state(gateway.post, config.key_prefix)),
        *ask_agents(config.members, config.agent_port, timeout),
        *try_hosts(others, suspects, timeout),
    ]
    return evenly(questions, config.limits.poll, timeout)
