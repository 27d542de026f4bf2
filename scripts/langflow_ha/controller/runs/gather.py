"""Ask a node about lost runs and contained flows."""

from __future__ import annotations

import shlex
from collections.abc import Sequence
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer, first_answer, operator
from langflow_ha.controller.site.remote import Remote
from langflow_ha.node.lib import operators

COMMAND = "/opt/langflow/current/venv/bin/python -I /usr/local/bin/langflow-ha-node lost-runs"
CONFIGS = "/etc/langflow-ha"


async def ask(
    site: Site, remote: Remote, arguments: Sequence[str], tenant: str = ""
) -> dict[str, Any]:
    """Return the result of `node/background_runs/lost.py`, or raise NoAnswer."""
    secrets = f"{CONFIGS}/runs{'@' + tenant if tenant else ''}.secrets"
    script = f"{operators.VARIABLE}={shlex.quote(operator())} {COMMAND} {shlex.join([secrets, *arguments])}"
    try:
        return dict(await first_answer(site, remote, script))
    except NoAnswer as error:
        missing = f"[Errno 2] No such file or directory: '{secrets}'"
        if tenant and missing in str(error):
            raise NoAnswer(str(error).replace(missing, f"has no tenant {tenant}")) from None
        raise
