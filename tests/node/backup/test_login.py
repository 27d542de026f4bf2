"""The backup tool's login in each database, and its handling of names that the application's owner controls."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.node.backup import checksums, create
from langflow_ha.node.backup.catalog import Catalog
from langflow_ha.node.backup.postgres import live
from langflow_ha.node.backup.shell import Done

from tests.support.backup import configured

HOSTILE = "x$t$ \\! touch /tmp/owned #"
FLOW = "11111111-1111-1111-1111-111111111111"


class Databases:
    """Two application databases whose owner answers every query with a psql command."""

    def __init__(self) -> None:
        self.logins: set[tuple[str, str]] = set()
        self.scripts: list[str] = []

    def __call__(self, argv: Sequence[str], *, stdin: str = "", **more: Any) -> Done:
        if argv[0] != "psql":
            return Done(0, "[]", "")
        options = dict(word.lstrip("-").split("=", 1) for word in argv if "=" in word)
        self.logins.add((options["dbname"], options["username"]))
        self.scripts.append(stdin)
        own = options["dbname"] == "postgres"
        if each_line := more.get("each_line"):
            each_line(HOSTILE)
        return Done(0, "langflow\nlangflow_kb\n" if own else f"{HOSTILE}|1:1\n", "")


def _flows(catalog: Catalog) -> None:
    with pytest.raises(ValueError, match="Expecting value"):
        create.make(catalog, "flows")


@pytest.mark.parametrize(
    "work",
    [
        pytest.param(_flows, id="flows"),
        pytest.param(
            lambda catalog: create.schema_revision(
                live(catalog.config.database, catalog.run), "langflow"
            ),
            id="schema",
        ),
        pytest.param(
            lambda catalog: checksums.now(live(catalog.config.database, catalog.run)), id="figures"
        ),
    ],
)
def test_the_superuser_never_connects_to_an_application_database(
    tmp_path: Path, work: Callable[[Catalog], Any]
) -> None:
    """Code that the owner planted there would run with the superuser's privileges."""
    run = Databases()
    work(Catalog(configured(tmp_path), run))
    assert {login for name, login in run.logins if name == "postgres"} <= {"postgres"}
    assert {login for name, login in run.logins if name != "postgres"} == {"langflow_b"}
    assert not any(HOSTILE in script for script in run.scripts), "psql would run it as postgres"
