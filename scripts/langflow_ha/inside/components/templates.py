"""Templates that fill in fields and nothing else.

Python's own formatting also follows attributes, and those lead from any value to the whole process.
"""

import ast
import re
from collections.abc import Collection, Mapping, Sequence
from functools import lru_cache
from string import Formatter
from typing import Any

MAX_WIDTH = 10_000
METHODS = ("format", "format_map")
GUARD = "_langflow_ha_guarded"


class Fields(Formatter):
    """Fills in names, keys and indexes."""

    def get_field(self, field_name: str, args: Sequence[Any], kwargs: Mapping[str, Any]) -> Any:
        if "." in re.sub(r"\[[^\]]*\]", "", field_name):
            raise ValueError(
                f"The template's field {{{field_name}}} is refused: a dot reads an attribute, which could expose the "
                "server's secrets. Write {name}, {name[key]} or {name[0]}, {date:%Y} for a part of a date, and "
                "{{ and }} for literal braces."
            )
        return super().get_field(field_name, args, kwargs)

    def format_field(self, value: Any, format_spec: str) -> Any:
        if any(float(number) > MAX_WIDTH for number in re.findall(r"\d+", format_spec)):
            raise ValueError(
                f"The template's format :{format_spec[:40]} is refused: it could use up the server's memory. "
                f"Use a width and a precision of at most {MAX_WIDTH}."
            )
        return super().format_field(value, format_spec)


fill = Fields().vformat


class Template(str):
    """A text for code that calls `format` or `format_map` on it."""

    __slots__ = ()

    def format(self, /, *args: object, **kwargs: object) -> str:
        return fill(self, args, kwargs)

    def format_map(self, mapping: Any, /) -> str:
        return fill(self, (), mapping)


def guarded(value: Any, literals: Collection[str] = ()) -> Any:
    """Return a text as a Template, unless it is one of the code's own `literals`. Other values stay as they are."""
    return Template(value) if isinstance(value, str) and value not in literals else value


@lru_cache(maxsize=512)
def guarded_code(code: str) -> str:
    """Return a component's source with `guarded(x).format()` for each `x.format()`."""
    if not re.search(r"\bformat(_map)?\s*\(", code):
        return code
    try:
        tree = ast.parse(code)
    except SyntaxError:
        # LangFlow reports it.
        return code
    nodes = list(ast.walk(tree))
    called = (node.func for node in nodes if isinstance(node, ast.Call))
    uses = [node for node in called if isinstance(node, ast.Attribute) and node.attr in METHODS]
    if not uses:
        return code
    texts = (node.value for node in nodes if isinstance(node, ast.Constant))
    literals: list[ast.expr] = [ast.Constant(t) for t in texts if isinstance(t, str) and "{" in t]
    for node in uses:
        node.value = ast.Call(ast.Name(GUARD), [node.value, ast.Tuple(literals)], [])
    # LangFlow executes all imports first, wherever they are.
    return f"{ast.unparse(tree)}\nfrom {__name__} import {guarded.__name__} as {GUARD}\n"
