"""The superuser runs no code that the owner of an application's database planted there."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import yaml
from langflow_ha import ROOT

MODULES = "community.postgresql."


def sessions(tasks: Any, environment: dict[str, str]) -> Iterator[tuple[str, str, str]]:
    """Yield name, database and PGOPTIONS of each task that talks to PostgreSQL, those in blocks too."""
    for task in tasks or ():
        inherited = environment | (
            task["environment"] if isinstance(task.get("environment"), dict) else {}
        )
        yield from sessions(task.get("block"), inherited)
        for module in (key for key in task if key.startswith(MODULES)):
            database = str(task[module].get("login_db", "postgres"))
            yield task["name"], database, inherited.get("PGOPTIONS", "")


def test_search_path_is_pg_catalog_outside_the_postgres_database() -> None:
    found = [
        session
        for file in ROOT.glob("roles/*/tasks/*.yml")
        for session in sessions(yaml.safe_load(file.read_text("utf-8")), {})
    ]
    elsewhere = [session for session in found if session[1] != "postgres"]
    assert elsewhere, "found no task that connects to an application database"
    assert [s for s in elsewhere if "search_path=pg_catalog" not in s[2].split()] == []
