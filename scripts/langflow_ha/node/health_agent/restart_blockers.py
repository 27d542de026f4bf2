"""Conditions that block draining the local LangFlow. Pure.

They are evaluated before and during an automatic drain, because the other nodes must be able to carry all traffic.
"""

from __future__ import annotations

from collections.abc import Iterator

from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.model import OUT, LocalFacts, Stage, State
from langflow_ha.node.health_agent.state_queries import fresh_views, own_backends_work, up
from langflow_ha.node.lib.probing.checks import HAPROXY, LANGFLOW, WHOLE
from langflow_ha.node.lib.probing.model import PeerView


def restart_blockers(
    config: Config, state: State, around: LocalFacts, *, isolated: bool
) -> Iterator[str]:
    """Yield each blocker. Without blockers, all other nodes are healthy and serving."""
    if around.maintenance:
        yield "this node is in maintenance"
    if isolated:
        yield "this node cannot reach a majority"
    if not own_backends_work(config, state):
        yield "a dependency is down on this node, so LangFlow could not start"
    views = fresh_views(config, state)
    yield from (f"{peer.name} is unreachable" for peer in config.peers if peer.name not in views)
    for view in views.values():
        yield from _of(view)
    if not any(view.checks.get(LANGFLOW) for view in views.values()):
        yield "no other LangFlow is ready"
    if state.recycling.stage is not Stage.DRAIN:
        yield from _of_claims(config, views)
        yield from _of_balancers(config, state, views)


def _of(view: PeerView) -> Iterator[str]:
    if view.checks.get(LANGFLOW) is False:
        yield f"LangFlow on {view.name} is not ready"
    if view.stage is None:
        yield f"the agent of {view.name} is too old to report restarts"
    elif view.stage in OUT:
        yield f"{view.name} is restarting its LangFlow"


def _of_claims(config: Config, views: dict[str, PeerView]) -> Iterator[str]:
    rank = {member.name: i for i, member in enumerate(config.members)}
    for name, view in views.items():
        if view.stage == Stage.CLAIM and rank.get(name, 0) < rank[config.node]:
            yield f"{name} is about to restart its LangFlow"


def _of_balancers(config: Config, state: State, views: dict[str, PeerView]) -> Iterator[str]:
    """Yield the blockers reported by the balancers, which know best whether every LangFlow gets traffic.

    The result is meaningless while this node is itself drained.
    """
    all_serving = {
        name: view.checks.get(WHOLE) for name, view in views.items() if HAPROXY in view.checks
    }
    if config.haproxy:
        all_serving[config.node] = up(state, WHOLE)
    yield from (
        f"{name} reports a LangFlow that gets no traffic"
        for name, whole in all_serving.items()
        if not whole
    )
    if not all_serving:
        yield "no balancer is reachable"
