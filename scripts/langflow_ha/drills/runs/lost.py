"""The drills' use of the site's list of lost runs."""

from __future__ import annotations

import contextlib
from collections.abc import Collection

from langflow_ha.controller.runs.gather import ask
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.remote import Remote


async def listed(site: Site, remote: Remote) -> dict[str, str] | None:
    """Return the flow of each lost job; None if no node can tell."""
    try:
        return {run["job"]: run["flow"] for run in (await ask(site, remote, ["list"]))["lost"]}
    except NoAnswer:
        return None


async def dismiss(site: Site, remote: Remote, flows: Collection[str]) -> None:
    """Dismiss the lost runs of flows that drills keep. Runs of deleted flows leave the list by themselves."""
    found = await listed(site, remote) or {}
    if jobs := [job for job, flow in found.items() if flow in flows]:
        with contextlib.suppress(NoAnswer):
            await ask(site, remote, ["dismiss", *jobs])
