#!/usr/bin/python
"""Ansible module: find daemons that the kit would configure, but that someone else has set up, and a kit that is too old.

Reads only.
"""

from __future__ import annotations

import hashlib
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible.module_utils.basic import AnsibleModule

UNITS = Path("/etc/systemd/system")
LIBRARY = Path("/usr/local/lib/langflow-ha")
OLD_PATCHES = {"langflow_patches.zip": "0.3.0", "langflow_requests.py": "0.2.0"}
"""Files in LangFlow's startup directory that release 0.4.0 removes. Release 0.1.0 had no such directory."""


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


def old_release(library: Path) -> str:
    """Return the release before 0.4.0 that deployed this node's LangFlow, or ""."""
    startup = library / "startup"
    if not startup.is_dir():
        return "0.1.0" if (library / "langflow_prestart.py").exists() else ""
    return next((release for name, release in OLD_PATCHES.items() if (startup / name).exists()), "")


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
    foreign = [daemon for daemon in found if daemon["evidence"]]
    module.exit_json(changed=False, foreign=foreign, old_release=old_release(LIBRARY))


if __name__ == "__main__":
    main()
