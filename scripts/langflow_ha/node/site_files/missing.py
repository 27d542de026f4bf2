"""Find the files that LangFlow's database names and this site's storage lacks."""

from __future__ import annotations

import json
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import suppress

from langflow_ha.node.site_files.config import Config, Database
from langflow_ha.node.site_files.endpoints import Endpoints
from langflow_ha.node.site_files.passes import FILTER
from langflow_ha.node.site_files.rclone import IncompleteError, Rclone

PSQL = ("/usr/sbin/runuser", "-u", "postgres", "--", "psql")
ROWS = """SELECT json_build_array(u.username::text, f.user_id::text, f.path::text)
    FROM file f JOIN "user" u ON u.id = f.user_id WHERE u.username IS NOT NULL AND f.path IS NOT NULL"""
SHOWN = 10


def location(user_id: str, path: str) -> str:
    """Return where LangFlow looks for a row's file. From 1.13.1 on, new files are under `user-ID/`."""
    directory = f"user-{user_id}" if path.startswith(f"user-{user_id}/") else user_id
    return f"{directory}/{path.rpartition('/')[2]}"


def _rows(database: Database) -> set[tuple[str, str]]:
    """Return each file's user and location."""
    # Not as the superuser, who would run any code that a flow has left in the database.
    login = ("-U", database.login, "-d", database.name)
    settings = "SET statement_timeout = '60s'; SET client_encoding = 'UTF8'"
    command = [*PSQL, "-XAtq", *login, "-c", settings, "-c", ROWS]
    done = subprocess.run(command, capture_output=True, check=False, cwd="/")
    if done.returncode:
        raise IncompleteError(f"psql: {done.stderr.decode(errors='replace').strip()!r}")
    rows = map(json.loads, done.stdout.splitlines())
    return {(user, location(user_id, path)) for user, user_id, path in rows}


def _stored(config: Config, tenant: str) -> set[str]:
    """Return the location of each stored file, without the bucket's prefix."""
    for own in [""] if config.directory else Endpoints(config).alive(config.own.endpoints):
        rclone = Rclone(config, own, "", lambda: "", tenant)
        with suppress(IncompleteError):
            listing = rclone("lsf", "-R", "--files-only", *FILTER, rclone.own)
            return {"/".join(path.split("/")[-2:]) for path in listing.split("\n")}
    raise IncompleteError("this site's storage cannot be listed")


def find(config: Config, database: Database) -> dict[str, list[str]]:
    """Return the names of one LangFlow's missing files by user. Raises `IncompleteError`."""
    before = _rows(database)
    stored = _stored(config.instances()[database.tenant], database.tenant)
    found: dict[str, list[str]] = {}
    # Users upload and delete files during the listing, so a row must exist before and after it.
    for user, path in sorted(before & _rows(database)):
        if path not in stored:
            found.setdefault(user, []).append(path.partition("/")[2])
    return found


def lines(files: Mapping[str, Mapping[str, list[str]]], errors: Mapping[str, str]) -> Iterator[str]:
    """Yield the report for people. Both mappings have the tenant as their key."""
    if count := sum(len(names) for users in files.values() for names in users.values()):
        yield f"Missing files: {count}. The rejoin of the other site saves those that it has."
    elif not errors:
        yield "No file is missing."
    for tenant, users in files.items():
        for user, names in users.items():
            more = f" and {len(names) - SHOWN} more" if names[SHOWN:] else ""
            owner = f"{user!r} of tenant {tenant}" if tenant else repr(user)
            yield f"User {owner}: {', '.join(map(repr, names[:SHOWN]))}{more}"
    for tenant, error in errors.items():
        yield f"The missing files{f' of tenant {tenant}' if tenant else ''} are unknown: {error}"
