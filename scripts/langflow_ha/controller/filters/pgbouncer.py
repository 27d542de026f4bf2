"""Size PgBouncer's pools. Preflight and the role both get them from here."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

TELEMETRY = 2
TENANT_KNOWLEDGE_BASES = 10
"""With this, a tenant's pools are as large as one node's share of its role's connection limit."""


def _of_langflow(database: str, main: int, knowledge_bases: int) -> list[dict[str, Any]]:
    return [
        {"name": database, "size": main},
        {"name": f"{database}_locks", "database": database, "size": knowledge_bases},
        {"name": f"{database}_kb", "size": knowledge_bases},
    ]


def pools(size: int | str, tenants: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Return the pools for requests, knowledge base locks and vectors: the first LangFlow's, then each tenant's."""
    found = _of_langflow("langflow", int(size), int(size) // 2)
    for tenant in tenants:
        main = 2 * int(tenant["database_connections"]) + TELEMETRY
        found += _of_langflow(tenant["database"], main, TENANT_KNOWLEDGE_BASES)
    return found


def for_requests(pool: Mapping[str, Any]) -> bool:
    """Tell whether a pool serves ordinary requests, and not knowledge bases."""
    return not pool["name"].endswith(("_locks", "_kb"))
