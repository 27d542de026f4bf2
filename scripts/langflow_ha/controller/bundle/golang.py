"""Programs that are compiled from their Go module, because no binaries of the pinned version are published."""

from __future__ import annotations

import json
import shutil
import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from langflow_ha.controller.bundle import artefacts, container
from langflow_ha.controller.bundle.container import BuildError, Say

PINS = Path(__file__).parent / "pins.json"


@dataclass(frozen=True)
class Recipe:
    """A program's source, compiler and expected digest (empty if not recorded)."""

    package: str
    version: str
    ldflags: str
    compiler: str
    sha256: str
    toolchain: str = "local"
    """`local` for Debian's compiler, or a toolchain from the Go module proxy, such as go1.27.3."""
    module: Path | None = None
    """Directory of a Go module in the kit that contains `package`; None fetches it from the module proxy."""


def pinned(name: str) -> dict[str, Any]:
    """Return the entry of pins.json."""
    entry: dict[str, Any] = json.loads(PINS.read_text("utf-8"))[name]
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


def build(recipe: Recipe, target: Path, about: str, say: Say) -> Path:
    """Compile a program unless it exists; return its path. `about` is the build time shown to the user."""
    if artefacts.is_sealed(target):
        say(f"{target.name} is there ({artefacts.megabytes(target)})")
        return target
    artefacts.DIRECTORY.mkdir(parents=True, exist_ok=True)
    say(f"building {target.name} (about {about} on two cores)")
    directory = Path(tempfile.mkdtemp(prefix="go-", dir=artefacts.DIRECTORY))
    try:
        container.run(
            "debian13",
            "build_go.sh",
            say,
            inputs={"module": recipe.module} if recipe.module else {},
            output=directory,
            environment={
                "PACKAGE": recipe.package,
                "VERSION": recipe.version,
                "LDFLAGS": recipe.ldflags,
                "TOOLCHAIN": recipe.toolchain,
            },
            caches={"go-modules": "/go/pkg/mod"},
        )
        # A different compiler produces different bytes, so the recorded digest applies only to the recorded
        # compiler. Go's checksum database verifies the source in either case.
        compiler = (directory / "compiler").read_text("ascii").strip()
        expected = recipe.sha256 if compiler == recipe.compiler else ""
        if not expected:
            say(
                f"no digest is recorded for {compiler}; Go's checksum database has verified the source"
            )
        accept(directory / "program", target, expected, say)
    finally:
        shutil.rmtree(directory)
    return target
