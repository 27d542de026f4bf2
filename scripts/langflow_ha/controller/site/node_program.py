"""Run a program of `langflow-ha-node` on the first LangFlow node that reaches the database."""

from __future__ import annotations

import json
import os
import shlex
import socket
from collections.abc import Sequence
from getpass import getuser
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.node.lib import operators

CONFIGS = "/etc/langflow-ha"
TIMEOUT_S = 75.0


class NoAnswer(Exception):  # noqa: N818 - an expected result, not an error
    """No node gave a result; the message has each node's reason."""


def operator() -> str:
    """Return who runs this command, for the audit trail."""
    return f"{os.environ.get('SUDO_USER') or getuser()}@{socket.gethostname()}"


async def run(
    site: Site, remote: Remote, command: str, arguments: Sequence[str], tenant: str, stdin: str = ""
) -> dict[str, Any]:
    """Return a program's JSON, or raise NoAnswer. Its changes must be safe to repeat on another node."""
    secrets = f"{CONFIGS}/runs{'@' + tenant if tenant else ''}.secrets"
    script = f"{operators.VARIABLE}={shlex.quote(operator())} {command} {shlex.join([secrets, *arguments])}"
    if stdin:
        script = f"printf %s {shlex.quote(stdin)} | {script}"
    reasons = []
    for node in site.nodes:
        if "langflow" not in node.groups:
            continue
        try:
            done = await remote.run(node, script, timeout=TIMEOUT_S)
            if done.code == 0:
                return dict(json.loads(done.stdout))
            reason = done.stderr.strip().rpartition("\n")[2] or f"exit code {done.code}"
        except (RemoteError, OSError, ValueError) as error:
            reason = str(error)
        if tenant and "No such file" in reason and secrets in reason:
            reason = f"has no tenant {tenant}"
        elif "can't open file" in reason or "PROGRAM is one of" in reason:
            reason = (
                "has the programs of an earlier kit: run site.yml, or use that kit's langflow-ha"
            )
        reasons.append(f"{node.name}: {reason}")
    raise NoAnswer("; ".join(reasons) or "the inventory has no LangFlow node")
