"""Tables are not truncated to 80 columns when the output is not a terminal."""

import io
import sys

import pytest
from langflow_ha.controller import terminal


@pytest.fixture(autouse=True)
def a_log(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("COLUMNS", raising=False)
    monkeypatch.setattr(sys, "stdout", io.StringIO())


def test_output_that_is_not_a_terminal_uses_the_log_width() -> None:
    assert terminal.console().width == terminal.LOG_COLUMNS


def test_a_wider_table_widens_the_console() -> None:
    assert terminal.console(200).width == 200


def test_the_columns_variable_sets_the_width(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("COLUMNS", "60")
    assert terminal.console().width == 60
