"""Read the state of both sites from their site guards, and decide whether a drill may start."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Remote, RemoteError

FRESH_STATUS = "find /run/langflow-ha-site/status.json -newermt '-20 seconds' -exec cat {} +"
"""Prints nothing if the site guard has stopped updating the file."""


@dataclass(frozen=True, slots=True)
class State:
    """One site as its site guard reports it."""

    site: Site
    name: str
    mode: str = "unknown"
    leader: Node | None = None
    """The node of the primary or the standby leader."""
    can_switch: bool = False
    because: str = "no site guard answers"
    automatic: bool = False
    files_copied_at: float = 0.0
    """When the last complete copy of the files started; 0 if unknown."""


def database_nodes(*sites: Site) -> tuple[Node, ...]:
    """Return the PostgreSQL nodes of the sites."""
    return tuple(node for site in sites for node in site.nodes if "postgresql" in node.groups)


async def read(sites: Sequence[Site], remote: Remote) -> list[State]:
    """Return the state of each site, the writing site first."""
    states = await asyncio.gather(*(_state(site, remote) for site in sites))
    return sorted(states, key=lambda state: state.mode != "writing")


async def _state(site: Site, remote: Remote) -> State:
    nodes = [node for node in site.nodes if node.groups & {"postgresql", "langflow"}]
    statuses = await asyncio.gather(*(_status(node, remote) for node in nodes))
    known = [(n, s) for n, s in zip(nodes, statuses, strict=True) if s and s["pair"]]
    # A rejoin needs every guard, so a returning site does not count as stopped while a node boots.
    if not known or (known[0][1]["mode"] == "stopped" and not all(statuses)):
        return State(site, site.name)
    leaders = [(n, s) for n, s in known if s["database_role"] in ("primary", "standby_leader")]
    node, status = (leaders or known)[0]
    pair = status["pair"]
    lag = pair["files_lag_seconds"]
    return State(
        site=site,
        name=status["site"],
        mode=status["mode"],
        leader=node if leaders else None,
        can_switch=pair["can_switch"],
        because="; ".join(pair["because"]),
        automatic=pair["automatic"],
        files_copied_at=0.0 if lag is None else status["at"] - lag,
    )


async def _status(node: Node, remote: Remote) -> Any:
    try:
        status = json.loads((await remote.run(node, FRESH_STATUS)).stdout)
    except (RemoteError, OSError, ValueError):
        return None
    return None if status["mode"] == "unknown" else status


def not_switchable(writer: State, other: State) -> str:
    """Return why the sites cannot switch now, or "" if they can."""
    if (writer.mode, other.mode) == ("writing", "stopped"):
        return f"{other.name} waits for its rejoin: run the drill site-failback or site_rejoin.yml"
    if (writer.mode, other.mode) != ("writing", "following"):
        return _modes(writer, other)
    blocked = [state for state in (other, writer) if not state.can_switch]
    return f"the sites cannot switch now: {blocked[0].because}" if blocked else ""


def not_awaiting_rejoin(writer: State, other: State) -> str:
    """Return why this is not the state after a failover, or "" if it is."""
    if (writer.mode, other.mode) == ("writing", "stopped"):
        return ""
    return f"no site waits for its rejoin after a site loss: {_modes(writer, other)}"


def _modes(*states: State) -> str:
    return " and ".join(f"{state.name} is in mode {state.mode}" for state in states)
