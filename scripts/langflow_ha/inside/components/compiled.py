"""Parse and compile each component's source once.

Only what cannot change is kept: the syntax tree, the code objects, and the return types of imported base classes. Each run
still executes the code into a new class with new globals, so no state of a run or a user can reach another.
"""

import ast
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import lru_cache
from typing import Any
from weakref import WeakKeyDictionary

SOURCES = 64
LONGEST = 200_000
"""In characters. A tree takes about 30 times as many bytes."""
_creating: ContextVar[str] = ContextVar("component_source", default="")
_code: WeakKeyDictionary[ast.AST, dict[int, Any]] = WeakKeyDictionary()
"""For each statement of a kept tree: its code, by the number of `__future__` imports that it was compiled with."""


@contextmanager
def creating(source: str) -> Iterator[None]:
    """LangFlow is about to make a class of this source."""
    token = _creating.set(source if len(source) <= LONGEST else "")
    try:
        yield
    finally:
        _creating.reset(token)


@lru_cache(SOURCES)
def _statements(source: str) -> tuple[ast.stmt, ...]:
    statements = tuple(ast.parse(source).body)
    _code.update((statement, {}) for statement in statements)
    return statements


def parsed(source: object) -> ast.Module | None:
    """Return the tree of the source that is being made a class, to which LangFlow has added imports. It may add a statement."""
    own = _creating.get()
    if not (own and isinstance(source, str) and source.endswith(own)):
        return None
    # Whatever the component itself parses gets a tree of its own.
    _creating.set("")
    return ast.Module(list(_statements(source)), [])


def _is_future(statement: ast.stmt) -> bool:
    return isinstance(statement, ast.ImportFrom) and statement.module == "__future__"


def compile_once(source: Any, *arguments: Any, **options: Any) -> Any:
    """Do as `compile`. LangFlow compiles one statement at a time, after the source's `__future__` imports."""
    body = source.body if isinstance(source, ast.Module) else []
    before = body[:-1]
    usual = arguments == ("<string>", "exec") and not options and all(map(_is_future, before))
    known = _code.get(body[-1], {}) if body and usual else {}
    if len(before) not in known:
        known[len(before)] = compile(source, *arguments, **options)
    return known[len(before)]


@lru_cache(SOURCES)
def return_types(_bases: tuple[type, ...]) -> dict[Any, Any]:
    """Return the place for what LangFlow finds out about these classes. It checks at each use that a method is still the same."""
    return {}
