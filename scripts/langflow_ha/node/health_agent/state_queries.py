"""Queries on the state of checks and peers. Pure."""

from __future__ import annotations

from langflow_ha.node.health_agent.config import Config
from langflow_ha.node.health_agent.model import State
from langflow_ha.node.lib.probing.checks import (
    ACTIVITY,
    HAPROXY,
    LANGFLOW,
    MEMORY,
    PEER,
    RESTARTS,
    SHARE,
    TIE_BREAKER,
    USABLE,
    WHOLE,
    WORK,
)
from langflow_ha.node.lib.probing.model import Owner, Pace, PeerView


def fresh_views(config: Config, state: State) -> dict[str, PeerView]:
    """Return the views of reachable peers, excluding stale ones."""
    return {
        name: view
        for name, view in state.peers.items()
        if up(state, PEER + name) and view.loop_age <= config.limits.peer_view_age
    }


def owners_in_reach(config: Config, state: State, now: float) -> tuple[Owner, ...]:
    """Return the peers that report owning the VIP."""
    return tuple(
        Owner(name, view.fit, view.vip_held_for + now - state.checks[PEER + name].at)
        for name, view in fresh_views(config, state).items()
        if view.vip_held_for is not None
    )


def owners_reported_by_peers(config: Config, state: State) -> tuple[Owner, ...]:
    """Return the members without a fresh view that own the VIP according to another peer."""
    views = fresh_views(config, state)
    without_view = {peer.name for peer in config.peers} - views.keys()
    return tuple(
        owner for view in views.values() for owner in view.owners if owner.name in without_view
    )


def up(state: State, check: str) -> bool | None:
    """Return whether the check is up, or None if it has no result yet."""
    known = state.checks.get(check)
    return None if known is None else known.up


def own_backends_work(config: Config, state: State) -> bool:
    """Return whether no dependency of the local LangFlow is known to be down."""
    needed = (*(b.name for b in config.backends), SHARE)
    return not any(up(state, name) is False for name in needed)


def pace_of(config: Config, check: str) -> Pace:
    """Return the timing and thresholds of the named check."""
    if check.startswith((PEER, TIE_BREAKER)):
        return config.paces.peer
    named = {
        HAPROXY: config.paces.haproxy,
        USABLE: config.paces.usable,
        WHOLE: config.paces.langflow,
        LANGFLOW: config.paces.langflow,
        ACTIVITY: config.paces.langflow,
        SHARE: config.paces.share,
        MEMORY: config.paces.burden,
        WORK: config.paces.burden,
        RESTARTS: config.paces.burden,
    }
    return named.get(check, config.paces.backend)
