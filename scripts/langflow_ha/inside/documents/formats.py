"""Choose the library by a file's type. Each is imported when needed, because every document has a new process."""

import io
import tarfile
import zipfile
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import PurePath
from typing import IO, Any, cast

from langflow_ha.inside.documents import model
from langflow_ha.inside.documents.model import Budget, Request, TooLargeError, UnreadableError

_ENCRYPTED = "EncryptedPackage".encode("utf-16-le")
_COMPOUND_FILE = bytes.fromhex("d0cf11e0")


def _check_package(content: bytes, budget: Budget) -> None:
    """Judge an office file by its table of contents, before anything is unpacked."""
    if content.startswith(_COMPOUND_FILE):
        if _ENCRYPTED in content:
            raise UnreadableError("it has a password. Save a copy without one.")
        return
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        budget.use("bytes when unpacked", sum(part.file_size for part in package.infolist()))


def _members(content: bytes, budget: Budget) -> Iterator[tuple[str, Callable[[], IO[bytes]]]]:
    """Yield an archive's files. Nothing is written to a disk, and no link is followed."""
    if content.startswith(b"PK"):
        _check_package(content, budget)
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            files = [entry for entry in archive.infolist() if not entry.is_dir()]
            budget.use("files", len(files))
            yield from ((entry.filename, partial(archive.open, entry)) for entry in files)
        return
    with tarfile.open(fileobj=io.BytesIO(content)) as tar:
        for member in tar:
            budget.use("bytes when unpacked", member.size)
            if member.isfile():
                budget.use("files", 1)
                yield member.name, cast("Callable[[], IO[bytes]]", partial(tar.extractfile, member))


def _archive(content: bytes, encoding: str | None, budget: Budget) -> list[str]:
    texts, unread = [], []
    for name, open_member in _members(content, budget):
        path = PurePath(name)
        if path.name.startswith(".") or "__MACOSX" in path.parts:
            continue
        try:
            with open_member() as file:
                parts = _texts(file.read(), model.type_of(name), encoding, budget)
            texts += [f"# {name}\n\n{part}" for part in parts]
        except (TooLargeError, MemoryError, ImportError):
            raise
        except Exception as error:  # each library has errors of its own
            unread.append(model.mark(name, _explained(error)))
            texts.append(unread[-1])
    if len(texts) == len(unread):
        raise UnreadableError(f"it has no file with text. {' '.join(unread[:3])}".strip())
    return texts


def _texts(content: bytes, kind: str, encoding: str | None, budget: Budget) -> list[str]:
    if not content:
        raise UnreadableError("it is empty.")
    if kind in model.ARCHIVES:
        return _archive(content, encoding, budget)
    if kind == "pdf":
        from langflow_ha.inside.documents import pdf

        found = pdf.text(content, budget)
    elif kind in model.OFFICE:
        from langflow_ha.inside.documents import office

        _check_package(content, budget)
        found = office.text(content)
    elif kind in model.WORKBOOKS:
        from langflow_ha.inside.documents import workbooks

        _check_package(content, budget)
        found = workbooks.text(content, budget)
    else:
        from langflow_ha.inside.documents.text import decoded

        found = decoded(content, encoding)[0]
    budget.use("characters", len(found))
    return [model.cleaned(found)]


def _table(content: bytes, request: Request, budget: Budget) -> Any:
    if request.type in model.WORKBOOKS:
        from langflow_ha.inside.documents import workbooks

        _check_package(content, budget)
        return workbooks.table(content, budget)
    from langflow_ha.inside.documents import delimited, text

    return delimited.table(text.decoded(content, request.encoding)[0], budget)


def _explained(error: BaseException) -> UnreadableError:
    if isinstance(error, UnreadableError):
        return error
    if isinstance(error, MemoryError):
        return TooLargeError(model.MEMORY)
    said = str(error).partition("\n")[0][:200] or type(error).__name__
    if "encrypted" in said:
        return UnreadableError("it has a password. Save a copy without one.")
    if limit := getattr(error, "limit", None):
        return TooLargeError(f"its format's reader ({limit})")
    return UnreadableError(
        f"it is damaged, or not of the type that its name says ({said}). Open it, and save it again."
    )


def read(content: bytes, request: Request) -> Any:
    """Return a table, or the text of each file. Raises UnreadableError."""
    try:
        if request.table:
            return _table(content, request, Budget())
        return _texts(content, request.type, request.encoding, Budget())
    except ImportError:
        raise
    except Exception as error:  # each library has errors of its own
        raise _explained(error) from None
