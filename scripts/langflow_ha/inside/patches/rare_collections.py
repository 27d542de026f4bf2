"""Collect garbage less often."""

import gc
from types import ModuleType

from langflow_ha.inside.core.patch import Patch


def apply(_module: ModuleType) -> None:
    """Raise the threshold of the youngest generation."""
    gc.set_threshold(50_000)


PATCHES = [
    Patch(
        target="lfx",
        kind="speed",
        reason="LangFlow's imports create millions of objects, which the garbage collector scans again and again.",
        apply=apply,
    )
]
