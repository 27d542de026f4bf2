"""Ask a node about lost runs and contained flows."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import run
from langflow_ha.controller.site.remote import Remote

COMMAND = "/opt/langflow/current/venv/bin/python -I /usr/local/bin/langflow-ha-node lost-runs"


async def ask(
    site: Site, remote: Remote, arguments: Sequence[str], tenant: str = ""
) -> dict[str, Any]:
    """Return the result of `node/background_runs/lost.py`, or raise NoAnswer."""
    return await run(site, remote, COMMAND, arguments, tenant)
