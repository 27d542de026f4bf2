"""What the checks of the nodes know about one node."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from ipaddress import ip_address, ip_interface
from typing import Any


@dataclass(frozen=True)
class Node:
    """One node: its desired settings (`node`, the role's variables) and its observed state (`seen`)."""

    node: Mapping[str, Any] = field(default_factory=dict)
    seen: Mapping[str, Any] = field(default_factory=dict)
    time: float = 0.0
    before: float = 0.0
    after: float = 0.0
    error: str = ""
    unreachable: bool = False

    @property
    def components(self) -> list[str]:
        """What runs on the node."""
        return list(dict.fromkeys(self.node.get("components", [])))

    @property
    def tenants(self) -> list[Mapping[str, Any]]:
        """The tenants that run on the node."""
        return list(self.node.get("tenants", []))

    @property
    def offset(self) -> float:
        """Estimate how far the node's clock is ahead of the controller's, in seconds."""
        return self.time - (self.before + self.after) / 2

    @property
    def uncertainty(self) -> float:
        """The maximum error of `offset` in seconds: half the duration of the observation."""
        return (self.after - self.before) / 2

    def without(self, units: Collection[str]) -> Node:
        """Return the node as it will be once these units are stopped."""
        if not self.seen:
            return self
        listeners = [found for found in self.seen["listeners"] if found["unit"] not in units]
        return replace(self, seen={**self.seen, "listeners": listeners})

    def addresses(self) -> Iterator[tuple[str, str]]:
        """Yield (interface, address with prefix)."""
        for interface in self.seen.get("interfaces", []):
            for address in interface["addresses"]:
                yield interface["name"], address

    def holds(self, address: str) -> str:
        """Return the interface that carries `address`, "" when none does."""
        for interface, text in self.addresses():
            if ip_interface(text).ip == ip_address(address):
                return interface
        return ""
