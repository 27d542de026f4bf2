"""Give roles the files of langflow_ha.inside and langflow_ha.node, so that none of them holds that code."""

from __future__ import annotations

import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from ansible import constants

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "scripts"))

from langflow_ha.inside import archive
from langflow_ha.inside.state import access, restore
from langflow_ha.node import archive as node_archive

SCRIPTS = {"after_restore": restore.SCRIPT, "read_access": access.READ}


def runtime_file(name: str) -> str:
    """Return the path of a file in the package, or of its archive in Ansible's temporary directory for this run."""
    if name != archive.NAME:
        return str(archive.PACKAGE / name)
    return _temporary(archive.pack())


def node_file(name: str) -> str:
    """Return the path of the archive `langflow-ha-node`, or of a file in langflow_ha.node."""
    if name != "langflow-ha-node":
        return str(node_archive.SCRIPTS / "langflow_ha/node" / name)
    return _temporary(node_archive.pack())


def _temporary(content: bytes) -> str:
    with tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP, delete=False) as file:
        file.write(content)
    return file.name


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[..., str]]:
        return {
            "node_file": node_file,
            "node_program_checksum": node_archive.checksum,
            "runtime_file": runtime_file,
            "runtime_script": lambda name: SCRIPTS[name],
            "carry_access_script": access.carry,
        }
