"""Read Excel's workbooks with calamine."""

import csv
import io
from collections.abc import Iterator
from datetime import date, datetime, time
from typing import Any, NamedTuple

from python_calamine import SheetVisibleEnum, load_workbook

from langflow_ha.inside.documents import layouts, tables
from langflow_ha.inside.documents.layouts import NO_VALUE, Layout
from langflow_ha.inside.documents.model import Budget, UnreadableError
from langflow_ha.inside.documents.shown import plain, shown

EXACT = 10**15
"""Excel keeps 15 digits."""


class Sheet(NamedTuple):
    """A worksheet or a chart sheet."""

    title: str
    hidden: bool
    rows: list[list[Any]]
    layout: Layout


def _sheets(content: bytes, budget: Budget) -> Iterator[Sheet]:
    found = (layouts.of_xlsx if content.startswith(b"PK") else layouts.of_xls)(content, budget)
    book = load_workbook(io.BytesIO(content))
    for each in book.sheets_metadata:
        hidden = each.visible != SheetVisibleEnum.Visible
        if not (layout := found.get(each.name)):
            yield Sheet(each.name, hidden, [], Layout(notes=[layouts.DRAWING]))
            continue
        rows: list[list[Any]] = book.get_sheet_by_name(each.name).to_python(skip_empty_area=False)
        for (row, column), blank in layout.blanks.items():
            rows += [[] for _ in range(row + 1 - len(rows))]
            rows[row] += [""] * (column + 1 - len(rows[row]))
            if rows[row][column] == "":
                rows[row][column] = blank
        yield Sheet(each.name, hidden, rows, layout)


def _formatted(sheet: Sheet) -> Iterator[tuple[list[Any], int, str]]:
    """Yield the row, column and format of each number or date that has a format."""
    for (row, column), code in sheet.layout.formats.items():
        cells = sheet.rows[row] if row < len(sheet.rows) else []
        if column < len(cells) and not isinstance(cells[column], str | bool):
            yield cells, column, code


def text(content: bytes, budget: Budget) -> str:
    """Return each sheet as its title and CSV, with the cells as the sheet shows them."""
    out, has_value, has_formula = io.StringIO(), False, False
    for sheet in _sheets(content, budget):
        for cells, column, code in _formatted(sheet):
            cells[column] = shown(cells[column], code)
        rows = [row for row in sheet.rows if row.count("") < len(row)]
        has_value = has_value or any(cell not in ("", NO_VALUE) for row in rows for cell in row)
        has_formula = has_formula or bool(rows)
        out.write(f"## {sheet.title}{' (hidden)' * sheet.hidden}\n")
        csv.writer(out, lineterminator="\n").writerows(map(plain, row) for row in rows)
        out.writelines(f"{note}\n" for note in (*sheet.layout.notes, ""))
    if has_value:
        return out.getvalue().rstrip("\n")
    if has_formula:
        raise UnreadableError("its formulas have no saved values. Open it in Excel, and save it.")
    raise UnreadableError("its cells are empty.")


def _typed(value: Any) -> Any:
    """Give the types that pandas gives."""
    if type(value) is str:
        return value.strip()
    if type(value) is float:
        return int(value) if value.is_integer() and abs(value) < EXACT else value
    return datetime.combine(value, time()) if type(value) is date else value


def table(content: bytes, budget: Budget) -> tables.Table:
    """Return the values of the first visible sheet that has any."""
    filled = [sheet for sheet in _sheets(content, budget) if sheet.rows]
    if not filled:
        raise UnreadableError("its cells are empty.")
    sheet = min(filled, key=lambda each: each.hidden)
    # Postcodes and article numbers are often numbers with a format that adds the zeros.
    for cells, column, code in _formatted(sheet):
        if len(code) > 1 and not code.strip("0"):
            cells[column] = shown(cells[column], code)
    found = tables.of_rows([list(map(_typed, row)) for row in sheet.rows])
    if others := [each.title for each in filled if each is not sheet]:
        found["notes"].append(f"Only Raw Content has the other sheets: {', '.join(others)}")
    return found
