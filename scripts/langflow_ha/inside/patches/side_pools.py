"""Fix the two database engines that ignore LangFlow's pool settings."""

from typing import Any

from langflow_ha.inside.config.settings import LOCK_POOL, settings
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def without_pool(call: Call, kw: dict[str, Any]) -> Any:
    """Behind PgBouncer, keep no idle connections."""
    from sqlalchemy.pool import NullPool

    sizes = ("pool_size", "max_overflow", "pool_timeout", "pool_pre_ping")
    return call(
        kw={n: value for n, value in kw.items() if n not in sizes} | {"poolclass": NullPool}
    )


def with_own_pool(call: Call, kw: dict[str, Any]) -> Any:
    """A lock's holder needs a second connection. In one pool of PgBouncer, the holders could all wait for each other."""
    arguments = kw.get("connect_args", {}) | {"dbname": settings().lock_pool}
    return without_pool(call, kw | {"connect_args": arguments})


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
        wraps={"create_async_engine": with_own_pool},
        kind="correctness",
        reason="The locks of knowledge bases would fill PgBouncer's shared pool.",
        setting=LOCK_POOL,
        since="1.13",
    ),
]
