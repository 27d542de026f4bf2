"""Select a node's firewall rules from the site's table of allowed connections."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any


def node_rules(
    table: Iterable[Mapping[str, Any]],
    groups: Collection[str],
    members: Mapping[str, Sequence[Mapping[str, str]]],
) -> list[dict[str, Any]]:
    """Return `firewall_rules` for a node of these groups. A row without a source allows nothing."""
    rules = []
    for row in table:
        if row["at"] not in groups:
            continue
        if "sources" in row:
            sources = row["sources"]
        else:
            sources = [member["address"] for member in members[row["from"]]]
        if sources:
            lists = (item if isinstance(item, list) else [item] for item in row.get("ports", ()))
            rules.append(
                {
                    "name": row["name"],
                    "protocol": row.get("protocol", "tcp"),
                    "ports": list(dict.fromkeys(int(port) for ports in lists for port in ports)),
                    "sources": sources,
                }
            )
    return rules
