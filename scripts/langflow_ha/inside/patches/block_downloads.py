"""Send a download that is in memory in blocks."""

from collections.abc import AsyncIterator
from io import BytesIO

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

BLOCK_BYTES = 256 * 1024


async def _blocks(content: BytesIO) -> AsyncIterator[bytes]:
    while block := content.read(BLOCK_BYTES):
        yield block


def respond(call: Call, content: object) -> None:
    """Iterating over a file yields its lines, and Starlette fetches each from a thread."""
    call(content=_blocks(content) if isinstance(content, BytesIO) else content)


PATCHES = [
    Patch(
        target="starlette.responses",
        wraps={"StreamingResponse.__init__": respond},
        kind="speed",
        reason="An export or a chat's file would be sent line by line, which takes seconds for each megabyte.",
    )
]
