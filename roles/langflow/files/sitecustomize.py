"""Turn off LangFlow's check for a newer version: it contacts the internet at every start and has no setting.

Python imports this file by itself, because the unit has its directory in PYTHONPATH.
"""

import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from types import ModuleType


class WithoutVersionCheck(SourceFileLoader):
    """Loads LangFlow's version module, then replaces the function that makes the request."""

    @classmethod
    def find_spec(
        cls, name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name == "langflow.utils.version" else None
        if spec and spec.origin:
            spec.loader = cls(name, spec.origin)
        return spec

    def exec_module(self, module: ModuleType) -> None:
        super().exec_module(module)
        vars(module)["fetch_latest_version"] = lambda *_, **__: None


sys.meta_path.insert(0, WithoutVersionCheck)
