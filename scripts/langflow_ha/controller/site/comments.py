"""Tell whether two versions of a file differ only in comments. In doubt, they differ in more."""

from __future__ import annotations

import ast
import io
import re
import zipfile

import yaml

TOKEN = re.compile(
    r"""
      (?<!\\\n) ^[ \t]* (?: [#;] (?! ! | .*[0-9a-f]{40} | .*\\$ ) .* )? \n
    | ( "(?: \\[\s\S] | [^"\\] )*" | '[^']*' | \\. )
    """,
    re.MULTILINE | re.VERBOSE,
)
"""A blank or comment line, or in group 1 a quoted value, whose lines may look like comments.

A shebang and a part of a continued line are no comments. Nor is a checksum: units have one in order to be restarted.
"""


def _meaning(name: str, data: bytes) -> object:
    text = data.decode()
    if "\0" in text or "\r" in text:
        return text
    shebang = text.partition("\n")[0] if text.startswith("#!") else ""
    if name.endswith(".py") or "python" in shebang:
        return shebang, ast.dump(ast.parse(data))
    if name.endswith((".yml", ".yaml")):
        return [repr(token) for token in yaml.scan(text)]
    return TOKEN.sub(r"\1", text)


def _members(data: bytes) -> dict[str, bytes]:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}


def equivalent(name: str, old: bytes, new: bytes) -> bool:
    """Compare Python, a zip of Python, YAML, or a format whose comment lines start with # or a semicolon."""
    if old == new:
        return True
    try:
        if not name.endswith((".zip", ".pyz")):
            return _meaning(name, old) == _meaning(name, new)
        before, after = _members(old), _members(new)
    except Exception:
        # A damaged file must be replaced, whatever its parser raises.
        return False
    return before.keys() == after.keys() and all(
        equivalent(member, before[member], after[member]) for member in after
    )
