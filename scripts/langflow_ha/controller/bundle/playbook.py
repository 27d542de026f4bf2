"""Run upgrade_prepare.yml as the operator would, with its output on the terminal."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from langflow_ha import ROOT
from langflow_ha.controller.bundle.inventory import vault_password_file


def prepare(inventory: Path, version: str, arguments: Sequence[str]) -> int:
    """Install a release beside the running one, print the flow report, and return Ansible's exit code."""
    environment = dict(os.environ)
    if not Path("ansible.cfg").is_file():
        environment.setdefault("ANSIBLE_CONFIG", str(ROOT / "ansible.cfg"))
    if password_file := vault_password_file(inventory):
        environment["ANSIBLE_VAULT_PASSWORD_FILE"] = password_file
    command = [
        str(Path(sys.executable).with_name("ansible-playbook")),
        str(ROOT / "playbooks" / "upgrade_prepare.yml"),
        f"--inventory={inventory}",
        *arguments,
        f"--extra-vars=langflow_version={version}",
    ]
    return subprocess.run(command, env=environment, check=False).returncode
