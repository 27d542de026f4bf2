"""Read inventory values in the forms that operators write."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def as_list(value: Any) -> list[Any]:
    """Return a list as it is, a single string as a list of one, and nothing as an empty list."""
    if not value:
        return []
    return [value] if isinstance(value, str) else list(value)


def plain(value: Any) -> Any:
    """Return a deep copy made of Python's own types; Ansible's containers evaluate lazily."""
    if isinstance(value, Mapping):
        return {str(key): plain(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [plain(item) for item in value]
    if isinstance(value, bool) or value is None:
        return value
    for kind in (str, int, float):
        if isinstance(value, kind):
            return kind(value)
    return str(value)
