"""Let LangFlow's transactions pause at a planned switchover of the database."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def with_gate(call: Call, url: object, kw: dict[str, Any]) -> Any:
    """An adoption also opens SQLite files."""
    from langflow_ha.inside.database import switchover_gate

    if not str(url).startswith("postgres"):
        return call()
    engine = call(kw=kw | {"pool_pre_ping": False})
    switchover_gate.install(engine.sync_engine)
    return engine


PATCHES = [
    Patch(
        target=target,
        wraps={"create_async_engine": with_gate},
        kind="correctness",
        reason="A planned switchover of the database would fail the requests that are under way.",
        since=since,
    )
    for target, since in (
        ("langflow.services.database.service", ""),
        # A search or an upload holds this engine's lock throughout, so the switchover waits for all of it.
        ("langflow.services.knowledge_base_storage.runtime", "1.13"),
    )
]
