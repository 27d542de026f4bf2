"""Compare LangFlow's rows of files with a listing of its storage, and report those without content."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping

ROWS = """SELECT json_build_array(u.username::text, f.user_id::text, f.path::text)
    FROM file f JOIN "user" u ON u.id = f.user_id WHERE u.username IS NOT NULL AND f.path IS NOT NULL"""
SETTINGS = "SET statement_timeout = '60s'; SET client_encoding = 'UTF8'"


def location(user_id: str, path: str) -> str:
    """Return where LangFlow looks for a row's file. From 1.13.1 on, new files are under `user-ID/`."""
    directory = f"user-{user_id}" if path.startswith(f"user-{user_id}/") else user_id
    return f"{directory}/{path.rpartition('/')[2]}"


def without_file(
    rows: Callable[[], Iterable[str | bytes]], paths: Callable[[], Iterable[str]]
) -> dict[str, list[str]]:
    """Return the names of the missing files by user, given the output of `ROWS` and the storage's listing."""

    def located() -> set[tuple[str, str]]:
        return {(user, location(id_, path)) for user, id_, path in map(json.loads, rows())}

    before = located()
    # Without the bucket's prefix.
    stored = {"/".join(path.split("/")[-2:]) for path in paths()}
    found: dict[str, list[str]] = {}
    # Users upload and delete files during the listing, so a row must exist before and after it.
    for user, path in sorted(before & located()):
        if path not in stored:
            found.setdefault(user, []).append(path.partition("/")[2])
    return found


def lines(
    files: Mapping[str, Mapping[str, list[str]]],
    errors: Mapping[str, str],
    advice: str,
    shown: int | None,
) -> Iterator[str]:
    """Yield the report for people, with up to `shown` names for each user. Both mappings have the tenant as their key."""
    if count := sum(len(names) for users in files.values() for names in users.values()):
        yield f"Missing files: {count}. {advice}"
    elif not errors:
        yield "No file is missing."
    for tenant, users in files.items():
        for user, names in users.items():
            more = f" and {len(names) - shown} more" if shown and names[shown:] else ""
            owner = f"{user!r} of tenant {tenant}" if tenant else repr(user)
            yield f"User {owner}: {', '.join(map(repr, names[:shown]))}{more}"
    for tenant, error in errors.items():
        yield f"The missing files{f' of tenant {tenant}' if tenant else ''} are unknown: {error}"
