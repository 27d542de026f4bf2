"""Find and replace the files and knowledge bases that a flow names. Pure; a graph is its JSON text."""

from __future__ import annotations

import json
import re
from collections.abc import Mapping
from typing import Any

_KEY = re.compile(r'"(?:user-)?[0-9a-f-]{36}/(?:[^"\\/]|\\.)+"')


def keys(graph: str) -> set[str]:
    """Return the texts that have the form of a storage key."""
    return set(map(json.loads, _KEY.findall(graph)))


def rewritten(graph: str, files: Mapping[str, str], bases: Mapping[str, str]) -> str:
    """Return the graph with other storage keys, and other names of knowledge bases."""

    def moved(key: re.Match[str]) -> str:
        return json.dumps(new) if (new := files.get(json.loads(key[0]))) else key[0]

    def renamed(part: dict[str, Any]) -> dict[str, Any]:
        field = part.get("knowledge_base")
        if isinstance(field, dict) and isinstance(name := field.get("value"), str):
            field["value"] = bases.get(name, name)
        return part

    graph = _KEY.sub(moved, graph)
    if any(name != new and json.dumps(name) in graph for name, new in bases.items()):
        return json.dumps(json.loads(graph, object_hook=renamed))
    return graph
