"""Run the test rig's core tests on a release, in a process of their own."""

from __future__ import annotations

import os
import subprocess
import sys

from langflow_ha import ROOT
from langflow_ha.controller.bundle.steps import BuildError

TESTS = ROOT / "tests/rig"


def require() -> None:
    """Raise BuildError unless the kit has its tests."""
    if not TESTS.is_dir():
        raise BuildError(
            "--test needs the kit's tests, which an installed kit lacks: run this command from a "
            "checkout, after `make setup-python setup-haproxy setup-sandbox setup-postgresql`"
        )


def run(version: str) -> None:
    """Raise BuildError if a test fails."""
    choice = {"RIG_RELEASE": version, "RIG_KIT": "", "RIG_WITHOUT": ""}
    command = [sys.executable, "-m", "pytest", str(TESTS), "-m", "core"]
    if subprocess.run(command, cwd=ROOT, env=os.environ | choice, check=False).returncode:
        raise BuildError(
            f"the core tests did not pass with LangFlow {version}, so no node has got it. "
            "Choose another version, or adapt the patch (docs/patches.md)"
        )
