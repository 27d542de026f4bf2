"""Detect faults that are still active on the nodes."""

from __future__ import annotations

import contextlib

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.drills.faults import active_script


async def active_faults(site: Site, remote: Remote) -> list[str]:
    """Return one line per sign of an active fault, prefixed with the node's name; skip unreachable nodes."""
    found = []
    for node in site.nodes:
        with contextlib.suppress(RemoteError):
            done = await remote.run(node, active_script())
            found += [f"{node.name}: {line}" for line in done.stdout.splitlines() if line]
    return found
