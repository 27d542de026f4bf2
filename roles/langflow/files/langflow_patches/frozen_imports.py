"""Skip the garbage collection before the fork."""

import gc
from types import ModuleType

from langflow_patches.core.patch import Patch


def apply(_module: ModuleType) -> None:
    """Freeze what is imported."""
    gc.freeze()


PATCHES = [
    Patch(
        target="langflow.server",
        needs=("LangflowApplication.pre_fork",),
        kind="speed",
        reason="The collection before the fork finds next to nothing.",
        apply=apply,
    )
]
