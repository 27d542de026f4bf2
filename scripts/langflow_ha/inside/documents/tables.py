"""Find a table's header, and name its columns."""

from itertools import zip_longest
from typing import Any, TypedDict

from langflow_ha.inside.documents.model import UnreadableError

FIRST_ROWS = 20
"""The header is one of these."""


class Table(TypedDict):
    """An empty cell is None. `notes` say what the table lacks of the file."""

    columns: dict[str, list[Any]]
    notes: list[str]


def filled(row: list[Any]) -> int:
    """Count the cells that have a value."""
    return len(row) - row.count("")


def header_index(rows: list[list[Any]]) -> int:
    """Skip the titles above a table: they fill at most half of its columns, and are followed by a row of names."""
    width = max(map(filled, rows[:FIRST_ROWS]))
    index = next(index for index, row in enumerate(rows) if filled(row) > width / 2)
    is_names = all(
        isinstance(cell, str) and (not cell or any(map(str.isalpha, cell))) for cell in rows[index]
    )
    # Names may be years, but then the title is a single cell above a wider table.
    is_title = width > 2 and all(filled(row) == 1 for row in rows[:index])
    return index if is_names or is_title else 0


def of_rows(rows: list[list[Any]]) -> Table:
    """Drop the empty rows and columns. Missing and repeated names get the names that pandas gives them."""
    if not (rows := list(filter(filled, rows))):
        raise UnreadableError("its cells are empty.")
    index = header_index(rows)
    columns: dict[str, list[Any]] = {}
    for number, (head, *cells) in enumerate(zip_longest(*rows[index:], fillvalue="")):
        if head != "" or filled(cells):
            name = first = str(head) or f"Unnamed: {number}"
            repeats = 0
            while name in columns:
                name = f"{first}.{(repeats := repeats + 1)}"
            columns[name] = [None if cell == "" else cell for cell in cells]
    titles = (" ".join(str(cell) for cell in row if cell != "") for row in rows[:index])
    return {"columns": columns, "notes": [f"Above the table: {title}" for title in titles]}
