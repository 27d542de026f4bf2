"""Write File, one run at a time for each file name.

Each run uploads the whole file under the next free name: `log.txt`, `log (1).txt` and so on. With object storage, an
append continues the newest of these. One transaction holds the lock and records the upload, so a run that loses its
lock in a failover records nothing.
"""

import asyncio
import re
from collections.abc import AsyncIterator, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from contextvars import ContextVar
from importlib import import_module
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any
from uuid import UUID
from weakref import WeakValueDictionary

from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import folders, services

_session: ContextVar[Any] = ContextVar("write_file_session", default=None)
_staging: ContextVar[Path | None] = ContextVar("write_file_staging", default=None)
_queues: WeakValueDictionary[object, asyncio.Lock] = WeakValueDictionary()


def newest(file: Path, uploads: Iterable[tuple[str, str]]) -> str | None:
    """Return the storage key of a file's latest version, given the names and paths of the user's uploads."""
    versions = [
        (int(found[1] or 0), path)
        for name, path in uploads
        if (found := re.fullmatch(re.escape(file.stem) + r"(?: \((\d+)\))?", name))
        and Path(path).suffix == file.suffix
    ]
    return max(versions)[1] if versions else None


@asynccontextmanager
async def locked(user: str, file: Path) -> AsyncIterator[Any]:
    """Yield a database session that holds the file's lock."""
    key = services.lock_key(f"write-file/{user}/{file.stem}")
    # Only the first in this queue takes a connection.
    queue = _queues.setdefault((asyncio.get_running_loop(), key), asyncio.Lock())
    async with queue, import_module("lfx.services.deps").session_scope() as session:
        await services.lock(session, key, file.name)
        yield session


async def download(session: Any, user: str, file: Path) -> None:
    """Fetch the file's newest version, if it has one."""
    statement = "SELECT name, path FROM file WHERE user_id = :user AND starts_with(name, :stem)"
    if key := newest(
        file, await services.query(session, statement, user=UUID(user), stem=file.stem)
    ):
        content = await services.storage().get_file(*Path(key).parts[-2:])
        await asyncio.to_thread(file.write_bytes, content)


async def finish_stream(component: Any) -> None:
    """Read a model's answer to its end, so that the lock is not held while the model writes."""
    if getattr(component.input, "text_stream", None) is not None:
        with TemporaryDirectory() as directory:
            file = Path(directory, "answer")
            await component._save_message(component.input, file, "txt")
            component.input = type(component.input)(text=file.read_bytes().decode())


async def save(call: Call, self: Any) -> Any:
    """Write under the lock. With object storage, use a temporary directory."""
    user = str(self.user_id)
    file = self._adjust_file_path_with_format(
        Path(str(self.file_name).strip()), self._get_file_format_for_location("Local")
    )
    continues = services.uses_bucket() and getattr(self, "append_mode", False)
    if continues and getattr(self.graph, "end_user_id", None):
        # All end users' uploads belong to one account, so the newest may be another person's.
        raise ValueError(f"Appending for an end user {folders.NEEDS_NFS}")
    await finish_stream(self)
    async with locked(user, file) as session, AsyncExitStack() as stack:
        stack.callback(_session.reset, _session.set(session))
        if services.uses_bucket():
            folder = Path(services.settings().config_dir, user)
            folder.mkdir(exist_ok=True)
            staging = Path(stack.enter_context(TemporaryDirectory(dir=folder)))
            stack.callback(_staging.reset, _staging.set(staging))
            stack.enter_context(folders.allowed(self))
            if continues:
                await download(session, user, staging / file.name)
        return await call()


def staged_path(call: Call) -> Any:
    """Redirect the file to the temporary directory, if there is one."""
    path, staging = call(), _staging.get()
    return staging / path.name if staging else path


async def upload(call: Call, self: Any, file_path: Path) -> Any:
    """Upload in the transaction that holds the lock."""
    if (session := _session.get()) is None:
        return await call()
    users = import_module("langflow.services.database.models.user.crud")
    with await asyncio.to_thread(file_path.open, "rb") as content:
        size = (await asyncio.to_thread(file_path.stat)).st_size
        return await import_module("langflow.api.v2.files").upload_user_file(
            file=import_module("fastapi").UploadFile(content, filename=file_path.name, size=size),
            session=session,
            current_user=await users.get_user_by_id(session, self.user_id),
            storage_service=services.storage(),
            settings_service=import_module("lfx.services.deps").get_settings_service(),
        )
