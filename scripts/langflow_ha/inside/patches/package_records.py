"""Read what the installed packages contain from their RECORD files.

LangFlow asks `importlib.metadata` twice, which looks up each file of every package on the disk.
"""

import re
from collections import defaultdict
from functools import cache
from importlib import metadata
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

_TOP_LEVEL = re.compile(r"^([^./,\n]+)(?:/|\.(?:py|[\w.-]*so),)", re.MULTILINE)


def manifest(call: Call, dist: metadata.Distribution) -> Any:
    """An editable package lists no manifest, and may still have one."""
    from lfx.extension.loader._plugins import _editable_manifest_path

    record = dist.read_text("RECORD")
    if record is None or "extension.json" in record or "pyproject.toml" in record:
        return call()
    return _editable_manifest_path(dist)


@cache
def providers() -> dict[str, list[str]]:
    """Return the packages that provide each top-level module, as `metadata.packages_distributions` does."""
    found = defaultdict(list)
    for dist in metadata.distributions():
        declared, package = (dist.read_text("top_level.txt") or "").split(), dist.name
        for name in declared or set(_TOP_LEVEL.findall(dist.read_text("RECORD") or "")):
            found[name].append(package)
    return dict(found)


def apply(module: ModuleType) -> None:
    """Components name the versions of what they import."""
    vars(module)["_get_packages_distributions"] = providers


_REASON = "Each start would look up every installed file twice."
PATCHES = [
    Patch(
        target="lfx.extension.loader._plugins",
        wraps={"_distribution_manifest_path": manifest},
        needs=("_editable_manifest_path(dist)", '"extension.json"', '"pyproject.toml"'),
        kind="speed",
        reason=_REASON,
    ),
    Patch(
        target="lfx.custom.dependency_analyzer",
        apply=apply,
        needs=("_get_packages_distributions",),
        kind="speed",
        reason=_REASON,
    ),
]
