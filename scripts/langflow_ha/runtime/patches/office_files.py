"""Let Read File read workbooks, and fail where it would return an error or a file's bytes as its text."""

import asyncio
import csv
import io
from collections.abc import Iterable
from contextlib import closing
from importlib import import_module
from importlib.util import find_spec
from pathlib import PurePath
from typing import Any

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call, wrap

COMPONENT = "lfx.components.files_and_knowledge.file:FileComponent"
PARSE = "_process_docling_subprocess_impl"
NO_DOCLING = (
    "Docling, which this site does not have. An operator can add langflow[docling] to langflow_extra_requirements."
    " Without Advanced Parser, Read File reads .xlsx, .docx, .pdf, .csv and text files."
)


def cells(workbook: bytes) -> str:
    """Return each sheet as its title and CSV. A formula gives the value that was saved with it."""
    text = io.StringIO()
    load = import_module("openpyxl").load_workbook
    with closing(load(io.BytesIO(workbook), read_only=True, data_only=True)) as book:
        for sheet in book.worksheets:
            # Some programs store a wrong size, which would cut the sheet off.
            sheet.reset_dimensions()
            rows = (row for row in sheet.values if any(cell is not None for cell in row))
            text.write(f"## {sheet.title}\n")
            csv.writer(text, lineterminator="\n").writerows(rows)
            text.write("\n")
    return text.getvalue().rstrip("\n")


async def read_workbook(path: str) -> str:
    """Parse in a thread."""
    from lfx.base.data.utils import read_file_bytes

    return await asyncio.to_thread(cells, await read_file_bytes(path))


def reader_of(path: str) -> Any:
    """LangFlow decodes as text whatever does not end in lower-case .pdf or .docx."""
    from lfx.base.data.utils import parse_pdf_to_text_async, read_docx_file_async

    readers = {
        ".xlsx": read_workbook,
        ".pdf": parse_pdf_to_text_async,
        ".docx": read_docx_file_async,
    }
    suffix = PurePath(path).suffix
    return None if suffix in (".pdf", ".docx") else readers.get(suffix.lower())


async def parse_async(call: Call, file_path: str, silent_errors: bool) -> Any:
    """Read the files for which LangFlow would choose the wrong reader."""
    from lfx.base.data.utils import Data

    if not (read := reader_of(file_path)):
        return await call()
    try:
        return Data(data={"file_path": file_path, "text": await read(file_path)})
    except Exception as error:
        if silent_errors:
            return None
        raise ValueError(f"Error loading file {file_path}: {error}") from error


def parse(call: Call, file_path: str, silent_errors: bool) -> Any:
    """The same for callers in a thread."""
    from lfx.base.data.utils import run_until_complete

    if not reader_of(file_path):
        return call()
    return run_until_complete(parse_async(call, file_path, silent_errors))


def check_files(call: Call, self: Any, file_list: Iterable[Any]) -> Any:
    """Refuse what the component cannot parse on this site."""
    names = [file.path.name for file in file_list]
    only = [n for n in names if n.rpartition(".")[2].lower() in self.DOCLING_ONLY_EXTENSIONS]
    # LangFlow ignores Advanced Parser if Docling does not know the type of one file.
    unknown = [name for name in names if not self._is_docling_compatible(name)]
    if (only or (self.advanced_mode and not unknown)) and not find_spec("docling"):
        raise ValueError(f"{only[0] if only else 'Advanced Parser'} needs {NO_DOCLING}")
    if only and unknown:
        raise ValueError(f"{only[0]} needs Advanced Parser, which cannot read {unknown[0]}.")
    return call()


async def check_files_async(call: Call, self: Any, file_list: Iterable[Any]) -> Any:
    """Since LangFlow 1.13, process_files only calls a coroutine."""
    return await check_files(call, self, file_list)


def raise_error(call: Call, self: Any) -> Any:
    """Docling's failures come back as data."""
    result = call()
    if result is not None and "error" in result.data and not self.silent_errors:
        raise ValueError(f"Advanced Parser failed: {result.data['error']}")
    return result


def wrap_component(call: Call, cls: Any) -> None:
    """LangFlow builds a new class from each flow's source text, so Read File is recognized by its members."""
    call()
    if {"DOCLING_ONLY_EXTENSIONS", "_is_docling_compatible", PARSE} <= vars(cls).keys():
        cls.DOCLING_ONLY_EXTENSIONS = [e for e in cls.DOCLING_ONLY_EXTENSIONS if e != "xlsx"]
        if "aprocess_files" in vars(cls):
            wrap(cls, "aprocess_files", check_files_async)
        else:
            wrap(cls, "process_files", check_files)
        wrap(cls, PARSE, raise_error)


PATCHES = [
    Patch(
        target="lfx.base.data.utils",
        wraps={"parse_text_file_to_data": parse, "parse_text_file_to_data_async": parse_async},
        needs=(
            "parse_pdf_to_text_async",
            "read_docx_file_async",
            "read_file_bytes",
            "run_until_complete",
            "Data",
        ),
        kind="convenience",
        reason="Read File would refuse a workbook, and return the bytes of REPORT.PDF as text.",
    ),
    Patch(
        target="lfx.custom.custom_component.component",
        wraps={"Component.__init_subclass__": wrap_component},
        needs=(
            f"{COMPONENT}.DOCLING_ONLY_EXTENSIONS",
            f"{COMPONENT}.process_files(file_list)",
            f"{COMPONENT}._is_docling_compatible",
            f"{COMPONENT}.{PARSE}",
        ),
        kind="convenience",
        reason="A run with Advanced Parser would succeed with an error message as the file's text.",
    ),
]
