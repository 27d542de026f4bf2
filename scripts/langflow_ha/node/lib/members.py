"""The nodes of a cluster, as every daemon's configuration names them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from langflow_ha.node.lib.strict import ConfigError


@dataclass(frozen=True, slots=True)
class Member:
    """A node that runs a health agent; the majority is counted over these."""

    name: str
    address: str


def majority(members: Sequence[Member]) -> int:
    """Return the number of members that form a majority."""
    return len(members) // 2 + 1


def unique(members: Sequence[Member], what: str = "name") -> None:
    """Reject members with a duplicate `what`, which is name or address."""
    values = [getattr(member, what) for member in members]
    if len(set(values)) != len(values):
        raise ConfigError("members", values, f"every {what} must be unique")


def addresses(members: Sequence[Member]) -> list[tuple[str, str]]:
    """Return key and value of each address, for `literal_addresses`."""
    return [(f"members.{member.name}.address", member.address) for member in members]


def url_host(address: str) -> str:
    """Return the address as a URL has it, with brackets around IPv6."""
    return f"[{address}]" if ":" in address else address
