"""Store each upload under a key that no other file has."""

import re
import secrets
from contextvars import ContextVar
from pathlib import PurePath
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage import services

_creating: ContextVar[tuple[Any, bool] | None] = ContextVar("new_upload", default=None)
"""The session of an upload that continues no file, and whether that upload is ephemeral."""
# Earlier releases gave an upload the key of a renamed file.
_SHARING = """
SELECT other.id, other.path FROM file JOIN file other USING (user_id, path)
WHERE file.id = :id AND file.user_id = :user AND other.id <> file.id
"""
_MOVE = "UPDATE file SET path = :path WHERE id = :id"


def distinct(name: str) -> str:
    """Add a random part to a file name, within the 255 bytes of a file system."""
    path = PurePath(name)
    end = f"-{secrets.token_hex(4)}{path.suffix}"
    excess = max(0, len(f"{path.stem}{end}".encode()) - 255)
    stem = path.stem.encode()[: -excess or None].decode(errors="ignore")
    return name.removesuffix(path.name) + stem + end


async def _copy_for_others(session: Any, file: Any) -> None:
    """Give the files that share an object with this one a copy, before it changes."""
    storage, folder = services.storage(), str(file.user_id)
    for id_, path in await services.query(session, _SHARING, id=file.id, user=file.user_id):
        content, own = await storage.get_file(folder, PurePath(path).name), distinct(path)
        await storage.save_file(folder, PurePath(own).name, content)
        await services.query(session, _MOVE, id=id_, path=own)


async def _leave_to_others(session: Any, user: Any, ids: list[object]) -> None:
    """Point files that are about to be deleted away from an object that another still needs."""
    for id_ in ids:
        if other := (await services.query(session, _SHARING, id=id_, user=user.id)).first():
            await services.query(session, _MOVE, id=id_, path=distinct(other.path))


async def delete_one(call: Call, file_id: object, current_user: Any, session: Any) -> Any:
    """LangFlow deletes a file's object with its row."""
    await _leave_to_others(session, current_user, [file_id])
    return await call()


async def delete_several(
    call: Call, file_ids: list[object], current_user: Any, session: Any
) -> Any:
    """The same for a selection."""
    await _leave_to_others(session, current_user, file_ids)
    return await call()


async def _exists(user: Any, name: str) -> bool:
    try:
        await services.storage().get_file_size(str(user.id), name)
    except FileNotFoundError:
        return False
    return True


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
    await services.take_turn(session, f"upload/{current_user.id}/{series}", stem)
    if ephemeral and not append:
        # No row records these, so nothing tells which names are taken.
        file.filename = distinct(file.filename)
    continues = append and "\0" not in stem and await get_file_by_name(stem, current_user, session)
    megabytes = services.settings().max_file_size_upload
    # An append has the whole object in memory.
    if continues and services.uses_bucket() and continues.size + file.size > megabytes * 2**20:
        detail = f"The file would be larger than {megabytes} MB, so nothing was appended. Begin a new file."
        raise HTTPException(413, detail)
    if continues:
        await _copy_for_others(session, continues)
    token = _creating.set(None if continues else (session, ephemeral))
    try:
        return await call()
    finally:
        _creating.reset(token)


async def save_beside(call: Call, current_user: Any, file_name: str | None) -> Any:
    """A renamed file keeps its key, which LangFlow takes for free. An ephemeral one has only its key."""
    taken = "SELECT 1 FROM file WHERE user_id = :user AND regexp_replace(path, '.*/', '') = :name"
    if file_name and (creating := _creating.get()):
        session, ephemeral = creating
        rows = await services.query(session, taken, user=current_user.id, name=file_name)
        if rows.first() or (not ephemeral and await _exists(current_user, file_name)):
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
        wraps={
            "upload_user_file": upload_in_turn,
            "save_file_routine": save_beside,
            "delete_file": delete_one,
            "delete_files_batch": delete_several,
        },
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
