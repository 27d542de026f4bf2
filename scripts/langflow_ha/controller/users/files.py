"""Read accounts from a CSV file as spreadsheets and directory exports write it."""

from __future__ import annotations

import codecs
import csv
import io
import re
import unicodedata
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Annotated

import typer

from langflow_ha.controller.users import accounts
from langflow_ha.controller.users.accounts import BadInput

NAME_COLUMNS = ("username", "login", "email", "emailaddress", "mail")
"""In order of preference. Not "user", which is also a value of role columns."""
DELIMITERS = ",;\t|"
ColumnOption = Annotated[
    str, typer.Option(help="Title of the column with the user names, if it is not found.")
]


@dataclass(frozen=True)
class Sheet:
    """The accounts of a file."""

    passwords: dict[str, str]
    """By user name; "" where the file has none."""
    used: list[str]
    ignored: list[str]
    """Column titles."""
    members: list[tuple[str, str]]
    """Each is a team and a user."""


@contextmanager
def reading(source: str) -> Iterator[None]:
    """Print what is wrong with an input, and exit with code 2."""
    try:
        yield
    except BadInput as error:
        for line in str(error).splitlines():
            typer.secho(f"error: {source}: {line}", fg="red", err=True)
        typer.echo("Nothing was changed.", err=True)
        raise typer.Exit(2) from None


def decode(data: bytes) -> str:
    """Return the text of a file in UTF-8, UTF-16 or Windows-1252."""
    if data.startswith((b"PK\x03\x04", b"\xd0\xcf\x11\xe0")):
        raise BadInput("it is a workbook; save it as CSV UTF-8")
    wide = data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE))
    for encoding in ("utf-16",) if wide else ("utf-8-sig", "cp1252"):
        try:
            text = data.decode(encoding)
        except UnicodeError:
            continue
        if "\0" not in text:
            return text.removesuffix("\x1a")
    raise BadInput("its encoding is unknown; save it as UTF-8")


def _key(title: str) -> str:
    return re.sub(r"[\W_]", "", unicodedata.normalize("NFC", title)).casefold()


def _rows(text: str, delimiter: str, *, strict: bool) -> Iterator[tuple[int, list[str]]]:
    """Yield the rows that have content, each with its line number."""
    lines = io.StringIO(text, newline="")
    reader = csv.reader(lines, delimiter=delimiter, skipinitialspace=True, strict=strict)
    try:
        for row in reader:
            if any(cell.strip() for cell in row):
                yield reader.line_num, row
    except csv.Error as error:
        raise BadInput(f"line {reader.line_num}: {error}; check the quotation marks") from None


def _header(text: str, wanted: Sequence[str]) -> tuple[int, str, list[str]]:
    """Return the header's line, the delimiter and the titles. Of several candidates, the first with the most titles wins."""
    found = [
        (line, delimiter, [cell.strip() for cell in row])
        for delimiter in DELIMITERS
        for line, row in _rows(text, delimiter, strict=False)
        if any(_key(cell) in wanted for cell in row)
    ]
    if not found:
        raise BadInput(
            f"no column is titled {' or '.join(wanted)}; add a header row, or name the column with --column"
        )
    return min(found, key=lambda header: (-sum(map(bool, header[2])), header[0]))


def _column(titles: Sequence[str], wanted: Sequence[str]) -> int | None:
    for key in wanted:
        found = [index for index, title in enumerate(titles) if _key(title) == key]
        if len(found) > 1:
            raise BadInput(f"two columns are titled {titles[found[0]]!r}; rename one")
        if found:
            return found[0]
    return None


def _scan(
    data: bytes, column: str, more: Sequence[Sequence[str]], take: Callable[..., None]
) -> tuple[list[str], list[str]]:
    """Call `take` with each row's line, user name and `more` cells. Return the used and the other titles."""
    text, wanted = decode(data), (_key(column),) if column else NAME_COLUMNS
    start, delimiter, titles = _header(text, wanted)
    columns = [_column(titles, keys) for keys in (wanted, *more)]
    width = max(index for index, title in enumerate(titles, 1) if title)
    errors, empty = [], True
    for line, row in _rows(text, delimiter, strict=True):
        if line <= start or [cell.strip() for cell in row] == titles:
            continue
        name, *cells = (row[i] if i is not None and i < len(row) else "" for i in columns)
        empty = False
        try:
            if any(cell.strip() for cell in row[width:]):
                raise BadInput(
                    f"it has more cells than the header; quote a value with {delimiter!r}"
                )
            take(line, accounts.username(name), *cells)
        except BadInput as error:
            errors.append(f"line {line}: {error}")
    if errors or empty:
        raise BadInput("\n".join(errors) or "it has no row below the header")
    used = [titles[index] for index in columns if index is not None]
    return used, [title for index, title in enumerate(titles) if title and index not in columns]


def read(data: bytes, column: str = "") -> Sheet:
    """Return the file's accounts, or raise BadInput with every bad line."""
    found: dict[str, tuple[int, str, str]] = {}
    members: set[tuple[str, str]] = set()

    def take(line: int, name: str, password: str, teams: str) -> None:
        account = name, password.strip() and accounts.password(password)
        first = found.setdefault(name.lower(), (line, *account))
        if first[1:] != account:
            raise BadInput(f"{name} differs from line {first[0]}; remove one of them")
        named = filter(str.strip, re.split(r"[,;|\r\n]", teams))
        members.update((accounts.team(team), name) for team in named)

    titles = _scan(data, column, [("password",), ("teams", "team")], take)
    return Sheet({name: password for _, name, password in found.values()}, *titles, sorted(members))


def identities(data: bytes, column: str, identity_column: str) -> list[tuple[str, str]]:
    """Return each user with the provider's ID, or raise BadInput with every bad line."""
    found: dict[str, tuple[int, str]] = {}

    def take(line: int, name: str, identity: str) -> None:
        if not (identity := identity.strip()):
            raise BadInput(
                f"nothing is in a column {identity_column!r}; fill it in, or give --identity-column"
            )
        if (first := found.setdefault(identity, (line, name)))[1] != name:
            raise BadInput(f"line {first[0]} has the same identity; remove one of them")

    _scan(data, column, [(_key(identity_column),)], take)
    return [(name, identity) for identity, (_, name) in found.items()]
