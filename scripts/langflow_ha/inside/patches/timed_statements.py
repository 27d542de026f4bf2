"""Time the statements of LangFlow's database engine."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def watch(call: Call) -> Any:
    """Watch each new engine."""
    from langflow_ha.inside.web.health_checks import DATABASE_DELAY

    engine = call()
    DATABASE_DELAY.watch(engine.dialect)
    return engine


PATCHES = [
    Patch(
        target="langflow.services.database.service",
        wraps={"create_async_engine": watch},
        kind="correctness",
        reason="Admission control would not see a busy database.",
    )
]
