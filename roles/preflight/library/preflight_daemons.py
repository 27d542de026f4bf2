#!/usr/bin/python
"""Ansible module: find daemons that the kit would configure, but that someone else has set up. Reads only."""

from __future__ import annotations

import hashlib
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

UNITS = Path("/etc/systemd/system")


def output(*command: str) -> str:
    """Return what a command prints, whatever its exit code."""
    return subprocess.run(command, capture_output=True, text=True, check=False).stdout


def is_packaged(path: Path) -> bool:
    """Tell whether a configuration file is still as its package shipped it."""
    digest = hashlib.md5(path.read_bytes(), usedforsecurity=False).hexdigest()
    return f" {path} {digest}" in output("dpkg-query", "--show", "--showformat=${Conffiles}\n")


def evidence(daemon: Mapping[str, Any], claimed: list[str]) -> str:
    """Return what shows that a daemon is someone else's, or "" if it is the kit's or unused."""
    # Release 0.1.0 wrote no list of claims, but a drop-in for every daemon.
    if daemon["name"] in claimed or any(
        any((UNITS / f"{unit}.d").glob("*langflow-ha*")) for unit in daemon["units"]
    ):
        return ""
    for unit in daemon["units"]:
        if output("systemctl", "is-active", unit).strip() == "active":
            return f"{unit} is running"
    for path in map(Path, daemon["files"]):
        if path.is_file() and not is_packaged(path):
            return f"{path} has settings of its own"
    return ""


def main() -> None:
    """Report each foreign daemon with the evidence."""
    module = AnsibleModule(
        argument_spec={
            "daemons": {"type": "list", "elements": "dict", "required": True},
            "claims": {"type": "path", "required": True},
        },
        supports_check_mode=True,
    )
    claims = Path(module.params["claims"])
    claimed = claims.read_text("utf-8", errors="replace").split() if claims.exists() else []
    found = [
        daemon | {"evidence": evidence(daemon, claimed)} for daemon in module.params["daemons"]
    ]
    module.exit_json(changed=False, foreign=[daemon for daemon in found if daemon["evidence"]])


if __name__ == "__main__":
    main()
