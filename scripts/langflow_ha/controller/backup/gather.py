"""Query the database nodes for the target's contents; all see the same target, so the first answer is used."""

from __future__ import annotations

import json
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote, RemoteError

COMMAND = "langflow-ha-backup list"
TIMEOUT_S = 120.0
"""Allows for listing two repositories over the network."""


class NoAnswer(Exception):  # noqa: N818 - an expected result, not an error
    """No database node returned a listing; the message has each node's reason."""


async def ask(site: Site, remote: Remote) -> tuple[str, dict[str, Any]]:
    """Return the node that answered and its answer; raises NoAnswer."""
    reasons = []
    databases = [node for node in site.nodes if "postgresql" in node.groups]
    # The LangFlow nodes back up an external database.
    for node in databases or [node for node in site.nodes if "langflow" in node.groups]:
        try:
            done = await remote.run(node, COMMAND, timeout=TIMEOUT_S)
            if done.code == 0:
                return node.name, dict(json.loads(done.stdout))
        except (RemoteError, OSError, ValueError) as error:
            reasons.append(f"{node.name}: {error}")
            continue
        lines = (done.stderr or done.stdout).strip().splitlines()
        reason = lines[-1] if lines else f"exit code {done.code}"
        if done.code == 127:
            reason = "makes no backups; set backup_target and run site.yml"
        reasons.append(f"{node.name}: {reason}")
    raise NoAnswer("; ".join(reasons) or "the inventory has no database node")
