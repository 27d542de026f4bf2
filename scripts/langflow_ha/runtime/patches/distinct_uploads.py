"""Store each upload under a key that no other file has."""

import re
import secrets
from contextvars import ContextVar
from pathlib import PurePath
from typing import Any

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call
from langflow_ha.runtime.storage import services

_session: ContextVar[Any] = ContextVar("new_upload_session", default=None)
"""Set while an upload creates a file, and not while it continues one."""


def distinct(name: str) -> str:
    """Add a random part to a file name, within the 255 bytes of a file system."""
    path = PurePath(name)
    end = f"-{secrets.token_hex(4)}{path.suffix}"
    excess = max(0, len(f"{path.stem}{end}".encode()) - 255)
    stem = path.stem.encode()[: -excess or None].decode(errors="ignore")
    return name.removesuffix(path.name) + stem + end


async def upload_in_turn(
    call: Call, file: Any, session: Any, current_user: Any, append: bool, ephemeral: bool
) -> Any:
    """Uploads that could get the same name wait for each other's transaction."""
    from fastapi import HTTPException
    from langflow.api.v2.files import get_file_by_name

    if not file.filename:
        return await call()
    stem = file.filename.rsplit(".", 1)[0]
    # LangFlow numbers the later files of a name.
    series = re.sub(r" \(\d+\)", "", stem)
    try:
        await services.lock(session, services.lock_key(f"upload/{current_user.id}/{series}"), stem)
    except TimeoutError as error:
        raise HTTPException(503, str(error), {"Retry-After": "1"}) from error
    if ephemeral and not append:
        # No row records these, so nothing tells which names are taken.
        file.filename = distinct(file.filename)
    continues = append and "\0" not in stem and await get_file_by_name(stem, current_user, session)
    megabytes = services.settings().max_file_size_upload
    # An append has the whole object in memory.
    if continues and services.uses_bucket() and continues.size + file.size > megabytes * 2**20:
        detail = f"The file would be larger than {megabytes} MB, so nothing was appended. Begin a new file."
        raise HTTPException(413, detail)
    token = _session.set(None if continues else session)
    try:
        return await call()
    finally:
        _session.reset(token)


async def save_beside(call: Call, current_user: Any, file_name: str | None) -> Any:
    """A renamed file keeps its key, which LangFlow takes for free."""
    taken = "SELECT 1 FROM file WHERE user_id = :user AND regexp_replace(path, '.*/', '') = :name"
    if file_name and (session := _session.get()):
        rows = await services.query(session, taken, user=current_user.id, name=file_name)
        if rows.first():
            return await call(file_name=distinct(file_name))
    return await call()


async def upload_to_flow(call: Call, file: Any) -> Any:
    """LangFlow tells a flow's files of one name apart only by the second of their upload."""
    if file.filename:
        file.filename = distinct(file.filename)
    return await call()


async def upload_to_storage(
    _call: Call, file: Any, flow: Any, current_user: Any, settings_service: Any
) -> Any:
    """Do what the route that replaced this one does."""
    from langflow.api.v1.files import upload_file

    return await upload_file(
        file=file,
        flow=flow,
        current_user=current_user,
        storage_service=services.storage(),
        settings_service=settings_service,
    )


PATCHES = [
    Patch(
        target="langflow.api.v2.files",
        wraps={"upload_user_file": upload_in_turn, "save_file_routine": save_beside},
        needs=("get_file_by_name(file_name, current_user, session)",),
        kind="correctness",
        reason="An upload would overwrite a renamed file, and two at once would overwrite or delete each other.",
    ),
    Patch(
        target="langflow.api.v1.files",
        wraps={"upload_file": upload_to_flow},
        kind="correctness",
        reason="Chats that attach a file of the same name in the same second would get each other's.",
    ),
    Patch(
        target="langflow.api.v1.endpoints",
        wraps={"create_upload_file": upload_to_storage},
        needs=(
            "langflow.api.v1.files:upload_file(file, flow, current_user, storage_service, settings_service)",
        ),
        kind="correctness",
        reason="The deprecated upload route would leave the file on one node's disk, where no flow may read it.",
    ),
]
