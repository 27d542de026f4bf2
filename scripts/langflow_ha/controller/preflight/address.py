"""Choose the cluster address of a node that the inventory gives by name. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from langflow_ha.controller.preflight.model import listing


class AmbiguousError(ValueError):
    """The node has no address, or several, that could be its cluster address."""


def candidates(interfaces: Iterable[Mapping[str, Any]], vips: Collection[str]) -> list[str]:
    """Return the node's own global IPv4 addresses from the output of `ip -json address`."""
    return [
        address["local"]
        for interface in interfaces
        if interface.get("operstate") != "DOWN"
        for address in interface.get("addr_info", [])
        if (address.get("family"), address.get("scope")) == ("inet", "global")
        and address["local"] not in vips
    ]


def choose(host: str, own: Collection[str], recorded: str, resolved: Collection[str]) -> str:
    """Return the recorded address if the node still has it, else the one that its name resolves to, else its only one."""
    if recorded in own:
        return recorded
    found = [address for address in own if address in resolved] or list(own)
    if len(found) != 1:
        raise AmbiguousError(
            f"cluster_address of {host} is not set, and cannot be chosen from the node's IPv4 addresses ({listing(own)}). "
            f"Set cluster_address of {host} to its address in the cluster's network."
        )
    return found[0]
