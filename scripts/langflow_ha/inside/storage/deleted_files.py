"""Set the content of a deleted file aside, and remove it when its time has ended."""

import asyncio
import os
from contextlib import suppress
from importlib import import_module
from typing import Any

from langflow_ha.inside.state import deleted
from langflow_ha.inside.storage import services

SWEEP_SECONDS = 3600
_deletion = asyncio.Event()


async def _set_aside(storage: Any, folder: str, name: str, kept_as: str) -> None:
    """An earlier attempt may have moved it already."""
    source, target = (storage.build_full_path(folder, each) for each in (name, kept_as))
    if not services.uses_bucket():
        with suppress(FileNotFoundError):
            await asyncio.to_thread(os.replace, source, target)
        return
    async with storage._get_client() as client:
        with suppress(client.exceptions.NoSuchKey):
            origin = {"Bucket": storage.bucket_name, "Key": source}
            await client.copy_object(Bucket=storage.bucket_name, Key=target, CopySource=origin)


async def delete_file(session: Any, storage: Any, flow_id: str, file_name: str) -> None:
    """Record the file in the request's transaction. `flow_id` is its owner's folder."""
    for (id_,) in await services.query(session, deleted.KEEP_FILE, folder=flow_id, name=file_name):
        await _set_aside(storage, flow_id, file_name, deleted.CONTENT.format(id_))
    await storage.delete_file(flow_id=flow_id, file_name=file_name)
    _deletion.set()


async def _sweep() -> bool:
    """Return whether more may be left."""
    async with import_module("langflow.services.deps").session_scope() as session:
        expired = (await services.query(session, deleted.FORGET_FILES)).all()
        for id_, folder in expired:
            await services.storage().delete_file(folder, deleted.CONTENT.format(id_))
    return bool(expired)


async def keep_sweeping() -> None:
    """Sweep hourly, and after a deletion, which is often meant to make room."""
    while True:
        with suppress(TimeoutError):
            await asyncio.wait_for(_deletion.wait(), SWEEP_SECONDS)
        _deletion.clear()
        # After an outage, the rows are still there for the next sweep.
        with suppress(Exception):
            while await _sweep():
                pass
