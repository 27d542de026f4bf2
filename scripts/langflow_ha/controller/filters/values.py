"""Read inventory values in the forms that operators write."""

from __future__ import annotations

from typing import Any


def as_list(value: Any) -> list[Any]:
    """Return a list as it is, a single string as a list of one, and nothing as an empty list."""
    if not value:
        return []
    return [value] if isinstance(value, str) else list(value)
