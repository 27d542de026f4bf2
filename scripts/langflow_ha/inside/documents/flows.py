"""Give Read File, Directory and a chat's attachments the kit's reader."""

import asyncio
import mimetypes
import time
from collections.abc import Iterable
from concurrent.futures import Future
from contextvars import copy_context
from functools import lru_cache
from importlib import import_module
from importlib.util import find_spec
from pathlib import Path
from types import ModuleType
from typing import TYPE_CHECKING, Any

from langflow_ha.inside.core.wrapping import Call, wrap
from langflow_ha.inside.documents import model
from langflow_ha.inside.documents.model import Owner, UnreadableError, type_of
from langflow_ha.inside.storage import services

if TYPE_CHECKING:
    from langflow_ha.inside.documents.reader import Reader, Text

DOCLING = "_process_docling_subprocess_impl"
NO_DOCLING = (
    "Docling, which this site does not have. An operator can add langflow[docling] to langflow_extra_requirements."
    " Without Advanced Parser, Read File reads text, PDF, Word, Excel and PowerPoint files, and archives."
)
UNREAD, PARTS = "unread", "parts"
"""Further keys of a file's data: its text is only a mark, and an archive's text for each of its files."""
_MARKUP = ("adoc", "asciidoc", "asc", "xhtml")
_PREPARED_SECONDS = 600


def reader() -> "Reader":
    """It is imported late, because the controller loads the patches too."""
    from langflow_ha.inside.documents import reader

    return reader.reader()


def _owner(path: str) -> Owner:
    """Only an upload has one. The caller has checked that this run may read the file."""
    file = Path(path)
    root = Path(services.settings().config_dir).resolve() if file.is_absolute() else Path()
    return Owner(file.parent.name, file.name) if file.parent.parent == root else Owner()


async def _content(path: str) -> bytes:
    """Read as LangFlow's own readers do."""
    if services.uses_bucket():
        return bytes(await import_module("lfx.base.data.utils").read_file_bytes(path))
    return await asyncio.to_thread(Path(path).read_bytes)


def _data(path: str, reading: "Future[Text]") -> Any:
    data: dict[str, Any] = {"file_path": path}
    try:
        text = reading.result()
    except UnreadableError as error:
        data |= {"text": model.mark(Path(path).name, error), UNREAD: True}
    else:
        data["text"] = text.whole
        if text.encoding:
            data["encoding"] = text.encoding
        if len(text.parts) > 1:
            data[PARTS] = text.parts
    return import_module("lfx.base.data.utils").Data(data=data)


async def parse_async(
    _call: Call, file_path: str, silent_errors: bool, *, encoding: str | None = None
) -> Any:
    """A file that cannot be read gives a mark. Whoever collects the files fails if there is nothing else."""
    try:
        reading = reader().text(await _content(file_path), file_path, _owner(file_path), encoding)
        await asyncio.gather(asyncio.wrap_future(reading), return_exceptions=True)
        return _data(file_path, reading)
    except Exception as error:  # each storage has errors of its own
        if silent_errors:
            return None
        raise ValueError(f"Error loading file {file_path}: {error}") from error


def parse(call: Call, file_path: str, silent_errors: bool, *, encoding: str | None = None) -> Any:
    """The same for callers in a thread."""
    return services.wait(parse_async(call, file_path, silent_errors, encoding=encoding))


def parse_several(call: Call, load_function: Any) -> Any:
    """The parameter's default is the function from before the patch."""
    patched = import_module("lfx.base.data.utils").parse_text_file_to_data
    return call(load_function=patched) if load_function is patched.__wrapped__ else call()


def _require_text(component: Any, found: list[Any]) -> None:
    if found and all(UNREAD in each.data for each in found) and not component.silent_errors:
        raise ValueError(" ".join(each.data["text"][1:-1] for each in found[:3]))


def collect(call: Call, self: Any, data_list: list[Any]) -> Any:
    """Give each file of an archive its own row."""
    rows = []
    for each in filter(None, data_list):
        parts = each.data.pop(PARTS, ())
        rows += [type(each)(data=each.data | {"text": part}) for part in parts] or [each]
    _require_text(self, rows)
    return call(data_list=rows)


def _load_directory(call: Call, self: Any) -> Any:
    found = call()
    _require_text(self, found)
    return [each for each in found if not (self.silent_errors and UNREAD in each.data)]


async def _rows_async(call: Call, self: Any, file_path: str) -> Any:
    if type_of(file_path or "") not in ("csv", "xlsx"):
        return await call()
    return await _rows_of(self, file_path)


def _rows(call: Call, self: Any, file_path: str) -> Any:
    if type_of(file_path or "") not in ("csv", "xlsx"):
        return call()
    return services.wait(_rows_of(self, file_path))


async def _rows_of(component: Any, path: str) -> list[dict[str, Any]]:
    encoding = (getattr(component, "text_encoding", "") or "").strip() or None
    try:
        reading = reader().table(await _content(path), path, _owner(path), encoding)
        table = await asyncio.wrap_future(reading)
    except (UnreadableError, model.NotReadError) as error:
        raise ValueError(f"{Path(path).name} cannot be read as a table: {error}") from None
    for note in table["notes"]:
        component.log(note)
    columns = table["columns"]
    rows = (dict(zip(columns, row, strict=True)) for row in zip(*columns.values(), strict=True))
    return await asyncio.to_thread(list, rows)


