"""What the commands and the playbooks send to a node to change LangFlow's accounts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path


def program(users: Sequence[Mapping[str, object]], verb: str) -> str:
    """Return the input for `langflow-admin script -`. It contains the passwords."""
    source = Path(__file__).with_name("on_node.py").read_text("utf-8")
    return f"{source}\nmain({verb!a}, {[dict(user) for user in users]!a})\n"
