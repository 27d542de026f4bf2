"""Run Python code inside a lab's LangFlow, as a flow's author can."""

from __future__ import annotations

import secrets

from langflow_ha.controller.models.client import Client
from langflow_ha.drills.api import flows


async def run_code(user: Client, source: str, text: str = "hello") -> str:
    """Run a flow whose input component executes `source`; return the resulting `message.text`."""
    data = flows.echo_that(*source.strip().splitlines())["data"]
    flow = await user.add({"name": f"code-{secrets.token_hex(4)}", "data": data})
    try:
        return await user.run(flow, text)
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
