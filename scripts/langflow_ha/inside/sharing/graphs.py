"""What a flow's graph uses, who has lent that, and whether a save changes more than its layout. Pure."""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

FILE, BASE = "file:", "base:"
"""The prefixes of a file's storage key and of a knowledge base's name."""
_KEY = re.compile(r"(?:user-)?([0-9a-f-]{36})/(?!\.\.?$)[^/]+")
_LAYOUT = {"position", "positionAbsolute", "width", "height", "measured", "selected", "dragging"}
# The editor refreshes these for whoever opens a flow.
_REFRESHED = {
    *("options", "options_metadata", "dialog_inputs", "external_options", "is_refresh", "selected"),
    *("last_updated", "lf_version", "_frontend_node_flow_id", "_frontend_node_folder_id"),
}
_EDGE = ("source", "target", "data")


def _parts(graph: object) -> Iterator[object]:
    """Yield every value at any depth, so also those in groups."""
    pending = [graph]
    while pending:
        yield (part := pending.pop())
        if isinstance(part, dict | list):
            pending += part.values() if isinstance(part, dict) else part


def used(graph: object, user: str, bases: Collection[str] | None = None) -> set[str]:
    """Return a user's files in a graph, and its knowledge bases, or only those among `bases`."""
    found = set()
    for part in _parts(graph):
        if isinstance(part, str) and (key := _KEY.fullmatch(part)) and key[1] == user:
            found.add(FILE + part)
        elif isinstance(part, dict) and isinstance(field := part.get("knowledge_base"), dict):
            name = field.get("value")
            if name and isinstance(name, str) and (bases is None or name in bases):
                found.add(BASE + name)
    return found


def lent_after(
    lent: Mapping[str, str], author: str, before: set[str], after: set[str]
) -> dict[str, str]:
    """A user lends what they put in, until they take it out. `before` and `after` have only the author's own."""
    taken_out = before - after
    kept = {thing: by for thing, by in lent.items() if by != author or thing not in taken_out}
    return kept | dict.fromkeys(after - before, author)


def unlent(graph: object, user: str, lent: Collection[str]) -> set[str]:
    """Return the texts that may lead to a file which a user has not lent. Every path to one has the user's ID."""
    texts = (part for part in _parts(graph) if isinstance(part, str))
    return {text for text in texts if user in text.lower() and FILE + text not in lent}


def _settings(part: object) -> object:
    if isinstance(part, dict):
        return {
            name: each if name == "value" else _settings(each)
            for name, each in part.items()
            if name not in _REFRESHED and each not in (None, [])
        }
    return list(map(_settings, part)) if isinstance(part, list) else part


def _behaviour(graph: Mapping[str, Any]) -> object:
    nodes = [(node.get("id"), _settings(node.get("data"))) for node in graph.get("nodes") or ()]
    return nodes, [[edge.get(name) for name in _EDGE] for edge in graph.get("edges") or ()]


def rearranged(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any] | None:
    """Return `before` in the layout of `after`, or None if `after` does something else."""
    try:
        if _behaviour(before) != _behaviour(after):
            return None
    except (AttributeError, TypeError):
        return None
    layouts = [{name: n[name] for name in _LAYOUT & n.keys()} for n in after.get("nodes") or ()]
    # A text could name a file or a knowledge base, which would then count as the owner's choice.
    if any(isinstance(part, str) for part in _parts(layouts)):
        return None
    nodes = zip(before.get("nodes") or (), layouts, strict=True)
    return {**before, "nodes": [node | layout for node, layout in nodes]}
