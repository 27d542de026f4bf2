"""Standalone programs that drills send to a node as source text."""

from pathlib import Path


def source(name: str) -> str:
    """Return the source of the module `name` of this package."""
    return Path(__file__).with_name(f"{name}.py").read_text("utf-8")
