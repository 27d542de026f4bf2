"""Pack a Python package into one file, which a node replaces atomically and which keeps no deleted module."""

from __future__ import annotations

import tempfile
import zipfile
from collections.abc import Callable
from pathlib import Path

from ansible import constants


def langflow_package_archive(directory: str) -> str:
    """Write a reproducible zip of the sources to Ansible's temporary directory for this run, and return its path."""
    package = Path(directory)
    with (
        tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP, delete=False) as file,
        zipfile.ZipFile(file, "w") as archive,
    ):
        for source in sorted(package.rglob("*.py")):
            entry = zipfile.ZipInfo(str(source.relative_to(package.parent)))
            archive.writestr(entry, source.read_bytes())
    return file.name


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[[str], str]]:
        return {"langflow_package_archive": langflow_package_archive}
