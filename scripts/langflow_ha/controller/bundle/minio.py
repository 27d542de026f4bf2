"""The MinIO server, compiled from its Go module with a patch that refuses the features with published flaws."""

from __future__ import annotations

import shutil
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from langflow_ha.controller.bundle import artefacts, golang
from langflow_ha.controller.bundle.steps import BuildError, Say

PATCH = Path(__file__).parent / "minio_patch"
"""Files that the build adds to MinIO's source. They are under MinIO's licence, the AGPL."""


@dataclass(frozen=True)
class Pin:
    """MinIO's module, version, compiler and expected digest (empty if not recorded)."""

    module: str
    version: str
    compiler: str
    sha256: str
    patch: str
    """The first digits of the patch's SHA-256, so that each patch gives the binary another name."""
    unpatched_sha256: str
    """The digest of earlier kits' build, which can run beside this one in a cluster."""

    @property
    def stamp(self) -> datetime:
        """Return the commit's time, which a Go pseudo-version carries: v0.0.0-20260212201848-7aac2a2c5b7c."""
        return datetime.strptime(self.version.split("-")[1], "%Y%m%d%H%M%S").replace(tzinfo=UTC)

    @property
    def unpatched_release(self) -> str:
        """Return MinIO's own name for the commit; MinIO parses only this date format."""
        return f"DEVELOPMENT.{self.stamp:%Y-%m-%dT%H-%M-%SZ}"

    @property
    def release(self) -> str:
        """Return the name that `minio --version` shows."""
        return f"{self.unpatched_release}.patch-{self.patch}"

    @property
    def ldflags(self) -> str:
        """Return the linker flags that give the binary its version, as MinIO's own build does."""
        commit = self.version.split("-")[2]
        values = {
            "Version": f"{self.stamp:%Y-%m-%dT%H:%M:%SZ}",
            "CopyrightYear": f"{self.stamp:%Y}",
            "ReleaseTag": self.release,
            "CommitID": commit,
            "ShortCommitID": commit,
        }
        flags = [f"-X {self.module}/cmd.{name}={value}" for name, value in values.items()]
        return " ".join(["-s", "-w", *flags])


def pin() -> Pin:
    """Return the pinned version."""
    return Pin(**golang.pinned("minio"))


def _file(release: str) -> Path:
    return artefacts.DIRECTORY / f"minio-{release}-linux-amd64"


def binary_file() -> Path:
    """Return the path of the binary."""
    return _file(pin().release)


def supply(binary: Path, sha256: str, say: Say) -> Path:
    """Take an operator's binary instead of compiling one; BuildError unless its digest is as stated."""
    target = binary_file()
    artefacts.DIRECTORY.mkdir(parents=True, exist_ok=True)
    copy = target.with_name(f"{target.name}.partial")
    shutil.copyfile(binary, copy)
    try:
        golang.accept(copy, target, sha256, say)
    finally:
        copy.unlink(missing_ok=True)
    return target


def _refuse_to_replace_a_supplied_binary(pinned: Pin) -> None:
    """Raise BuildError if an operator gave an earlier kit a binary, which this kit would not use."""
    earlier = _file(pinned.unpatched_release)
    if binary_file().exists() or not earlier.exists():
        return
    if (digest := artefacts.sha256(earlier)) != pinned.unpatched_sha256:
        raise BuildError(
            f"{earlier} is not the kit's own build, and a new build would take its place on the nodes. To keep it, run "
            f"`langflow-ha bundle supply --minio-binary {earlier} --sha256 {digest}`. Otherwise delete it and build again"
        )


def build(say: Say) -> Path:
    """Compile MinIO unless it exists; return its path."""
    pinned = pin()
    _refuse_to_replace_a_supplied_binary(pinned)
    recipe = golang.Recipe(
        pinned.module,
        pinned.version,
        pinned.ldflags,
        pinned.compiler,
        pinned.sha256,
        additions=PATCH,
    )
    return golang.build(recipe, binary_file(), "ten minutes", say)
