from __future__ import annotations

import asyncio
import json
from pathlib import Path
from typing import Any

import pytest
from langflow_ha.controller.backup import cli
from langflow_ha.controller.backup.gather import NoAnswer, ask
from langflow_ha.controller.backup.render import page, size, when
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Completed, RemoteError
from langflow_ha.node.cluster_status.words import age
from rich.console import Console
from typer.testing import CliRunner

AT = 1795561936.0
BACKUP = {
    "kind": "database",
    "label": "20261124-231205F",
    "at": AT - 7200,
    "size": 45327971,
    "stored": 8912896,
    "type": "full",
    "seconds": 4.0,
}


def backup_list(**changes: Any) -> dict[str, Any]:
    return {
        "at": AT,
        "states": [],
        "problems": [],
        "complaints": [],
        "backups": [BACKUP],
        "proof": {},
    } | changes


def site(*groups: str) -> Site:
    nodes = tuple(
        Node(f"n{i}", f"198.18.50.1{i}", "", frozenset({group}), ("ssh",), sudo=False)
        for i, group in enumerate(groups, start=1)
    )
    return Site("blue", Path(), nodes, "", "", "", None, "", {}, False, "", None)


class FakeRemote:
    """Returns the response configured for each node name, or raises RemoteError if it is None."""

    def __init__(self, **answers: Completed | None) -> None:
        self.answers = answers
        self.queried: list[str] = []

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        self.queried.append(node.name)
        answer = self.answers[node.name]
        if answer is None:
            raise RemoteError("no answer within 120 s")
        return answer


def test_the_first_database_node_that_responds_is_used() -> None:
    remote = FakeRemote(n2=None, n3=Completed(0, json.dumps(backup_list()), ""))
    where = site("langflow", "postgresql", "postgresql", "postgresql")
    node, answer = asyncio.run(ask(where, remote))  # type: ignore[arg-type]
    assert (node, answer["at"]) == ("n3", AT)
    assert remote.queried == ["n2", "n3"]


def test_error_names_each_node_when_none_returns_a_backup_list() -> None:
    remote = FakeRemote(n1=None, n2=Completed(127, "", "command not found"))
    with pytest.raises(NoAnswer, match=r"n1: no answer.*n2: makes no backups; set backup_target"):
        asyncio.run(ask(site("postgresql", "postgresql"), remote))  # type: ignore[arg-type]


def shown(**changes: Any) -> str:
    console = Console(width=120, highlight=False)
    with console.capture() as capture:
        console.print(page(backup_list(**changes), "n1"))
    return capture.get()


def test_page_shows_backups_restore_test_and_problems() -> None:
    text = shown(
        proof={"passed": True, "at": AT - 86400 * 3, "backup": "x", "bytes": 1, "seconds": 6.1}
    )
    assert (
        "database full  20261124-231205F  2026-11-24 21:12:16+00:00  2 h  43.2 MiB  8.5 MiB  4 s"
        in text
    )
    assert "last restore test here: passed 3 days ago" in text
    assert "every backup is recent" in text
    unmade = {"passed": False, "at": AT - 7200, "backup": "", "differences": ["no room"]}
    assert "last restore test here: FAILED 2 h ago, no room" in shown(proof=unmade)
    bad = shown(complaints=["there is no backup of the files"])
    assert "wrong: there is no backup of the files" in bad
    assert "every backup is recent" not in bad


@pytest.mark.parametrize(("problems", "code"), [([], 0), (["x"], 1)])
def test_exit_code_is_1_only_when_there_are_problems(
    monkeypatch: pytest.MonkeyPatch, problems: list[str], code: int
) -> None:
    async def answer(*_: object) -> tuple[str, dict[str, Any]]:
        return "n1", backup_list(problems=problems)

    monkeypatch.setattr(cli, "site_or_exit", lambda *_: site("postgresql"))
    monkeypatch.setattr(cli, "ask", answer)
    result = CliRunner().invoke(cli.app, ["list", "--json"])
    assert result.exit_code == code
    assert json.loads(result.output)["node"] == "n1"


def test_exit_code_is_2_when_no_node_responds(monkeypatch: pytest.MonkeyPatch) -> None:
    async def answer(*_: object) -> tuple[str, dict[str, Any]]:
        raise NoAnswer("n1: makes no backups")

    monkeypatch.setattr(cli, "site_or_exit", lambda *_: site("postgresql"))
    monkeypatch.setattr(cli, "ask", answer)
    assert CliRunner().invoke(cli.app, ["list"]).exit_code == 2


def test_sizes_ages_and_times_are_human_readable() -> None:
    assert [size(0), size(1023), size(2**20), size(5 * 2**40)] == [
        "0 B",
        "1023 B",
        "1.0 MiB",
        "5.0 TiB",
    ]
    assert [age(90), age(3 * 3600), age(72 * 3600)] == ["2 min", "3 h", "3 days"]
    assert when(0) == "1970-01-01 00:00:00+00:00"
