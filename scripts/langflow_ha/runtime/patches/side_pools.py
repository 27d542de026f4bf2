"""Fix the two database engines that ignore LangFlow's pool settings."""

import os
from typing import Any

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call

# Set only behind PgBouncer.
LOCK_POOL = "LANGFLOW_HA_LOCK_POOL"


def without_pool(call: Call, kw: dict[str, Any]) -> Any:
    """Behind PgBouncer, keep no idle connections."""
    from sqlalchemy.pool import NullPool

    sizes = ("pool_size", "max_overflow", "pool_timeout", "pool_pre_ping")
    return call(
        kw={n: value for n, value in kw.items() if n not in sizes} | {"poolclass": NullPool}
    )


def with_tested_connections(call: Call, kw: dict[str, Any]) -> Any:
    """Use a new or a tested connection for each lock."""
    if not (pool := os.environ.get(LOCK_POOL)):
        return call(kw={"pool_pre_ping": True} | kw)
    # A lock's holder needs a second connection. In one pool, the holders could all wait for each other.
    return without_pool(call, kw | {"connect_args": kw.get("connect_args", {}) | {"dbname": pool}})


PATCHES = [
    Patch(
        target="langflow.services.telemetry_writer.service",
        wraps={"create_async_engine": without_pool},
        kind="correctness",
        reason="The idle connections of the run record writer would fill PgBouncer's shared pool.",
        setting=LOCK_POOL,
    ),
    Patch(
        target="langflow.services.knowledge_base_storage.runtime",
        wraps={"create_async_engine": with_tested_connections},
        kind="correctness",
        reason="The pool for knowledge base locks does not test its connections, so each node's first search after"
        " a failover would fail.",
        since="1.13",
    ),
]
