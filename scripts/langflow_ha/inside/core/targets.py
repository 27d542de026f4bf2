"""Check patches against the source text of a release. Nothing is imported, so the release need not be installed."""

import ast
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import cache
from importlib.util import resolve_name
from inspect import iscoroutinefunction

from langflow_ha.inside.core.patch import Need, Patch

# Returns a file by its path below site-packages, or None.
Reader = Callable[[str], bytes | None]
FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)


@dataclass
class Verdict:
    """The patches that fit a release, and a message for each one that does not."""

    usable: list[Patch] = field(default_factory=list)
    skipped: dict[str, str] = field(default_factory=dict)
    """By the patch's name."""
    errors: list[str] = field(default_factory=list)


def bindings(scope: ast.AST) -> Iterator[tuple[str, ast.AST]]:
    """Yield the names that a module, class or function binds at run time, each with its definition."""
    for node in ast.iter_child_nodes(scope):
        if isinstance(node, (*FUNCTIONS, ast.ClassDef)):
            yield node.name, node
        elif isinstance(node, ast.alias):
            yield node.asname or node.name.partition(".")[0], node
        elif isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            yield node.id, node
        elif isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING":
            yield from bindings(ast.Module(node.orelse, []))
        else:
            yield from bindings(node)


def member(scope: ast.AST, name: str) -> ast.AST | None:
    """Find a name in a scope. A class also has what its methods assign to `self`, but not what it inherits."""
    if (found := dict(bindings(scope)).get(name)) or not isinstance(scope, ast.ClassDef):
        return found
    for node in ast.walk(scope):
        match node:
            case ast.Attribute(ast.Name("self"), attribute, ast.Store()) if attribute == name:
                return node
    return None


class Source:
    """The syntax trees of a release."""

    def __init__(self, read: Reader) -> None:
        self._read = read
        self._parsed = cache(self._parse)

    def _parse(self, module: str) -> tuple[ast.AST | None, str]:
        """Return a module's tree, and the package from which its relative imports start."""
        for suffix, package in (("/__init__.py", module), (".py", module.rpartition(".")[0])):
            if (source := self._read(module.replace(".", "/") + suffix)) is not None:
                return ast.parse(source), package
        return None, ""

    def find(self, module: str, path: str, *, follow: bool = True) -> ast.AST | None:
        """Return the definition of a dotted name. With `follow`, an import or an alias leads to its origin."""
        node, package = self._parsed(module)
        if not (tree := node):
            return None
        if path.startswith('"'):
            literals = (each for each in ast.walk(tree) if isinstance(each, ast.Constant))
            return next((each for each in literals if each.value == path[1:-1]), None)
        for name in filter(None, path.split(".")):
            node = node and member(node, name)
        if follow and isinstance(node, ast.alias):
            for line in ast.walk(tree):
                if isinstance(line, ast.ImportFrom) and node in line.names:
                    origin = resolve_name("." * line.level + (line.module or ""), package)
                    return self.find(origin, node.name) or node
        if follow and isinstance(node, ast.Name):
            for line in ast.iter_child_nodes(tree):
                match line:
                    case ast.Assign([target], ast.Name(other)) if target is node:
                        return self.find(module, other)
        return node

    def provides(self, need: Need) -> bool:
        """Tell whether the release has a name with its parameters, and of the same kind as its wrapper."""
        node = self.find(need.module, need.path, follow=bool(need.parameters or need.wrapper))
        if not isinstance(node, FUNCTIONS):
            return bool(node) and not (need.parameters or need.wrapper)
        if need.wrapper and iscoroutinefunction(need.wrapper) != isinstance(node, FUNCTIONS[1]):
            return False
        names = {each.arg for each in ast.iter_child_nodes(node.args) if isinstance(each, ast.arg)}
        return names.issuperset(need.parameters)


def check(
    patches: Iterable[Patch],
    version: str,
    read: Reader,
    environment: Mapping[str, str] | None = None,
) -> Verdict:
    """Sort the patches for a LangFlow version by whether the release has all that they need.

    `environment` is LangFlow's. Without it, as in a bundle's build, no setting counts as set or as unset.
    """
    source, verdict = Source(read), Verdict()
    # Half of a patch could do harm, so its parts of one kind are used or left out together.
    groups: dict[tuple[str, str], list[Patch]] = {}
    for patch in patches:
        off = environment is not None and patch.setting and not environment.get(patch.setting)
        if patch.is_for(version) and not off:
            groups.setdefault((patch.name, patch.kind), []).append(patch)
    for (name, kind), parts in groups.items():
        missing = (str(n) for part in parts for n in part.needed() if not source.provides(n))
        if not (names := ", ".join(dict.fromkeys(missing))):
            verdict.usable += parts
            continue
        message = f"the {kind} patch {name} needs {names}, which LangFlow {version} lacks"
        served = any(part.setting for part in parts)
        if parts[0].required or (served and environment is not None):
            verdict.errors.append(message)
        else:
            verdict.skipped[name] = message + "; a site that configures it cannot start" * served
    return verdict
