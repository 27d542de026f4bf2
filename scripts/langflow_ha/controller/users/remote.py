"""Run `node/users/accounts.py` on the first LangFlow node that reaches the database."""

from __future__ import annotations

import json
import shlex
from collections.abc import Mapping, Sequence
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.remote import Remote, RemoteError
from langflow_ha.controller.users.payload import program

ADMIN = "/usr/local/lib/langflow-ha/langflow-admin"
TIMEOUT_S = 75.0
PER_USER_S = 2.0


async def ask(
    site: Site, remote: Remote, verb: str, users: Sequence[Mapping[str, Any]], tenant: str
) -> list[dict[str, Any]]:
    """Return the result for each user, or raise NoAnswer. A request is idempotent, so trying another node is safe."""
    command = [ADMIN, *(["--tenant", tenant] if tenant else []), "script", "-"]
    # The passwords reach no argv and no disk: printf is a builtin, and a long here-document would be a file.
    script = f"printf %s {shlex.quote(program(users, verb))} | {shlex.join(command)}\n"
    reasons = []
    for node in site.nodes:
        if "langflow" not in node.groups:
            continue
        try:
            done = await remote.run(node, script, timeout=TIMEOUT_S + PER_USER_S * len(users))
            if done.code == 0:
                return list(json.loads(done.stdout.strip().rpartition("\n")[2]))
            # printf complains if the command ends without reading.
            lines = [line for line in done.stderr.strip().splitlines() if "printf:" not in line]
            reason = lines[-1] if lines else f"exit code {done.code}"
        except (RemoteError, OSError, ValueError) as error:
            reason = str(error)
        reasons.append(f"{node.name}: {reason}")
    raise NoAnswer("; ".join(reasons) or "the inventory has no LangFlow node")
