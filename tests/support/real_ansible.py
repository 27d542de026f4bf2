"""Runs the real `ansible-playbook` with the kit's configuration, for tests of the kit's plugins."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from langflow_ha import ROOT


def run_play(directory: Path, play: str, *options: str, before: str, **environment: str) -> str:
    """Run a play that must succeed, after the Python code `before`; return the output."""
    (directory / "play.yml").write_text(play)
    program = f"{before}\nfrom ansible.cli.playbook import main\nmain()"
    done = subprocess.run(
        [sys.executable, "-c", program, "play.yml", *options],
        cwd=directory,
        env={**os.environ, "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"), **environment},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout + done.stderr
