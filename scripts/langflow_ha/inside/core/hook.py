"""The import hook that applies each patch when its target is imported."""

import gc
import os
import sys
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from importlib import metadata
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from inspect import isfunction, isroutine
from pathlib import Path
from types import ModuleType

from langflow_ha.inside.core.patch import Patch, discover, wrappers
from langflow_ha.inside.core.targets import check
from langflow_ha.inside.core.wrapping import wrap


def report(message: str) -> None:
    """Write to the journal. LangFlow's logging is not set up yet."""
    print(f"langflow_patches: {message}", file=sys.stderr)


def skip(name: str, message: str) -> None:
    """Go on without a patch. `langflow-ha status` shows the file."""
    report(f"skipped: {message}")
    if directory := os.environ.get("RUNTIME_DIRECTORY"):
        with suppress(OSError):
            Path(directory, f"skipped-{name}").write_text(message)


def attempt(patch: Patch, change: Callable[[], None]) -> bool:
    """Make one of a patch's changes, and tell whether that worked."""
    try:
        change()
    except Exception as error:
        message = f"the {patch.kind} patch {patch.name} failed: {error!r}"
        if patch.required or patch.setting:
            sys.excepthook(type(error), error, error.__traceback__)
            # LangFlow catches Exception around many imports, and would go on.
            raise SystemExit(f"langflow_patches: {message}") from error
        skip(patch.name, message)
        return False
    return True


def functions(module: ModuleType) -> dict[str, object]:
    """Return what can be called in a module and its classes, by path."""
    found = dict(vars(module))
    for name, value in vars(module).items():
        if isinstance(value, type):
            found |= {f"{name}.{member}": each for member, each in vars(value).items()}
    return {
        path: getattr(each, "__func__", each) for path, each in found.items() if isroutine(each)
    }


def run_apply(patch: Patch, module: ModuleType) -> None:
    """Refuse an `apply` that replaces a function by hand, because nothing would check the signature."""
    if patch.apply:
        before = functions(module)
        patch.apply(module)
        for path, now in functions(module).items():
            if isfunction(now) and now is not before.get(path, now) and "wrapper" not in vars(now):
                raise TypeError(f"{path} was replaced; list it in `wraps` instead")


def change(module: ModuleType, patches: Sequence[Patch]) -> None:
    """Apply patches to a module that has run."""
    applied = [patch for patch in patches if attempt(patch, partial(run_apply, patch, module))]
    for patch, path in wrappers(applied):
        attempt(patch, partial(wrap, module, path, patch.wraps[path]))


class Loader(SourceFileLoader):
    """Runs a module and applies its patches."""

    patches: Sequence[Patch] = ()

    def exec_module(self, module: ModuleType) -> None:
        running = (patch for patch in self.patches if patch.runs_target)
        if not any(attempt(patch, partial(run_apply, patch, module)) for patch in running):
            super().exec_module(module)
        change(module, [patch for patch in self.patches if not patch.runs_target])


class Finder:
    """Gives the targets of patches their loader."""

    def __init__(self, patches: Sequence[Patch]) -> None:
        self._patches: dict[str, list[Patch]] = {}
        for patch in patches:
            self._patches.setdefault(patch.target, []).append(patch)

    def find_spec(
        self, name: str, path: Sequence[str] | None, _target: ModuleType | None = None
    ) -> ModuleSpec | None:
        spec = PathFinder.find_spec(name, path) if name in self._patches else None
        if spec and spec.origin:
            spec.loader = loader = Loader(name, spec.origin)
            loader.patches = self._patches[name]
        return spec


def read_installed(name: str) -> bytes | None:
    """Read the file that an import would find."""
    paths = (Path(directory, name) for directory in sys.path)
    return next((path.read_bytes() for path in paths if path.is_file()), None)


def fitting_patches() -> list[Patch]:
    """Return the patches for the installed LangFlow. Exits if a required one does not fit."""
    try:
        version = metadata.version("langflow")
    except metadata.PackageNotFoundError:
        # A child process with its own environment, such as an MCP server.
        return []
    # Collections would take a third of the check's time, and find nothing in the syntax trees.
    thresholds = gc.get_threshold()
    gc.set_threshold(0)
    verdict = check(discover(), version, read_installed, os.environ)
    gc.set_threshold(*thresholds)
    for name, message in verdict.skipped.items():
        skip(name, message)
    if verdict.errors:
        errors = "; ".join(verdict.errors)
        raise SystemExit(f"langflow_patches: {errors}. Set langflow_version to a supported one.")
    return verdict.usable


def install(patches: Sequence[Patch]) -> None:
    """Apply the patches whose targets are loaded already, and the others when theirs are."""
    # A missing order must stop the start, not one import.
    wrappers(patches)
    sys.meta_path.insert(sys.meta_path.index(PathFinder), Finder(patches))
    for target in sys.modules.keys() & {patch.target for patch in patches}:
        change(
            sys.modules[target], [p for p in patches if p.target == target and not p.runs_target]
        )
