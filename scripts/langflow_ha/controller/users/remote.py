"""Run `node/users/accounts.py` on the first LangFlow node that reaches the database."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import TIMEOUT_S, as_langflow, first_answer
from langflow_ha.controller.site.remote import Remote
from langflow_ha.controller.users.payload import program

PER_USER_S = 2.0


async def ask(
    site: Site, remote: Remote, verb: str, users: Sequence[Mapping[str, Any]], tenant: str
) -> list[dict[str, Any]]:
    """Return the result for each user, or raise NoAnswer."""
    script = as_langflow(["-"], tenant, program(users, verb))
    return list(await first_answer(site, remote, script, TIMEOUT_S + PER_USER_S * len(users)))
