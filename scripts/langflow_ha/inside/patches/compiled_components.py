"""Keep what LangFlow works out from a component's unchanged source in every run. See `components/compiled.py`."""

from functools import partial
from types import ModuleType
from typing import Any

from langflow_ha.inside.components import compiled
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call, wrap


def create(call: Call, code: str) -> Any:
    """An edited component has another source, so the edit counts at once."""
    with compiled.creating(code):
        return call()


def parse(call: Call, source: Any) -> Any:
    """All other callers get their own trees."""
    return compiled.parsed(source) or call()


def snapshot(call: Call, classes: list[type]) -> Any:
    """The classes are imported, so they belong to no user."""
    if not (known := compiled.return_types(tuple(classes))):
        known.update(call())
    return known.copy()


def apply(module: ModuleType) -> None:
    """LangFlow calls both functions directly."""
    wrap(module.ast, "parse", parse)
    vars(module)["compile"] = compiled.compile_once


_patch = partial(
    Patch, kind="speed", reason="Each run would compile its components again.", since="1.13"
)
PATCHES = [
    _patch(
        target="lfx.custom.validate",
        wraps={"create_class": create},
        needs=("ast", "compile_class_code", "prepare_global_scope(source_class_bindings)"),
        apply=apply,
    ),
    _patch(
        target="lfx.custom.annotation_validation",
        wraps={"snapshot_trusted_class_method_returns": snapshot},
    ),
]
