"""Give an MCP client a file's own bytes."""

import base64

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def plain(call: Call) -> bytes:
    """The MCP library encodes the bytes itself."""
    return base64.b64decode(await call(), validate=True)


PATCHES = [
    Patch(
        target="langflow.api.v1.mcp_utils",
        wraps={"handle_read_resource": plain},
        # A release that no longer encodes the file has no use for this import.
        needs=("base64",),
        kind="convenience",
        reason="An MCP client that reads a file would get it encoded in Base64 twice.",
    )
]
