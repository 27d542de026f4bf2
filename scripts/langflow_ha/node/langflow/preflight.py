"""Run LangFlow's production preflight without starting LangFlow.

LangFlow's own storage check does not work with an NFS share: it rejects every local directory,
because it cannot know that all nodes see the same one. It is replaced by a check that the share
exists, is not on this node's own disk, and is writable. All other checks are LangFlow's.

Exit codes: 0 all required checks pass, 1 one fails. The report is LangFlow's own.
Runs in LangFlow's virtual environment with the service's environment (see langflow-admin).
Source: langflow/cli/preflight.py, ``run_production_preflight``.
"""

import asyncio
import dataclasses
import os
import sys
from typing import Any

from langflow_ha.node.lib import launch

SHARE_TIMEOUT = 15
"""Seconds; the same timeout that LangFlow uses for its own probes."""


async def probe_share(settings_service: Any) -> Any:
    """Replace LangFlow's ``probe_storage``, using a subprocess because the share may hang."""
    from langflow.cli.preflight import CheckResult  # type: ignore[import-not-found]

    directory = settings_service.settings.config_dir
    guard = launch.command("langflow-prestart", "--try-share", directory)
    process = await asyncio.create_subprocess_exec(*guard, stdout=asyncio.subprocess.PIPE)
    try:
        output, _ = await asyncio.wait_for(process.communicate(), SHARE_TIMEOUT)
    except TimeoutError:
        process.kill()
        return CheckResult(
            "fail", f"{directory} does not answer", "Check that the NFS server is up."
        )
    if process.returncode:
        return CheckResult(
            "fail", output.decode().strip(), "Run `langflow-ha check share` as root."
        )
    return CheckResult("ok", f"shared directory {directory} is writable")


def main() -> int:
    """Force profile prod, run the checks, return the exit code."""
    os.environ["LANGFLOW_DEPLOYMENT_PROFILE"] = "prod"
    os.environ.pop("LANGFLOW_PREFLIGHT_COMPLETED", None)
    # The running service already uses the metrics port.
    os.environ["LANGFLOW_PROMETHEUS_ENABLED"] = "false"
    os.environ.pop("LANGFLOW_PROMETHEUS_PORT", None)
    from langflow.cli import preflight
    from langflow.services.deps import get_settings_service  # type: ignore[import-not-found]

    if os.environ.get("LANGFLOW_STORAGE_TYPE") == "local":
        preflight.REQUIRED_CHECKS[:] = [
            dataclasses.replace(check, probe=probe_share) if check.key == "storage" else check
            for check in preflight.REQUIRED_CHECKS
        ]
    return 0 if preflight.run_production_preflight(get_settings_service()) else 1


if __name__ == "__main__":
    sys.exit(main())
