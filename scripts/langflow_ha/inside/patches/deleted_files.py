"""Keep the files that users delete for some days, as `state/deleted.py` keeps their flows."""

import sys
from functools import partial
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.documents.knowledge import StandIn
from langflow_ha.inside.queue.tasks import start_task
from langflow_ha.inside.storage import deleted_files


async def delete(call: Call, session: Any, storage_service: Any) -> Any:
    """Only these routes keep the content, so an erasure stays final."""
    keeping = partial(deleted_files.delete_file, session, storage_service)
    return await call(storage_service=StandIn(storage_service, delete_file=keeping))


async def serve(call: Call) -> None:
    """A flow or a child process can run a server of its own."""
    if "langflow.server" not in sys.modules:
        await call()
        return
    sweeping = start_task("deleted files", deleted_files.keep_sweeping)
    try:
        await call()
    finally:
        sweeping.cancel()


_patch = partial(
    Patch, kind="convenience", reason="A deleted file could not be restored.", since="1.13"
)
PATCHES = [
    _patch(
        target="langflow.api.v2.files",
        wraps=dict.fromkeys(("delete_file", "delete_files_batch", "delete_all_files"), delete),
        needs=(
            "langflow.services.storage.service:StorageService.delete_file(flow_id, file_name)",
            "langflow.services.storage.service:StorageService.build_full_path",
            "langflow.services.storage.s3:S3StorageService._get_client",
            "langflow.services.storage.s3:S3StorageService.bucket_name",
        ),
    ),
    _patch(
        target="uvicorn.server",
        wraps={"Server.main_loop": serve},
        needs=("langflow.services.deps:session_scope",),
    ),
]
