"""Expose the check of the backup settings from langflow_ha.controller.backup.settings, which preflight also uses."""

from __future__ import annotations

import sys
from collections.abc import Callable, Mapping
from pathlib import Path

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "scripts"))

from langflow_ha.controller.backup import settings


def backup_refusals(forms: Mapping[str, Mapping[str, object]]) -> list[str]:
    """Return a message for every value that the backup tools would misread."""
    return list(settings.refusals(forms))


class FilterModule:
    """Ansible's entry point for filters."""

    def filters(self) -> dict[str, Callable[..., list[str]]]:
        """Return the role's filter."""
        return {"backup_refusals": backup_refusals}
