"""Look up services without printing all of them."""

from types import ModuleType

from langflow_patches.core.patch import Patch


def apply(module: ModuleType) -> None:
    """Identify the dictionary by its address, because it never changes."""
    vars(module)["hash_dict"] = id


PATCHES = [
    Patch(
        target="langflow.services.factory",
        needs=("hash_dict",),
        kind="speed",
        reason="Each lookup of a service builds a cache key by printing one large dictionary.",
        apply=apply,
    )
]
