"""Escape each metric label once."""

from functools import lru_cache
from types import ModuleType

from langflow_ha.inside.core.patch import Patch


def apply(module: ModuleType) -> None:
    """Cache the escaping functions."""
    for name in ("_escape", "escape_label_name"):
        vars(module)[name] = lru_cache(maxsize=4096)(vars(module)[name])


PATCHES = [
    Patch(
        target="prometheus_client.openmetrics.exposition",
        needs=("_escape", "escape_label_name"),
        kind="speed",
        reason="A scrape escapes the same few labels for thousands of samples, and slows requests meanwhile.",
        apply=apply,
    )
]
