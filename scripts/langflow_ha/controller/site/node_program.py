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
from langflow_ha.controller.site.remote import Completed, Remote, RemoteError

ADMIN = "/usr/local/lib/langflow-ha/langflow-admin"
TIMEOUT_S = 75.0
_EARLIER_KIT = ("can't open file", "PROGRAM is one of")


class NoAnswer(Exception):  # noqa: N818 - an expected result, not an error
    """No node gave a result; the message has each node's reason."""


def operator() -> str:
    """Return who runs this command, for the audit trail."""
    return f"{os.environ.get('SUDO_USER') or getuser()}@{socket.gethostname()}"


def as_langflow(arguments: Sequence[str], tenant: str, stdin: str) -> str:
    """Return the script that runs Python with a LangFlow's environment, user and settings."""
    command = [ADMIN, *(["--tenant", tenant] if tenant else []), "script", *arguments]
    # The input reaches no argv and no disk: printf is a builtin, and a long here-document would be a file.
    return f"printf %s {shlex.quote(stdin)} | {shlex.join(command)}\n"


def reason_of(done: Completed) -> str:
    """Return why a program has failed."""
    # printf complains if the command ends without reading.
    lines = [line for line in done.stderr.strip().splitlines() if "printf:" not in line]
    reason = lines[-1] if lines else f"exit code {done.code}"
    if any(text in reason for text in _EARLIER_KIT):
        return "has the programs of an earlier kit: run site.yml, or use that kit's langflow-ha"
    return reason


async def first_answer(site: Site, remote: Remote, script: str, timeout: float = TIMEOUT_S) -> Any:
    """Return the JSON in a script's last line, or raise NoAnswer. Its changes must be safe to repeat on another node."""
    reasons = []
    for node in site.nodes:
        if "langflow" not in node.groups:
            continue
        try:
            done = await remote.run(node, script, timeout=timeout)
            if done.code == 0:
                return json.loads(done.stdout.strip().rpartition("\n")[2])
            reason = reason_of(done)
        except (RemoteError, OSError, ValueError) as error:
            reason = str(error)
        reasons.append(f"{node.name}: {reason}")
    raise NoAnswer("; ".join(reasons) or "the inventory has no LangFlow node")
