"""Check on the controller that a site's lock file matches its settings, and warn of a flawed release."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

# Works from a bare checkout too, where the package is not installed.
sys.path.insert(0, str(Path(__file__).resolve().parents[3] / "scripts"))

from langflow_ha.controller.bundle import langflow, site_packages, versions
from langflow_ha.controller.filters.values import plain


class ActionModule(ActionBase):  # type: ignore[misc]
    """Fails for a missing or stale lock. Arguments: `directory`, `requirements`, `system`, `version`."""

    _supports_check_mode = True
    _requires_connection = False

    def run(self, tmp: Any = None, task_vars: Any = None) -> dict[str, Any]:
        """Compare the lock with the settings."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        arguments = plain(self._task.args)
        try:
            site = site_packages.parse(Path(arguments["directory"]), arguments["requirements"])
            langflow.needed_lock(arguments["system"], arguments["version"], site)
        except ValueError as error:
            return {**result, "failed": True, "msg": str(error)}
        for flaw in versions.flaws(arguments["version"]):
            self._display.warning(f"{flaw}. See docs/upgrade.md.")
        return {**result, "changed": False}
