"""Console output of the controller's commands."""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager

import typer
from rich.console import Console

# A pipe or a log has no width, so rich would assume 80 columns and truncate the tables.
LOG_COLUMNS = 120


def console(fewest_columns: int = 0) -> Console:
    """Return a console as wide as the terminal, or 120 columns for a log, and at least `fewest_columns` wide."""
    found = Console(highlight=False)
    if not found.is_terminal and "COLUMNS" not in os.environ:
        found.width = LOG_COLUMNS
    found.width = max(found.width, fewest_columns)
    return found


def printable(text: str) -> str:
    """Users choose names, so no escape sequence in one may take effect."""
    return "".join(filter(str.isprintable, text))


def print_columns(rows: Sequence[Sequence[str]]) -> None:
    """Align the columns. Unlike a rich table, this never wraps or truncates a password or an ID."""
    rows = [list(map(printable, row)) for row in rows]
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        line = "  ".join(map(str.ljust, row, widths)).rstrip()
        # A name that the terminal cannot encode must not lose the passwords.
        typer.echo(line.encode(sys.stdout.encoding, "backslashreplace").decode(sys.stdout.encoding))


def cell(value: object) -> str:
    """Return a JSON value as one line of text."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, list):
        return ", ".join(map(cell, value))
    return "" if value is None else " ".join(str(value).splitlines())


def print_fields(fields: Mapping[str, object]) -> None:
    """Print each name beside its value."""
    print_columns([(name.replace("_", " "), cell(value)) for name, value in fields.items()])


def size(count: float) -> str:
    """Return a number of bytes for people."""
    return f"{count / 2**30:,.1f} GiB" if count >= 2**30 else f"{count / 2**20:,.1f} MiB"


@contextmanager
def progress(text: str, total: int | None = None) -> Iterator[Callable[[int], object]]:
    """Show a bar and the time on standard error, and yield the function that takes the count so far. A log gets lines."""
    if not sys.stderr.isatty():
        yield lambda done: typer.echo(f"{text}: {done} of {total}", err=True)
        return
    from rich import progress as bars

    columns = (bars.TextColumn("{task.description}", markup=False), bars.BarColumn())
    figures = (bars.TaskProgressColumn(), bars.TimeElapsedColumn())
    with bars.Progress(*columns, *figures, console=Console(stderr=True), transient=True) as bar:
        task = bar.add_task(text, total=total)
        yield lambda done: bar.update(task, completed=done)
