"""Record a hash of a lab's deployment inputs, so that a second demo can skip the deployment."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable
from pathlib import Path

from langflow_ha import ROOT

SOURCES = (
    "playbooks",
    "roles",
    "plugins",
    "requirements",
    "scripts/__main__.py",
    "scripts/langflow_ha/node",
    "scripts/langflow_ha/inside",
    "ansible.cfg",
)


def digest(inventory: Path, root: Path = ROOT, sources: Iterable[str] = SOURCES) -> str:
    """Return a hash over everything that decides what a deployment does: names and contents."""
    total = hashlib.sha256()
    for base in (*(root / source for source in sources), inventory):
        files = [base] if base.is_file() else sorted(p for p in base.rglob("*") if p.is_file())
        for file in files:
            if "__pycache__" not in file.parts:
                total.update(f"{file}\0".encode() + hashlib.sha256(file.read_bytes()).digest())
    return total.hexdigest()


def is_deployed(marker: Path, current: str) -> bool:
    """Tell whether the last successful deployment had this digest."""
    return marker.is_file() and marker.read_text("utf-8").strip() == current
