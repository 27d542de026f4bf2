"""Read a CSV file as a table. CleverCSV finds its separator."""

import csv
import io
import re
from typing import Any

from clevercsv import Detector

from langflow_ha.inside.documents import tables
from langflow_ha.inside.documents.model import LIMITS, Budget, UnreadableError

SAMPLE = 20_000
# A leading zero, a plus sign or more digits than a float holds make an identifier.
_WHOLE = re.compile(r"-?(0|[1-9][0-9]{0,14})")
_NUMBER = {
    sign: re.compile(rf"{_WHOLE.pattern}([{sign}][0-9]+)?([eE][+-][0-9]{{1,2}})?") for sign in ".,"
}
_MISSING = ("NA", "N/A", "n/a", "#N/A", "NaN", "nan", "NULL", "null")
"""Among numbers, these are empty cells. Among words, NA is Namibia."""
_THOUSANDS = re.compile(r"-?[1-9][0-9]{0,2}[.,][0-9]{3}")


def _typed(cells: list[Any], separator: str) -> list[Any]:
    """Convert a column only if all of its values are of one kind, and cannot mean anything else."""
    values = set(cells) - {None, *_MISSING}
    converted: dict[str, Any] = {}
    if all(map(_WHOLE.fullmatch, values)):
        converted = {value: int(value) for value in values}
    elif all(value.lower() in ("true", "false") for value in values):
        converted = {value: value.lower() == "true" for value in values}
    else:
        for sign, number in _NUMBER.items():
            if not all(map(number.fullmatch, values)):
                continue
            # 1.234 is a thousand where the decimal sign is a comma. Such files have another separator.
            signed = [value for value in values if sign in value]
            if (sign, separator) == (".", ",") or not (
                signed and all(map(_THOUSANDS.fullmatch, signed))
            ):
                converted = {value: float(value.replace(",", ".")) for value in values}
    return list(map(converted.get, cells)) if converted else cells


def _rows(text: str, separator: str, budget: Budget) -> list[list[str]]:
    csv.field_size_limit(LIMITS["characters"])
    lines = csv.reader(io.StringIO(text), delimiter=separator, skipinitialspace=True, strict=True)
    rows: list[list[str]] = []
    line, width = 1, 0
    try:
        for cells in lines:
            if any(row := list(map(str.strip, cells))):
                # Shorter rows are filled up later.
                before, width = len(rows) * width, max(width, len(row))
                rows.append(row)
                budget.use("cells", len(rows) * width - before)
            line = lines.line_num + 1
    except csv.Error:
        advice = 'Close it, and write a quote inside a value as "".'
        raise UnreadableError(
            f"a quote in line {line} does not end with its cell. {advice}"
        ) from None
    return rows


def table(text: str, budget: Budget) -> tables.Table:
    """Refuse a row that is longer than the header, because its values may be in the wrong columns."""
    sample = text if len(text) <= SAMPLE else text[:SAMPLE].rpartition("\n")[0] or text[:SAMPLE]
    dialect = Detector().detect(sample, delimiters=[",", ";", "\t", "|"])
    separator = (dialect and dialect.delimiter) or ","
    if not (rows := _rows(text, separator, budget)):
        raise UnreadableError("its cells are empty.")
    index = tables.header_index(rows)
    if (width := len(rows[index])) == 1:
        # The separator that was found is part of the only column's values, as in 1,50.
        rows = [[separator.join(row)] for row in rows]
    for row in rows[index:]:
        if any(row[width:]):
            raise UnreadableError(
                f"the row that begins with {row[0][:40]!r} has {len(row)} cells, but the header has"
                f" {width}. Put quotes around each value that contains {separator!r}."
            )
    found = tables.of_rows(rows)
    found["columns"] = {name: _typed(cells, separator) for name, cells in found["columns"].items()}
    return found
