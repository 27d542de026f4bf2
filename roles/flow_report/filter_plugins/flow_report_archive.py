"""Pack the report's program with the patches that the new release will run with. A node's patches may be older."""

from __future__ import annotations

import tempfile
import zipfile
from collections.abc import Callable
from pathlib import Path

from ansible import constants


def flow_report_archive(role: str) -> str:
    """Write an executable zip to Ansible's temporary directory for this run, and return its path."""
    roles = Path(role).resolve().parent
    with (
        tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP, delete=False) as file,
        zipfile.ZipFile(file, "w") as archive,
    ):
        archive.writestr("__main__.py", "from flow_report.cli import main\nmain()\n")
        for package in (Path(role, "files/flow_report"), roles / "langflow/files/langflow_patches"):
            for source in package.rglob("*.py"):
                archive.writestr(str(source.relative_to(package.parent)), source.read_bytes())
    return file.name


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[[str], str]]:
        return {"flow_report_archive": flow_report_archive}
