"""docs/reference.md matches the argument specs."""

from __future__ import annotations

import re

import pytest
from langflow_ha.controller.preflight.specs import Option, Specs, load_specs, wiring
from langflow_ha.controller.preflight.variables import Variables
from langflow_ha.dev.reference.cli import FILE, app
from langflow_ha.dev.reference.render import reference
from typer.testing import CliRunner


def test_the_reference_is_up_to_date() -> None:
    result = CliRunner().invoke(app, ["check"])
    assert result.exit_code == 0, result.output


def test_the_reference_lists_every_variable() -> None:
    text = FILE.read_text("utf-8")
    assert [name for name in load_specs().names() if f"| `{name}` |" not in text] == []


@pytest.fixture(scope="module")
def text() -> str:
    option = Option("x_y", "str", "C(One)|two.", has_default=True, default="", choices=("a", "b"))
    specs = Specs({**load_specs().roles, "x": {"main": {"x_y": option}}})
    return reference(Variables(specs, wiring()))


def test_cells_are_markdown_and_list_the_choices(text: str) -> None:
    assert '| `x_y` | str | `""` | `One`\\|two. One of: `a`, `b`. |' in text
    assert re.findall(r"\b[A-Z]\(.*?\)", text) == []


def test_internal_variables_are_only_in_the_appendix(text: str) -> None:
    settings, internal = (
        set(re.findall(r"^\| `(\w+)`", part, re.M)) for part in text.split("## Appendix")
    )
    assert not settings & {*internal, *wiring()}
    assert "| `keepalived_timing` | derived | `vip_timing` |" in text
