"""Search only the packages that may list an extension manifest."""

from types import ModuleType
from typing import Any

from langflow_patches.core.patch import Patch


def apply(module: ModuleType) -> None:
    """Read a package's list of files first."""
    search, otherwise = module._distribution_manifest_path, module._editable_manifest_path

    def manifest_path(distribution: Any) -> Any:
        record = distribution.read_text("RECORD")
        listed = record is None or "extension.json" in record or "pyproject.toml" in record
        return search(distribution) if listed else otherwise(distribution)

    vars(module)["_distribution_manifest_path"] = manifest_path


PATCHES = [
    Patch(
        target="lfx.extension.loader._plugins",
        needs=("_distribution_manifest_path", "_editable_manifest_path"),
        kind="speed",
        reason="The search for extensions checks that every file of every installed package exists.",
        apply=apply,
    )
]
