"""Give roles the files of langflow_ha.runtime, so that none of them holds that code."""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from ansible import constants

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))

from langflow_ha.runtime import archive
from langflow_ha.runtime.state import access, restore

SCRIPTS = {"after_restore": restore.SCRIPT, "read_access": access.READ}


def runtime_file(name: str) -> str:
    """Return the path of a file in the package, or of its archive in Ansible's temporary directory for this run."""
    if name != archive.NAME:
        return str(archive.PACKAGE / name)
    with tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP, delete=False) as file:
        file.write(archive.pack())
    return file.name


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[..., str]]:
        return {
            "runtime_file": runtime_file,
            "runtime_script": lambda name: SCRIPTS[name],
            "carry_access_script": access.carry,
        }
