"""The settings for dead host detection, and their validation."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from langflow_ha.node.lib.members import Member
from langflow_ha.node.lib.strict import (
    ConfigError,
    above_zero,
    literal_addresses,
)


@dataclass(frozen=True, slots=True)
class Host:
    """The addresses and ports at which to probe a member's host, besides its health agent."""

    name: str
    addresses: tuple[str, ...]
    ports: tuple[int, ...]


@dataclass(frozen=True, slots=True)
class Times:
    """Time limits for dead host detection, in seconds."""

    tick: float
    """Longest interval between decisions while a timer may run. A failed probe triggers a decision at once."""
    poll: float
    """Interval between probes."""
    timeout: float
    """Timeout of one probe."""
    fresh: float
    """Older observations do not count as evidence."""
    silent_for: float
    """How long all evidence must have held without interruption."""
    stall: float
    """A longer gap between decisions means that the daemon was frozen, so all evidence is discarded."""


def check_hosts(key: str, hosts: Sequence[Host], members: Sequence[Member]) -> None:
    """Reject hosts under `key` that are not members or lack an IP address or a port."""
    names = [member.name for member in members]
    for host in hosts:
        if host.name not in names:
            raise ConfigError(key, host.name, "must be one of the members")
        if not host.addresses or not host.ports:
            raise ConfigError(
                f"{key}.{host.name}", host.name, "needs an address and a port to probe"
            )
    literal_addresses((f"{key}.{host.name}.addresses", a) for host in hosts for a in host.addresses)


def check_times(limits: Times) -> None:
    """Reject `limits` under which the evidence could never be valid."""
    above_zero("limits", limits)
    if limits.fresh <= limits.poll + limits.timeout:
        raise ConfigError("limits.fresh", limits.fresh, "must be above poll plus timeout")
    if limits.stall >= limits.silent_for:
        raise ConfigError("limits.stall", limits.stall, "must be below silent_for")
