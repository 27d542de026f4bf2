"""Append to a file in object storage. `distinct_uploads` makes the appends of all nodes wait for each other."""

from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def save(
    call: Call, self: Any, flow_id: str, file_name: str, data: bytes, append: bool
) -> Any:
    """An object can only be replaced."""
    if not append:
        return await call()
    try:
        earlier = await self.get_file(flow_id, file_name)
    except FileNotFoundError:
        earlier = b""
    return await call(data=earlier + data, append=False)


PATCHES = [
    Patch(
        target="langflow.services.storage.s3",
        wraps={"S3StorageService.save_file": save},
        needs=("S3StorageService.get_file(flow_id, file_name)",),
        kind="convenience",
        reason="An upload with append=true would get 500 on object storage.",
    )
]
