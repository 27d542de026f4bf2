"""What a patch declares, and the list of all patches."""

import re
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from importlib import import_module
from pkgutil import iter_modules
from types import ModuleType
from typing import Literal, NamedTuple

from langflow_ha.inside.core.order import ORDER
from langflow_ha.inside.core.wrapping import Wrapper, parameters


def numbers(version: str) -> list[int]:
    """Make a version comparable."""
    return [int(number) for number in re.findall(r"\d+", version)]


class Need(NamedTuple):
    """A name of a release's, with the parameters that it must have. `wrapper` is the one that it gets."""

    module: str
    path: str
    parameters: tuple[str, ...] = ()
    wrapper: Wrapper | None = None

    def __str__(self) -> str:
        listed = f"({', '.join(self.parameters)})" if self.parameters else ""
        return f"{self.module}:{self.path}{listed}" if self.path else self.module


@dataclass(frozen=True, kw_only=True)
class Patch:
    """A change to the module `target`, made after that module has run and before its importer gets it."""

    target: str
    kind: Literal["security", "correctness", "convenience", "speed"]
    """The first two refuse a release that they do not fit. The others are skipped."""
    reason: str
    wraps: Mapping[str, Wrapper] = field(default_factory=dict)
    """The wrapper of each `function` or `Class.method`; see `wrapping.py`. Its parameters are needed too."""
    needs: tuple[str, ...] = ()
    """Whatever else it relies on: `name`, `Class.attribute`, `Class.method(parameter, parameter)` or a `"literal"`,
    each after `other.module:` if it is not the target's."""
    apply: Callable[[ModuleType], None] | None = None
    """Makes the changes that replace no function."""
    runs_target: bool = False
    """The module has not run yet, and `apply` decides when it does."""
    since: str = ""
    until: tuple[str, ...] = ()
    """The first release with the fix in each series. "1.13.1" says nothing of 1.14, which may have branched before."""
    setting: str = ""
    """The environment variable that it serves. It is off without that, and never skipped with it."""
    name: str = ""
    """Its module's. `discover` fills it in."""

    @property
    def required(self) -> bool:
        return self.kind in ("security", "correctness")

    def is_for(self, version: str) -> bool:
        release = numbers(version)
        fixed = any(end[:2] == release[:2] and end <= release for end in map(numbers, self.until))
        return release >= numbers(self.since) and not fixed

    def needed(self) -> Iterator[Need]:
        """Yield all that it relies on."""
        yield Need(self.target, "")
        for path, wrapper in self.wraps.items():
            named = (p.name for p in parameters(wrapper) if p.kind is not p.KEYWORD_ONLY)
            yield Need(self.target, path, tuple(named), wrapper)
        for need in self.needs:
            module, path = re.findall(r"^(?:([\w.]+):)?(.*)", need)[0]
            path, _, listed = (path, "", "") if path[0] == '"' else path.partition("(")
            yield Need(module or self.target, path, tuple(re.findall(r"\w+", listed)))


def wrappers(chosen: Iterable[Patch]) -> list[tuple[Patch, str]]:
    """Return each patch with each function that it wraps, inner wrappers first. Raises ValueError without an order."""
    found: dict[tuple[str, str], list[Patch]] = defaultdict(list)
    for patch in chosen:
        for path in patch.wraps:
            found[patch.target, path].append(patch)
    for (target, path), sharing in found.items():
        names, order = {patch.name for patch in sharing}, ORDER.get(f"{target}:{path}", ())
        if len(names) > 1:
            if not names.issubset(order):
                raise ValueError(f"core/order.py must list {sorted(names)} for {target}:{path}")
            sharing[:] = [p for name in reversed(order) for p in sharing if p.name == name]
    return [(patch, path) for (_, path), sharing in found.items() for patch in sharing]


def discover() -> list[Patch]:
    """Return all patches. They are plugins: nothing here knows one of them."""
    patches = import_module("langflow_ha.inside.patches")
    return [
        replace(patch, name=name)
        for name in sorted(module.name for module in iter_modules(patches.__path__))
        for patch in import_module(f"{patches.__name__}.{name}").PATCHES
    ]
