"""The kit's adjustments to LangFlow's process, for which LangFlow has no settings.

Python imports this file automatically, because the unit has its directory in PYTHONPATH.
"""

import gc
import sys
from collections.abc import Sequence
from functools import partial
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType


def without_version_check(module: ModuleType) -> None:
    """The check for a newer version contacts the internet at every start."""
    vars(module)["fetch_latest_version"] = lambda *_, **__: None


def with_shared_health_checks(module: ModuleType) -> None:
    """Wrap the application that gunicorn serves."""
    from langflow_health_checks import SharedHealthChecks

    server = module.LangflowApplication
    load = server.load
    server.load = lambda self: SharedHealthChecks(load(self))


def with_tested_connections(module: ModuleType) -> None:
    """The pool for knowledge base locks does not test its connections: each node's first search after a failover would fail."""
    if create := vars(module).get("create_async_engine"):
        vars(module)["create_async_engine"] = partial(create, pool_pre_ping=True)


ADJUSTMENTS = {
    "langflow.services.knowledge_base_storage.runtime": with_tested_connections,
    "langflow.utils.version": without_version_check,
    "langflow.server": with_shared_health_checks,
}


class Adjusted(SourceFileLoader):
    """Loads a module of ADJUSTMENTS, then adjusts it."""

    @classmethod
    def find_spec(
        cls, name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name in ADJUSTMENTS else None
        if spec and spec.origin:
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        ADJUSTMENTS[self.name](module)


sys.meta_path.insert(0, Adjusted)
# LangFlow's imports create millions of objects. With Python's default threshold, useless garbage collection takes a tenth of the start time.
gc.set_threshold(50_000)
