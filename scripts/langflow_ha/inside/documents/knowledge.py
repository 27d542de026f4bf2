"""Give the Knowledge page the kit's reader.

LangFlow awaits a file's bytes, and then parses and splits them on the event loop. So both happen within that wait, and
the bytes carry the result.
"""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from importlib import import_module
from typing import Any

from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.documents.flows import reader
from langflow_ha.inside.documents.model import NotReadError, Owner, UnreadableError


class _Parsed(bytes):
    text: str


class _Split(str):
    chunks: list[str]


class StandIn:
    """Behaves as another object, except for the members given."""

    def __init__(self, original: Any, **members: Any) -> None:
        self._original = original
        vars(self).update(members)

    def __getattr__(self, name: str) -> Any:
        return getattr(self._original, name)


def source_of(source: Any, user: Any, files: Any, name: str, metadata: Any) -> Any:
    """Return an ingestion's source. For an upload, LangFlow would create it only later."""
    if source is not None:
        return source
    upload = import_module("lfx.base.knowledge_bases.ingestion_sources").FileUploadSource
    config = {"files": files, "source_name": name, "per_file_metadata": metadata}
    return upload(user_id=user.id, source_config=config)


async def _parsed(content: bytes, name: str, user: Any, errors: list[str]) -> _Parsed:
    try:
        text = await asyncio.wrap_future(reader().text(content, name, Owner(str(user.id))))
    except (UnreadableError, NotReadError) as error:
        errors.append(f"{name} cannot be read: {error}")
        raise ValueError(errors[-1]) from None
    parsed = _Parsed(content)
    parsed.text = text.whole
    return parsed


def extract(_call: Call, file_name: str, file_content: bytes) -> str:
    """Any other caller waits."""
    if isinstance(file_content, _Parsed):
        return file_content.text
    return reader().text(file_content, file_name, Owner()).result().whole


def split(call: Call, text: str) -> Any:
    """Return the chunks that are ready."""
    return text.chunks if isinstance(text, _Split) else call()


async def ingest(
    call: Call,
    source: Any,
    current_user: Any,
    files_data: Any,
    source_name: str,
    per_file_metadata: Any,
    chunk_size: int,
    chunk_overlap: int,
    separator: str,
) -> Any:
    """LangFlow lists a file that cannot be read with the reason. If none can, the job fails too."""
    source = source_of(source, current_user, files_data, source_name, per_file_metadata)
    chunk = import_module("langflow.api.utils.kb_helpers").chunk_text_for_ingestion
    chunk = partial(chunk, chunk_size=chunk_size, chunk_overlap=chunk_overlap, separator=separator)
    errors: list[str] = []

    async def fetch_content(item: Any) -> Any:
        content = await source.fetch_content(item)
        parsed = await _parsed(content.raw_bytes, content.file_name, current_user, errors)
        text = _Split(parsed.text)
        text.chunks = await asyncio.wrap_future(reader().threads.submit(chunk, parsed.text))
        parsed.text = text
        return replace(content, raw_bytes=parsed)

    result = await call(source=StandIn(source, fetch_content=fetch_content))
    if errors and result.get("files_processed") == 0:
        raise ValueError(" ".join(errors[:3]))
    return result


async def preview(call: Call, current_user: Any, files: list[Any]) -> Any:
    """LangFlow would show a file that cannot be read as one without chunks."""
    errors: list[list[str]] = [[] for _ in files]

    def reading(file: Any, own: list[str]) -> Callable[[], Awaitable[bytes]]:
        async def read() -> bytes:
            return await _parsed(await file.read(), file.filename or "", current_user, own)

        return read

    stand_ins = [StandIn(f, read=reading(f, own)) for f, own in zip(files, errors, strict=True)]
    result = await call(files=stand_ins)
    if all(errors):
        raise import_module("fastapi").HTTPException(422, " ".join(own[0] for own in errors[:3]))
    for shown, own in zip(result["files"], errors, strict=True):
        if own:
            shown["error"] = own[0]
    return result
