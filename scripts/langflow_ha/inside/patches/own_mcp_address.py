"""Make the tools of LangFlow's own MCP server call this site, whatever host a request names."""

import os
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def client_of_site(call: Call) -> Any:
    """Use the public URL, so that the balancer admits and routes these calls like any other."""
    client = await call()
    client.server_url = os.environ["LANGFLOW_MCP_BASE_URL"].rstrip("/")
    return client


PATCHES = [
    Patch(
        target="langflow.api.v1.agentic_mcp",
        wraps={"_loopback_client": client_of_site},
        needs=("lfx.mcp.client:LangflowClient.server_url",),
        kind="security",
        reason="With a Host header, a user could make LangFlow call any address and return the answer.",
    )
]
