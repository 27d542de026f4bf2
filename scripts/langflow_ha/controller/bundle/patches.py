"""Check the kit's patches against the wheels of a LangFlow bundle, as LangFlow's process does at its start."""

from __future__ import annotations

import tarfile
import zipfile
from functools import cache
from pathlib import Path

from langflow_ha.controller.bundle import digests
from langflow_ha.controller.bundle.steps import BuildError, Say
from langflow_ha.inside.core import patch, targets


class Wheels:
    """Reads files from the wheels in a tar, without unpacking either."""

    def __init__(self, archive: tarfile.TarFile) -> None:
        self._archive = archive
        self._of = cache(self._open)

    def _open(self, package: str) -> list[zipfile.ZipFile]:
        members = [m for m in self._archive if m.name.lower().startswith(f"wheels/{package}")]
        return [zipfile.ZipFile(file) for m in members if (file := self._archive.extractfile(m))]

    def read(self, name: str) -> bytes | None:
        """Search the wheels whose names start with the file's top-level package."""
        wheels = self._of(name.partition("/")[0].removesuffix(".py"))
        return next((wheel.read(name) for wheel in wheels if name in wheel.namelist()), None)


def check(bundle: Path, version: str, say: Say) -> None:
    """Report changed functions and the patches that are skipped. Raise BuildError if a required one does not fit."""
    try:
        with tarfile.open(bundle) as archive:
            read = Wheels(archive).read
            verdict = targets.check(patch.discover(), version, read)
            changes = list(digests.changes(verdict.usable, read, digests.stored()))
    except (tarfile.TarError, zipfile.BadZipFile, SyntaxError) as error:
        raise BuildError(f"{bundle.name} cannot be read: {error}") from error
    for message in verdict.skipped.values():
        say(f"skipped: {message}")
    for message in changes:
        say(f"warning: {message}")
    if verdict.errors:
        errors = "; ".join(verdict.errors)
        raise BuildError(f"{errors}. Choose another version, or adapt the patch (docs/patches.md)")
    say(f"{len({usable.name for usable in verdict.usable})} patches fit LangFlow {version}")