def read_tables(module: ModuleType) -> None:
    """Since LangFlow 1.13, Structured Content comes from a coroutine."""
    base = module.BaseFileComponent
    if "aload_files_structured_helper" in vars(base):
        wrap(base, "aload_files_structured_helper", _rows_async)
    else:
        wrap(base, "load_files_structured_helper", _rows)


def add_types(module: ModuleType) -> None:
    """This list decides what Directory reads, and which attachments reach a model."""
    known = module.TEXT_FILE_TYPES
    known += [each for each in (*model.OFFICE, *model.WORKBOOKS) if each not in known]


def add_chat_types(module: ModuleType) -> None:
    """A chat fails with an attachment of any other type, and compares the case too."""
    add_types(module)
    known = module.TEXT_FILE_TYPES
    known += [each.upper() for each in known]


def _check_files(call: Call, self: Any, file_list: Iterable[Any]) -> Any:
    """Refuse what needs Docling on a site without it."""
    names = [file.path.name for file in file_list]
    only = [name for name in names if type_of(name) in self.DOCLING_ONLY_EXTENSIONS]
    # LangFlow ignores Advanced Parser if Docling does not know the type of one file.
    unknown = [name for name in names if not self._is_docling_compatible(name)]
    if (only or (self.advanced_mode and not unknown)) and not find_spec("docling"):
        raise ValueError(f"{only[0] if only else 'Advanced Parser'} needs {NO_DOCLING}")
    if only and unknown:
        raise ValueError(f"{only[0]} needs Advanced Parser, which cannot read {unknown[0]}.")
    return call()


async def _check_files_async(call: Call, self: Any, file_list: Iterable[Any]) -> Any:
    return await _check_files(call, self, file_list)


def _raise_error(call: Call, self: Any) -> Any:
    """Docling's failures come back as data."""
    result = call()
    if result is not None and "error" in result.data and not self.silent_errors:
        raise ValueError(f"Advanced Parser failed: {result.data['error']}")
    return result


def _unpacked_by_langflow(component: Any) -> list[str]:
    """Only Docling needs an archive's files on the disk."""
    for_docling = getattr(component, "advanced_mode", False) and find_spec("docling")
    return list(model.ARCHIVES) if for_docling else []


def wrap_component(call: Call, cls: Any) -> None:
    """LangFlow builds a new class from each flow's source text, so a component is recognized by its members."""
    call()
    members = vars(cls).keys()
    if {"load_directory", "as_dataframe"} <= members:
        wrap(cls, "load_directory", _load_directory)
    if {"DOCLING_ONLY_EXTENSIONS", "_is_docling_compatible", DOCLING} <= members:
        read = (*model.PARSED, *_MARKUP)
        cls.DOCLING_ONLY_EXTENSIONS = [e for e in cls.DOCLING_ONLY_EXTENSIONS if e not in read]
        cls.VALID_EXTENSIONS = list(dict.fromkeys([*cls.VALID_EXTENSIONS, *read]))
        cls.SUPPORTED_BUNDLE_EXTENSIONS = property(_unpacked_by_langflow)
        if "aprocess_files" in members:
            wrap(cls, "aprocess_files", _check_files_async)
        else:
            wrap(cls, "process_files", _check_files)
        wrap(cls, DOCLING, _raise_error)


@lru_cache(maxsize=1024)
def _prepared(_path: str) -> dict[str, float]:
    return {"until": 0.0}


async def prepare_attachments(call: Call) -> Any:
    """Parse a new message's attachments into the cache, because a model's component reads them on the event loop."""
    message, now = await call(), time.monotonic()
    files = [f for f in message.files or () if isinstance(f, str) and type_of(f) in model.PARSED]
    # LangFlow creates each message several times.
    if files := [file for file in files if _prepared(file)["until"] < now]:
        convert = message.model_copy(update={"files": files}).get_file_content_dicts
        await asyncio.wrap_future(reader().threads.submit(copy_context().run, convert))
        for file in files:
            _prepared(file)["until"] = now + _PREPARED_SECONDS
    return message


def mark_attachments(call: Call, self: Any) -> Any:
    """Tell the model of each document that LangFlow has skipped."""
    parts = call()
    for name in (Path(file).name for file in self.files or () if isinstance(file, str)):
        is_image = (mimetypes.guess_type(name)[0] or "").startswith("image/")
        if not (is_image or any(p.get("text", "").startswith(f"File '{name}'") for p in parts)):
            reason = (
                "it is missing, larger than 50 MiB or of an unknown type, or the server is busy."
            )
            parts.append({"type": "text", "text": model.mark(name, reason)})
    return parts


async def _forget(owner: Owner) -> None:
    await asyncio.wrap_future(reader().threads.submit(reader().cache.forget, owner))


async def forget_file(call: Call, flow_id: str, file_name: str) -> Any:
    """`flow_id` is a user's or a flow's folder."""
    result = await call()
    await _forget(Owner(str(flow_id), file_name))
    return result


async def forget_folder(call: Call, namespace: str) -> Any:
    """This is how LangFlow erases a person's files."""
    result = await call()
    await _forget(Owner(str(namespace)))
    return result
