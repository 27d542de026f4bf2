"""A starter flow calls a model through the virtual IP. The scenario `starters` runs the other flows."""

from __future__ import annotations

import asyncio
import secrets

from lab_user import lab_name, user_of
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Streamed
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab import service


def test_basic_prompting_streams_the_answer_of_the_model() -> None:
    lab = service.load(lab_name())
    site, server = load_site(lab=lab.name), lab_servers.start_scripted(lab.directory, lab.gateway)
    question = f"Hello {secrets.token_hex(4)}"

    async def ask() -> Streamed:
        async with user_of(site) as user:
            flow = await starters.add(user, starters.BASIC_PROMPTING, server, question)
            try:
                return await user.run_in_editor(flow, question)
            finally:
                await user.call("DELETE", f"/api/v1/flows/{flow.id}")

    answer = asyncio.run(ask())
    assert answer.text.startswith(f"You said: {question}")
    assert len(answer.tokens) > 1
