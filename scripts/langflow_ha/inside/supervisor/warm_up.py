"""Do in the master what each worker would do for its first request and its first run.

That takes seconds on the event loop. A promoted spare would miss its health checks, just when its node needs it.
"""

import gc
from contextlib import suppress
from importlib import import_module
from typing import Any

MODULES = ("langflow.services.tracing.traceloop", "openai.resources.chat")
"""The two large imports of a first run. They start no thread, so a fork is safe."""


def warm_up(application: Any) -> None:
    """A release that lacks one of these parts only starts its workers more slowly."""
    with suppress(ImportError, AttributeError):
        # FastAPI builds its routes when they are first listed or matched.
        list(import_module("fastapi.routing").iter_route_contexts(application.routes))
    for name in MODULES:
        with suppress(ImportError):
            import_module(name)
    # A worker's collections would copy the pages that it shares with the master.
    gc.collect()
    gc.freeze()
