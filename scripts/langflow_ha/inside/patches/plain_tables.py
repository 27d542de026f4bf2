"""Write a table as Markdown with the values that it holds.

LangFlow uses tabulate, which turns the text 01067 into 1067, and 1234567.89 into 1.23457e+06. It also takes many
seconds of the event loop for a large table.
"""

import re
from importlib import import_module
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

PADDED = 80
"""One long cell must not widen every row."""
_SPECIAL = re.compile(r"[\r\n|]")


def _escaped(text: str, *, clean: bool) -> str:
    lines = re.split(r"\r\n?|\n", text.strip("\r\n").replace("|", "\\|"))
    return "<br/>".join(filter(None, lines) if clean else lines)


def _column(name: object, values: Any, *, clean: bool) -> list[str]:
    """Return the head, the rule and the cells, all of one width."""
    kind = values.dtype.kind
    if kind == "f":
        cells = [f"{value:.15g}" for value in values.tolist()]
    else:
        cells = values.astype(str).tolist() if kind == "M" else list(map(str, values.tolist()))
    cells = [
        "" if absent else cell for cell, absent in zip(cells, values.isna().tolist(), strict=True)
    ]
    if _SPECIAL.search("".join(cells := [str(name), *cells])):
        cells = [_escaped(cell, clean=clean) for cell in cells]
    width = min(max(len(cells[0]) + 2, *map(len, cells)), PADDED)
    pad, rule = (str.rjust, "{}:") if kind in "iuf" else (str.ljust, ":{}")
    head, *body = (f" {pad(cell, width)} " for cell in cells)
    return [head, rule.format("-" * (width + 1)), *body]


def markdown(table: Any, *, clean: bool) -> str:
    """`clean` drops the empty rows, and the empty lines in a cell."""
    table = table.dropna(how="all") if clean else table
    columns = [_column(name, values, clean=clean) for name, values in table.items()]
    return "\n".join(f"|{'|'.join(row)}|" for row in zip(*columns, strict=True))


def convert(call: Call, data: Any, clean_data: bool) -> Any:
    """Chat Output and Parser use this."""
    is_table = isinstance(data, import_module("lfx.schema.dataframe").DataFrame)
    return markdown(data, clean=clean_data) if is_table else call()


def to_message(_call: Call, self: Any) -> Any:
    """Type Convert uses this."""
    return import_module("lfx.schema.message").Message(text=markdown(self, clean=True))


REASON = "A table as text would lose leading zeros, and all but six digits of a number."
PATCHES = [
    Patch(
        target="lfx.helpers.data",
        wraps={"safe_convert": convert},
        needs=("lfx.schema.dataframe:DataFrame",),
        kind="convenience",
        reason=REASON,
    ),
    Patch(
        target="lfx.schema.dataframe",
        wraps={"Table.to_message": to_message},
        needs=("lfx.schema.message:Message",),
        kind="convenience",
        reason=REASON,
    ),
]
