"""End v1 runs at langflow_v1_timeout_seconds."""

import asyncio
from typing import Any

from langflow_ha.inside.config.settings import V1_TIMEOUT, settings
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def limited(call: Call) -> Any:
    """Limit one run."""
    seconds = settings().v1_timeout_seconds
    try:
        async with asyncio.timeout(seconds) as deadline:
            return await call()
    except TimeoutError:
        if not deadline.expired():
            raise
        raise TimeoutError(f"The run exceeded its time limit of {seconds:g} s") from None


PATCHES = [
    Patch(
        target="langflow.api.v1.endpoints",
        wraps={"run_graph_internal": limited},
        kind="convenience",
        reason="The v1 routes have no deadline, so a run would go on after the balancer has ended its request.",
        setting=V1_TIMEOUT,
    )
]
