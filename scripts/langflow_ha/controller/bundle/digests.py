"""Notice that a release has changed a function of LangFlow's that a patch needs. Pure, but for `stored`."""

from __future__ import annotations

import ast
import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from langflow_ha.inside.core import targets
from langflow_ha.inside.core.patch import Patch

FILE = Path(__file__).with_suffix(".json")
PACKAGES = ("langflow", "lfx")
Known = Mapping[str, Mapping[str, str]]
"""For each needed name, its digest in each tested release in which it is a function."""


def stored() -> Known:
    """Return what `make digests` has written."""
    return dict(json.loads(FILE.read_text("utf-8")))


def needed(patches: Iterable[Patch]) -> dict[str, set[str]]:
    """Return the patches that need each `module:name` of LangFlow's own packages."""
    found: dict[str, set[str]] = {}
    for patch in patches:
        for need in patch.needed():
            if need.path[:1] not in '"' and need.module.partition(".")[0] in PACKAGES:
                found.setdefault(f"{need.module}:{need.path}", set()).add(patch.name)
    return found


def _canonical(node: object) -> object:
    """Unlike ast.dump, this omits docstrings and the empty fields that newer Pythons add."""
    match node:
        case list():
            return [text for part in node if (text := _canonical(part)) is not None]
        case ast.Expr(ast.Constant(str())):
            return None
        case ast.JoinedStr(parts):
            return ["f", _canonical([p for p in parts if getattr(p, "value", None) != ""])]
        case ast.AST():
            fields = {name: _canonical(v) for name, v in ast.iter_fields(node) if v is not None}
            return [type(node).__name__, sorted(item for item in fields.items() if item[1])]
    return ascii(node)


def of_release(names: Iterable[str], read: targets.Reader) -> dict[str, str]:
    """Return the digest of each name that is a function. An imported one is followed to its definition."""
    source = targets.Source(lambda name: read(name) if name.split("/")[0] in PACKAGES else None)
    return {
        name: hashlib.sha256(json.dumps(_canonical(node)).encode()).hexdigest()[:12]
        for name in names
        if isinstance(node := source.find(*name.split(":")), targets.FUNCTIONS)
    }


def changes(patches: Iterable[Patch], read: targets.Reader, known: Known) -> Iterator[str]:
    """Yield a sentence for each needed function whose source is that of no tested release."""
    users = needed(patches)
    for name, digest in of_release(users, read).items():
        if digest not in known.get(name, {}).values():
            yield f"{name} differs from all tested releases; check the patch {', '.join(sorted(users[name]))}"
