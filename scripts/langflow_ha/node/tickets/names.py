"""Find users, teams, projects and flows by name or ID."""

from __future__ import annotations

from itertools import chain, count
from pathlib import PurePosixPath
from typing import Any

Row = dict[str, Any]
_OWNED = """
SELECT t.id::text, t.name || ' of ' || u.username AS name FROM {} t JOIN "user" u ON u.id = t.user_id
WHERE %(name)s IN (t.id::text, t.name) AND %(owner)s IN ('', u.id::text)
"""
_QUERIES = {
    "user": 'SELECT id::text, username AS name FROM "user" WHERE lower(%(name)s) IN (id::text, lower(username))',
    "team": "SELECT id::text, adom_name AS name FROM authz_team WHERE %(name)s IN (id::text, adom_name)",
    "project": _OWNED.format("folder"),
    "flow": _OWNED.format("flow"),
}
_HINTS = {
    "user": "`users list` shows them",
    "team": "`teams create` makes one",
    "flow": "`flows list` shows them",
}


class RefusedError(Exception):
    """The message says why, and what to do. Nothing was changed."""


class UnknownError(RefusedError):
    """Nothing has that name."""


def rows(cursor: Any, statement: str, **values: object) -> list[Row]:
    """Execute a statement, and return its rows by column."""
    cursor.execute(statement, values)
    columns = [column.name for column in cursor.description or ()]
    return [dict(zip(columns, row, strict=True)) for row in cursor] if columns else []


def find(cursor: Any, kind: str, name: str, owner: str = "") -> Row:
    """Return the `id` and the `name`, or raise RefusedError. Several users can have a project or flow of one name."""
    owner_id = owner and find(cursor, "user", owner)["id"]
    found = rows(cursor, _QUERIES[kind], name=name, owner=owner_id)
    if not found:
        hint = _HINTS.get(kind, "give its exact name, or its ID")
        raise UnknownError(f"there is no {kind} {name!r}{f' of {owner}' * bool(owner)}; {hint}")
    if len(found) > 1:
        some = ", ".join(f"{each['name']} ({each['id']})" for each in found[:5])
        raise RefusedError(
            f"{len(found)} {kind}s match {name!r}, such as {some}; give --owner or the ID"
        )
    return found[0]


def optional_id(cursor: Any, kind: str, name: str, owner: str = "") -> str | None:
    """Return the ID for a filter, which is off without a name."""
    return str(find(cursor, kind, name, owner)["id"]) if name else None


def taken_names(cursor: Any, table: str, user: str, column: str = "name") -> set[str]:
    """Return the names that a user has in a table, which allows each once."""
    statement = f"SELECT {column} AS name FROM {table} WHERE user_id = %(user)s"  # noqa: S608 - constants
    return {row["name"] for row in rows(cursor, statement, user=user)}


def claim_name(name: str, taken: set[str], mark: str, form: str = "{} ({})") -> str:
    """Return `name`, or if it is taken the first free one with a mark, and add it to `taken`."""
    marks = chain([mark], (f"{mark}-{number}" for number in count(2)))
    names = chain([name], (form.format(name, each) for each in marks))
    taken.add(free := next(each for each in names if each not in taken))
    return free


def claim_file_name(name: str, taken: set[str], mark: str) -> tuple[str, str]:
    """Return a file's free name without and with its extension. `taken` has the former, as LangFlow's table does."""
    stem = claim_name(PurePosixPath(name).stem, taken, mark)
    return stem, stem + PurePosixPath(name).suffix
