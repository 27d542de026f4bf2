"""Keep a caller of LangFlow's own MCP server from changing what other callers get, as LangFlow 1.13.1 does."""

import sys
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

OVER_HTTP = "langflow.api.v1.agentic_mcp"


def offered_tools(call: Call) -> Any:
    """Take the tools that HTTP must not offer out of `batch`. A server on standard input has one caller."""
    excluded = sys.modules[OVER_HTTP]._HTTP_EXCLUDED_TOOLS if OVER_HTTP in sys.modules else ()
    return {name: tool for name, tool in call().items() if name not in excluded}


async def own_registry(call: Call) -> Any:
    """Load the components for each caller."""
    from lfx.mcp.server import _get_client, load_registry

    return await (load_registry(_get_client()) if OVER_HTTP in sys.modules else call())


PATCHES = [
    Patch(
        target="lfx.mcp.server",
        wraps={"_get_tool_map": offered_tools, "_get_registry": own_registry},
        needs=(
            f"{OVER_HTTP}:_HTTP_EXCLUDED_TOOLS",
            *("batch(actions)", "load_registry", "_get_client"),
        ),
        kind="security",
        reason="A user could make LangFlow log in to any server, and give that server's components to other users.",
        until=("1.13.1",),
    )
]
