"""Install a LangFlow release for the rig, from the same lock file as a node."""

from __future__ import annotations

import fcntl
import shutil
import subprocess
import sys
from pathlib import Path

from langflow_ha.controller.bundle import langflow, lock, steps, stock_lock
from langflow_ha.controller.bundle.site_packages import SitePackages

CACHE = steps.CACHE / "rig"
NODES_PYTHON = "3.13"
UV = [str(Path(sys.executable).with_name("uv")), "--quiet", "--no-python-downloads"]


def interpreter() -> tuple[str, str]:
    """Return the system whose lock applies, and its Python: the nodes' if this machine has it or can install it."""
    if shutil.which("micromamba"):
        prefix = CACHE / f"python{NODES_PYTHON}"
        if not (prefix / "bin/python").exists():
            create = ["micromamba", "create", "--yes", "--quiet", "--prefix", str(prefix)]
            subprocess.run([*create, "-c", "conda-forge", f"python={NODES_PYTHON}"], check=True)
        return "debian13", str(prefix / "bin/python")
    find = subprocess.run([*UV, "python", "find", NODES_PYTHON], capture_output=True, check=False)
    return ("debian12", "3.11") if find.returncode else ("debian13", NODES_PYTHON)


def install(version: str, site: SitePackages | None = None) -> Path:
    """Return the release's virtual environment. A release that has no lock file is locked first."""
    CACHE.mkdir(parents=True, exist_ok=True)
    site = site or SitePackages(CACHE)
    with (CACHE / "install.lock").open("w") as mutex:
        fcntl.flock(mutex, fcntl.LOCK_EX)
        system, python = interpreter()
        if not langflow.lock_file(system, version, site).is_file():
            stock_lock.make(site, [system], version, "", print)
        pins = langflow.needed_lock(system, version, site)
        venv = CACHE / f"{version}-{lock.digest(pins.read_bytes())[:12]}"
        if not (venv / "complete").exists():
            subprocess.run([*UV, "venv", "--clear", "--python", python, venv], check=True)
            hashed = ["--no-deps", "--require-hashes", "--requirements", str(pins)]
            subprocess.run([*UV, "pip", "install", "--python", venv, *hashed], check=True)
            (venv / "complete").touch()
    return venv
