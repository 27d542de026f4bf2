"""Decide whether the local LangFlow may claim runs, and whether it is fenced. Pure.

A fenced process cancels its runs if it also fails to write heartbeats. The fence mirrors the evidence by which
another node declares this one dead, and needs it for only a quarter of the time. It requires a host that neither
accepts nor refuses connections. A kernel does that however busy its CPUs are.
"""

from __future__ import annotations

from langflow_ha.node.background_runs.config import Config
from langflow_ha.node.background_runs.model import Local, Orders, State
from langflow_ha.node.lib.probing.checks import LANGFLOW
from langflow_ha.node.lib.probing.model import Reach
from langflow_ha.node.lib.probing.witnesses import fresh_views, members_not_seeing

_RESTARTING = ("drain", "restart")
"""The stages of the health agent's restart for memory."""


def decide(config: Config, state: State, local: Local, now: float) -> Orders:
    """Return the orders at time `now`."""
    since, unfit = state.cut_off_since, _unfit(config, state, now)
    fence = since is not None and now - since >= config.limits.silent_for / 4
    # The other nodes' fallback is about to expire, unless the database is down for them too.
    if state.polled_at is not None and now - state.polled_at >= config.fallback - config.lease:
        fence = fence or unfit or bool(_unreachable(state))
    return Orders(claim=not (fence or unfit or local.standby), fence=fence)


def cut_off_since(config: Config, state: State, now: float) -> float | None:
    """Return since when another daemon may have had a majority of witnesses that this host is dead."""
    unreachable = _unreachable(state)
    for other in unreachable.intersection(host.name for host in config.langflows):
        views = fresh_views(state, config.limits.fresh, now)
        if len(unreachable.union(members_not_seeing(other, views, config.node))) >= config.majority:
            return now if state.cut_off_since is None else state.cut_off_since
    return None


def _unreachable(state: State) -> set[str]:
    probed = state.unanswered.intersection(state.reach)
    return {name for name in probed if state.reach[name].what == Reach(asked=True)}


def _unfit(config: Config, state: State, now: float) -> bool:
    """Return whether the health agent keeps work from this LangFlow. A fault that all nodes share does not count."""
    # The last view outlasts a restart of the agent, but a dead agent does not stop the queue.
    own = fresh_views(state, config.lease, now).get(config.node)
    if own is None:
        return False
    views = fresh_views(state, config.limits.fresh, now)
    serving = [
        view
        for host in config.langflows
        if host.name != config.node and (view := views.get(host.name)) and view.carries
    ]
    if config.tenant:
        # Readiness, memory and crash loops are those of the default instance, not the tenant's.
        return not own.carries and own.steady and own.stage not in _RESTARTING and bool(serving)
    unready = own.checks.get(LANGFLOW) is False
    return not own.carries or (unready and any(view.checks.get(LANGFLOW) for view in serving))
