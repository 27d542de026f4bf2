from __future__ import annotations

from importlib import import_module

import pytest
from langflow_ha.cli import GROUPS, SUBCOMMANDS, app
from typer.testing import CliRunner


@pytest.mark.parametrize(
    "module", [f"langflow_ha.{m}" for task in GROUPS.values() for m in task.values()]
)
def test_every_sub_command_can_be_imported(module: str) -> None:
    assert import_module(module).app is not None


def test_help_lists_every_sub_command() -> None:
    result = CliRunner().invoke(app, ["--help"])
    assert result.exit_code == 0
    assert all(name in result.output for name in SUBCOMMANDS)


def test_unknown_lab_fails_and_suggests_lab_list() -> None:
    result = CliRunner().invoke(app, ["lab", "info", "--name", "no-such-lab"])
    assert result.exit_code == 1
    assert "langflow-ha lab list" in result.output
