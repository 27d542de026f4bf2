"""Decide whether a member's host is dead, from this node's probes and the reports of a majority. Pure.

Missing, stale or contradictory evidence counts as a sign of life. docs/fast-failover.md gives the reasons for each rule.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import TypeVar

from langflow_ha.node.lib.probing.model import Hosts, Observation, PeerView, Reach, Seen

AGENT, REACH = "agent:", "reach:"

S = TypeVar("S", bound=Hosts)


def note(state: S, observation: Observation) -> S:
    """Merge the result of a health agent probe or a reachability probe into the state."""
    check, found = observation.check, observation.found
    if check.startswith(REACH):
        name = check.removeprefix(REACH)
        others = {n: seen for n, seen in state.reach.items() if n != name}
        if isinstance(found, Reach):
            others[name] = Seen(observation.at, found)
        return replace(state, reach=others)
    name = check.removeprefix(AGENT)
    if isinstance(found, PeerView):
        views = {**state.views, name: Seen(observation.at, found)}
        return replace(state, views=views, unanswered=state.unanswered - {name})
    return replace(state, unanswered=state.unanswered | {name})


def fresh_views(hosts: Hosts, fresh: float, now: float) -> dict[str, PeerView]:
    """Return the views that are at most `fresh` seconds old, including their age when they were received."""
    return {
        name: seen.what
        for name, seen in hosts.views.items()
        if isinstance(seen.what, PeerView) and now - seen.at + max(0.0, seen.what.loop_age) <= fresh
    }


def members_not_seeing(node: str, views: Mapping[str, PeerView], about: str) -> list[str]:
    """Return the members that cannot see `about` but can see this node.

    The second condition excludes agents that have just started or are isolated, which see no node at all.
    """
    return sorted(
        name
        for name, view in views.items()
        if about not in (name, *view.sees)
        and not view.isolated
        and (name == node or node in view.sees)
    )


def signs_of_life(
    hosts: Hosts, about: str, *, node: str, majority: int, fresh: float, now: float
) -> Iterator[str]:
    """Yield the evidence on `node` that the host `about` may be alive. Without any, the host is dead.

    `majority` is counted over all members. `fresh` is in seconds.
    """
    if about not in hosts.unanswered:
        yield f"{about}: its health agent answers, or was not probed yet"
    seen = hosts.reach.get(about)
    reachability = seen.what if seen and now - seen.at <= fresh else None
    if not isinstance(reachability, Reach) or not reachability.asked:
        yield f"{about}: no recent probe of all its addresses and ports"
    elif reachability.answered:
        yield f"{about}: answers at {reachability.answered}"
    views = fresh_views(hosts, fresh, now)
    if observers := sorted(name for name, view in views.items() if about in view.sees):
        yield f"{about}: seen by {', '.join(observers)}"
    if len(members_not_seeing(node, views, about)) < majority:
        yield f"fewer than {majority} members report that they cannot reach {about}"
