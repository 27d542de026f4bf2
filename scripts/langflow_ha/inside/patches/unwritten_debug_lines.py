"""Below the log level `debug`, leave out the lines that format a whole output only for the logger to drop it.

They are f-strings, which are evaluated before any wrapper is called. So their methods are compiled again without them.
"""

# `compile` inherits this import. LangFlow's module has it too, so its annotations stay unevaluated.
from __future__ import annotations

import ast
import inspect
import linecache
import os
import textwrap
from types import CodeType, FunctionType, ModuleType

from langflow_ha.inside.core.patch import Patch

METHODS = ("_arun_legacy", "_execute_tasks")


class _WithoutDebugLines(ast.NodeTransformer):
    def visit_Expr(self, node: ast.Expr) -> ast.stmt:
        dropped = ast.unparse(node).startswith("await logger.adebug(")
        return ast.copy_location(ast.Pass(), node) if dropped else node


def strip(function: FunctionType) -> None:
    """Replace the code in place, so that wrappers keep their original and tracebacks their line numbers."""
    old = function.__code__
    # `inspect.getsource` would first resolve the path of every loaded module.
    lines = inspect.getblock(linecache.getlines(old.co_filename)[old.co_firstlineno - 1 :])
    tree = ast.parse(textwrap.dedent("".join(lines)))
    ast.increment_lineno(_WithoutDebugLines().visit(tree), old.co_firstlineno - 1)
    compiled = compile(tree, old.co_filename, "exec").co_consts
    (new,) = (c for c in compiled if isinstance(c, CodeType) and c.co_name == old.co_name)
    function.__code__ = new.replace(co_qualname=old.co_qualname)


def apply(module: ModuleType) -> None:
    """Change the methods that log each component's result, and each run's."""
    if os.environ.get("LANGFLOW_LOG_LEVEL", "").lower() != "debug":
        for name in METHODS:
            strip(inspect.unwrap(getattr(module.Graph, name)))


PATCHES = [
    Patch(
        target="lfx.graph.graph.base",
        apply=apply,
        needs=tuple(f"Graph.{name}" for name in METHODS),
        kind="speed",
        reason="Formatting a large output for debug lines would take half of its run's time, and much memory.",
    )
]
