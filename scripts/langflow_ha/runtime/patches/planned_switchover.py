"""Let LangFlow's transactions pause at a planned switchover of the database."""

from typing import Any

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call


def with_gate(call: Call, url: object, kw: dict[str, Any]) -> Any:
    """An adoption also opens SQLite files."""
    from langflow_ha.runtime.support import switchover_gate

    if not str(url).startswith("postgres"):
        return call()
    engine = call(kw=kw | {"pool_pre_ping": False})
    switchover_gate.install(engine.sync_engine)
    return engine


PATCHES = [
    Patch(
        target="langflow.services.database.service",
        wraps={"create_async_engine": with_gate},
        kind="correctness",
        reason="A planned switchover of the database would fail the requests that are under way.",
    )
]
