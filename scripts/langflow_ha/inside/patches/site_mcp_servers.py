"""Give every user and visitor the site's MCP servers.

LangFlow returns a server's configuration to the editor and saves it in flows, so all that it gets is a reference.
"""

from copy import deepcopy
from typing import Any

from langflow_ha.inside.config.provided import SETTING, provided
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

REFERENCE = "site_server"


async def list_servers(call: Call) -> Any:
    """Add the references after a user's own servers, which win."""
    found = await call()
    for name in provided().mcp_servers:
        found["mcpServers"].setdefault(name, {REFERENCE: name})
    return found


async def get_server(call: Call, server_name: str, current_user: Any) -> Any:
    """Return the user's own server of that name, or else the reference."""
    if server_name not in provided().mcp_servers:
        return await call()
    # A visitor has no account.
    return (current_user and await call()) or {REFERENCE: server_name}


async def connect(
    call: Call, server_config: Any, request_variables: Any, url_variables: Any
) -> Any:
    """Connect with the site's configuration alone: no header or variable of a flow changes it."""
    if name := (server_config or {}).get(REFERENCE):
        if name not in provided().mcp_servers:
            raise ValueError(f"The site no longer provides the MCP server '{name}'.")
        server_config = deepcopy(provided().mcp_servers[name])
        request_variables = url_variables = None
    return await call(
        server_config=server_config,
        request_variables=request_variables,
        url_variables=url_variables,
    )


REASON = "An MCP server belongs to one user, and ordinary users may add none."
PATCHES = [
    Patch(
        target="langflow.api.v2.mcp",
        wraps={"get_server_list": list_servers, "get_server": get_server},
        kind="convenience",
        reason=REASON,
        setting=SETTING,
    ),
    Patch(
        target="lfx.base.mcp.util",
        wraps={"update_tools": connect},
        kind="convenience",
        reason=REASON,
    ),
]
