"""What calamine, which reads a workbook's values, does not report: number formats, errors, missing values and notes."""

import io
import posixpath
import zipfile
from dataclasses import dataclass, field
from functools import cache
from typing import IO
from xml.etree import ElementTree
from xml.parsers import expat

import xlrd
from xlrd.formatting import std_format_strings

from langflow_ha.inside.documents.model import Budget

NO_VALUE = "[formula without a saved value]"
DRAWING = "[The sheet's pictures, charts and text boxes were not read.]"
# These two dates and the currencies look different in each country, so a file does not say how.
_DATES = {14: "yyyy-mm-dd", 22: "yyyy-mm-dd hh:mm"}
_BUILT_IN = {n: code for n, code in std_format_strings.items() if "$" not in code} | _DATES
_PLAIN = ("General", "GENERAL", "@", "")
Place = tuple[int, int]


@dataclass
class Layout:
    """Of one sheet. A place is a row and a column, both from 0."""

    formats: dict[Place, str] = field(default_factory=dict)
    blanks: dict[Place, str] = field(default_factory=dict)
    """What a cell shows if it has no value."""
    notes: list[str] = field(default_factory=list)


def of_xls(content: bytes, budget: Budget) -> dict[str, Layout]:
    """Return each sheet's layout by its name."""
    book = xlrd.open_workbook(
        file_contents=content, formatting_info=True, ragged_rows=True, logfile=io.StringIO()
    )
    own = {number: each.format_str for number, each in book.format_map.items()} | _DATES
    codes = [own.get(style.format_key) or "" for style in book.xf_list]
    layouts = {}
    for sheet in book.sheets():
        budget.use("cells", sheet.nrows * sheet.ncols)
        layouts[sheet.name] = layout = Layout()
        for row, cells in enumerate(sheet.get_rows()):
            for column, cell in enumerate(cells):
                if cell.ctype == xlrd.XL_CELL_ERROR:
                    layout.blanks[row, column] = xlrd.error_text_from_code[cell.value]
                elif cell.value != "" and codes[cell.xf_index] not in _PLAIN:
                    layout.formats[row, column] = codes[cell.xf_index]
        for place, note in sheet.cell_note_map.items():
            layout.notes.append(f"Comment on {xlrd.cellname(*place)}: {note.text}")
    return layouts


@cache
def _column(letters: str) -> int:
    return -1 if not letters else (_column(letters[:-1]) + 1) * 26 + ord(letters[-1]) - ord("A")


def _scan(sheet: IO[bytes], codes: dict[str, str], budget: Budget) -> Layout:
    """Go through a sheet's tags. Most of a large workbook's time is spent here."""
    layout, parser = Layout(), expat.ParserCreate()
    row = column = last_row = last_column = -1
    cell: dict[str, str] = {}

    def error(text: str) -> None:
        layout.blanks[row, column] += text

    def end_of_error(_: str) -> None:
        parser.CharacterDataHandler = parser.EndElementHandler = None

    def start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal row, column, last_row, last_column, cell
        if ":" in tag:
            tag = tag.partition(":")[2]
        if tag == "c":
            cell = attributes
            column = _column(cell["r"].rstrip("0123456789")) if "r" in cell else column + 1
        elif tag == "v" or tag == "is" or (tag == "f" and cell):
            # calamine fills the whole rectangle up to the last value.
            if row > last_row or column > last_column:
                before = (last_row + 1) * (last_column + 1)
                last_row, last_column = max(row, last_row), max(column, last_column)
                budget.use("cells", (last_row + 1) * (last_column + 1) - before)
            if "s" in cell and cell["s"] in codes:
                layout.formats[row, column] = codes[cell["s"]]
            if tag == "f":
                if cell.get("t") != "str":
                    layout.blanks[row, column] = NO_VALUE
            elif cell.get("t") == "e":
                layout.blanks[row, column] = ""
                parser.CharacterDataHandler, parser.EndElementHandler = error, end_of_error
        elif tag == "row":
            row, column = int(attributes.get("r", row + 2)) - 1, -1
        elif tag == "drawing":
            layout.notes.append(DRAWING)
        elif tag == "extLst":
            # The rules that follow have formulas too.
            cell = {}

    parser.StartElementHandler = start
    parser.ParseFile(sheet)
    return layout


class _Package:
    """The parts of an .xlsx file. Only their namespaces differ in Strict Open XML."""

    def __init__(self, file: zipfile.ZipFile) -> None:
        self._file = file
        self._names = {name.replace("\\", "/").lower(): name for name in file.namelist()}

    def open(self, part: str) -> IO[bytes]:
        return self._file.open(self._names[part.lower()])

    def find(self, part: str, path: str) -> list[ElementTree.Element]:
        if part.lower() not in self._names:
            return []
        with self.open(part) as file:
            return ElementTree.parse(file).findall(path)  # noqa: S314 - in the child process, which has limits

    def linked(self, part: str, kind: str) -> dict[str, str]:
        """Return the parts of one kind to which a part refers, by their IDs."""
        folder, name = posixpath.split(part)
        return {
            link.attrib["Id"]: posixpath.normpath(
                posixpath.join("/", folder, link.attrib["Target"])
            ).lstrip("/")
            for link in self.find(posixpath.join(folder, "_rels", f"{name}.rels"), "*")
            if link.attrib["Type"].endswith(f"/{kind}")
        }


def _codes(package: _Package, book: str) -> dict[str, str]:
    """Return the number format of each style that has one."""
    codes = {}
    for part in package.linked(book, "styles").values():
        formats = package.find(part, "{*}numFmts/*")
        known = _BUILT_IN | {int(f.attrib["numFmtId"]): f.get("formatCode", "") for f in formats}
        for number, style in enumerate(package.find(part, "{*}cellXfs/*")):
            codes[str(number)] = known.get(int(style.get("numFmtId", 0)), "")
    return {style: code for style, code in codes.items() if code not in _PLAIN}


def of_xlsx(content: bytes, budget: Budget) -> dict[str, Layout]:
    """Return each worksheet's layout by its name."""
    layouts = {}
    with zipfile.ZipFile(io.BytesIO(content)) as file:
        package = _Package(file)
        book = next(iter(package.linked("", "officeDocument").values()), "xl/workbook.xml")
        codes, parts = _codes(package, book), package.linked(book, "worksheet")
        for sheet in package.find(book, "{*}sheets/*"):
            ids = (value for key, value in sheet.items() if key.endswith("}id"))
            if not (part := parts.get(next(ids, ""))):
                continue
            with package.open(part) as cells:
                layouts[sheet.attrib["name"]] = layout = _scan(cells, codes, budget)
            for comments in package.linked(part, "comments").values():
                for comment in package.find(comments, ".//{*}comment"):
                    words = "".join(piece.text or "" for piece in comment.iterfind(".//{*}t"))
                    layout.notes.append(f"Comment on {comment.get('ref')}: {words}")
    return layouts
