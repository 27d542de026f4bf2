"""Import LiteLLM only when a flow uses it."""

from collections.abc import Callable
from functools import cache
from importlib.machinery import SourceFileLoader
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch


class DeferredClass:
    """Stands in for a class whose module runs only when the class is used."""

    def __init__(self, load: Callable[[], Any]) -> None:
        self._load = cache(load)

    def __call__(self, *arguments: Any, **options: Any) -> Any:
        return self._load()(*arguments, **options)

    def __mro_entries__(self, _bases: object) -> tuple[type]:
        return (self._load(),)

    def __instancecheck__(self, instance: object) -> bool:
        return isinstance(instance, self._load())


def apply(module: ModuleType) -> None:
    """Run the module when its class is first used."""

    def load() -> Any:
        SourceFileLoader(module.__name__, str(module.__file__)).exec_module(module)
        return module.LitellmModel

    vars(module)["LitellmModel"] = DeferredClass(load)


PATCHES = [
    Patch(
        target="toolguard.buildtime.llm.tg_litellm",
        needs=("LitellmModel",),
        kind="speed",
        reason="The Policies component imports LiteLLM at every start, for a class that it does not use.",
        apply=apply,
        runs_target=True,
    )
]
