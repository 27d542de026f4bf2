"""Exempt what a worker has loaded at its start from garbage collection."""

import gc

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def freeze(call: Call) -> None:
    """Freeze the heap when the worker begins to serve."""
    gc.freeze()
    await call()


PATCHES = [
    Patch(
        target="uvicorn.server",
        wraps={"Server.main_loop": freeze},
        kind="speed",
        reason="Each full collection would block all requests.",
    )
]
