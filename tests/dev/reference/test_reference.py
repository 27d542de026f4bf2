"""docs/reference.md matches the argument specs."""

from __future__ import annotations

import re

from langflow_ha.controller.preflight.specs import Option, load_specs, wiring
from langflow_ha.controller.preflight.variables import Variables
from langflow_ha.dev.reference.cli import FILE, app
from langflow_ha.dev.reference.render import _row
from typer.testing import CliRunner


def test_the_reference_is_up_to_date() -> None:
    result = CliRunner().invoke(app, ["check"])
    assert result.exit_code == 0, result.output


def test_the_reference_lists_settings_and_no_internal_variable() -> None:
    specs = load_specs()
    listed = set(re.findall(r"^\| `(\w+)` \|", FILE.read_text("utf-8"), re.M))
    assert listed >= {*specs.site, *specs.host, *specs.secrets, "etcd_data_dir"}
    assert not listed & {*wiring(), "haproxy_https_port", "schedule_user"}


def test_cells_are_markdown_and_list_the_choices() -> None:
    option = Option("x_y", "str", "C(One)|two.", has_default=True, default="", choices=("a", "b"))
    row = _row(option, Variables(load_specs(), wiring()))
    assert row == '| `x_y` | str | `""` | `One`\\|two. One of: `a`, `b`. |'
    assert re.findall(r"\b[A-Z]\(.*?\)", FILE.read_text("utf-8")) == []
