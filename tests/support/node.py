"""Helpers for the tests of all node daemons."""

from __future__ import annotations

import copy
import subprocess
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

from langflow_ha import ROOT
from langflow_ha.node import archive
from langflow_ha.node.lib.probing.model import PeerView

SOURCE = ROOT / "scripts/langflow_ha/node"


def packed(directory: Path) -> str:
    """Write the archive that the nodes get into the directory, and return its path."""
    file = directory / "langflow-ha-node"
    file.write_bytes(archive.pack())
    file.chmod(0o755)
    return str(file)


def with_value(configuration: Mapping[str, Any], path: str, value: Any) -> dict[str, Any]:
    """The configuration with one value replaced; `path` is dotted."""
    whole = copy.deepcopy(dict(configuration))
    *parents, last = path.split(".")
    inner: Any = whole
    for key in parents:
        inner = inner[int(key) if key.isdigit() else key]
    inner[last] = value
    return whole


def view(name: str, sees: Iterable[str], **changes: Any) -> PeerView:
    """Return a healthy agent's report of its node."""
    fields: dict[str, Any] = {
        "name": name,
        "fit": True,
        "isolated": False,
        "vip_held_for": None,
        "checks": {},
        "sees": tuple(sees),
        "boot_id": "b",
        "seq": 1,
        "loop_age": 0.05,
    }
    return PeerView(**{**fields, **changes})


def check_by_command(program: str, directory: Path, text: str) -> int:
    """Exit code of a daemon that checks a configuration with the standard library alone."""
    (directory / "file.json").write_text(text)
    command = [sys.executable, "-IS", packed(directory), program, "--check-config"]
    return subprocess.run(
        [*command, "--config", "file.json"], cwd=directory, check=False
    ).returncode
