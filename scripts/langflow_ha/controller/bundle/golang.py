"""Programs that are compiled from their Go module, because no binaries of the pinned version are published."""

from __future__ import annotations

import json
import os
import shutil
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from langflow_ha.controller.bundle import artefacts, go_toolchain, steps
from langflow_ha.controller.bundle.steps import BuildError, Say


@dataclass(frozen=True)
class Recipe:
    """A program's source, compiler and expected digest (empty if not recorded)."""

    package: str
    version: str
    ldflags: str
    compiler: str
    sha256: str
    module: Path | None = None
    """Directory of a Go module in the kit that contains `package`; None fetches it from the module proxy."""
    additions: Path | None = None
    """Directory of files to add to the fetched module, whose root `package` must be."""


def pinned(name: str) -> dict[str, Any]:
    """Return the entry of pins.json."""
    entry: dict[str, Any] = json.loads(go_toolchain.PINS.read_text("utf-8"))[name]
    return entry


def accept(source: Path, target: Path, expected: str, say: Say) -> None:
    """Move a binary into place and write its checksum; BuildError unless its digest is the expected one."""
    digest = artefacts.sha256(source)
    if expected and digest != expected:
        raise BuildError(f"{source.name} has the checksum {digest}, not {expected}")
    source.chmod(0o755)
    source.replace(target)
    artefacts.seal(target)
    say(f"{target.name}: {artefacts.megabytes(target)}, sha256 {digest}")


def environment(recipe: Recipe, inherited: Mapping[str, str], work: Path) -> dict[str, str]:
    """Return the compiler's environment. The user's Go settings are left out, because some change the result."""
    return {n: value for n, value in inherited.items() if not n.startswith(("GO", "CGO_"))} | {
        "GOENV": "off",
        "GOWORK": "off",
        "GOTOOLCHAIN": recipe.compiler,
        "GOOS": "linux",
        "GOARCH": "amd64",
        "CGO_ENABLED": "0",
        "GOPATH": str(work),
        "GOCACHE": str(steps.CACHE / "go" / "compiled"),
        "GOMODCACHE": str(steps.CACHE / "go" / "modules"),
        "GOFLAGS": "-modcacherw",
        # Go keeps its telemetry counters there.
        "XDG_CONFIG_HOME": str(work),
        # With the default of 100, the compiler spends much of its time collecting garbage. The limit keeps small machines from swapping.
        "GOGC": "400",
        "GOMEMLIMIT": "1500MiB",
    }


def _extended_source(
    go: Path, recipe: Recipe, additions: Path, variables: Mapping[str, str], work: Path
) -> Path:
    """Return a copy of the module with the additions. The module cache must stay as Go verified it."""
    command: list[str | Path] = [go, "mod", "download", "-json"]
    said = steps.run([*command, f"{recipe.package}@{recipe.version}"], variables, work, "`go mod`")
    # Go may first report that it downloads a compiler.
    fetched, _ = json.JSONDecoder().raw_decode(said, said.index("{"))
    # Not copytree, which would copy the modes of a read-only installation.
    for tree in (Path(fetched["Dir"]), additions):
        for file in filter(Path.is_file, tree.rglob("*")):
            copy = work / "source" / file.relative_to(tree)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(file, copy)
    return work / "source"


def compile_program(recipe: Recipe, work: Path, say: Say) -> Path:
    """Compile for linux/amd64 in an empty directory, and return the binary. Every controller gets the same bytes."""
    settings = go_toolchain.settings()
    go = go_toolchain.ensure(recipe.compiler, settings.get("GOPROXY", ""), say)
    say(f"compiling {recipe.version} with {recipe.compiler}")
    variables = environment(recipe, os.environ, work) | settings
    module, package = recipe.module, recipe.package
    if recipe.additions:
        module, package = _extended_source(go, recipe, recipe.additions, variables, work), "."
    # The go.sum of a module on disk pins its dependencies. Go's checksum database verifies the others.
    source = ["-mod=readonly", package] if module else [f"{package}@{recipe.version}"]
    options = ["-trimpath", "-buildvcs=false", "-ldflags", recipe.ldflags]
    steps.run([go, "install", *options, *source], variables, module or work, "the Go build")
    # A cross-compiled program is in a subdirectory.
    return next(file for file in (work / "bin").rglob("*") if file.is_file())


def build(recipe: Recipe, target: Path, about: str, say: Say) -> Path:
    """Compile a program unless it exists; return its path. `about` is the build time shown to the user."""
    if artefacts.is_sealed(target):
        say(f"{target.name} is there ({artefacts.megabytes(target)})")
        return target
    artefacts.DIRECTORY.mkdir(parents=True, exist_ok=True)
    say(f"building {target.name} (about {about} on two cores)")
    with tempfile.TemporaryDirectory(prefix="go-", dir=artefacts.DIRECTORY) as work:
        accept(compile_program(recipe, Path(work), say), target, recipe.sha256, say)
    return target
