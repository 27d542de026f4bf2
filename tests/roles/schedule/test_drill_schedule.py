"""The units of the scheduled drill: how systemd parses them, and when they may run."""

from __future__ import annotations

import json
import shutil
from datetime import UTC, datetime
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.drills import cli, window
from langflow_ha.drills.catalogue import CATALOGUE
from langflow_ha.drills.faults import FAULTS
from langflow_ha.drills.window import WindowError, first_opening, parsed, remaining
from typer.main import get_command
from typer.testing import CliRunner

from tests.support.schedule import complaints, defaults, rendered, settings, words

ROLE = ROOT / "roles" / "drill_schedule"
DEFAULTS = defaults("drill_schedule")
OPTIONS = yaml.safe_load((ROLE / "meta" / "argument_specs.yml").read_text())["argument_specs"][
    "main"
]["options"]
needs_systemd = pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="no systemd here")


def unit(kind: str, **changes: Any) -> str:
    values = {
        "drill_schedule_site": "mysite",
        "drill_schedule_vip": "192.0.2.10",
        "drill_schedule_inventory": "/srv/kit/inventories/mysite",
        "drill_schedule_command": "/usr/bin/true",
        **changes,
    }
    return rendered("drill_schedule", kind, values)


EVERYTHING = {
    "drill_schedule_textfile_directory": "/var/lib/prometheus/node-exporter",
    "drill_schedule_vault_password_file": "/root/.my site.pass",
    "drill_schedule_inventory": '/srv/100% "mine"/$HOME\\x',
    "drill_schedule_repeat": 3,
    "drill_schedule_user": "daemon",
}


@pytest.mark.parametrize("changes", [{}, EVERYTHING])
def test_drill_cli_parses_the_units_command_lines(changes: dict[str, Any]) -> None:
    found = settings(unit("service", **changes))
    group: Any = get_command(cli.app)
    for setting, name in (("ExecCondition", "window"), ("ExecStart", "run")):
        program, drill, sub, *arguments = words(found[setting])
        assert (program, drill, sub) == ("/usr/bin/true", "drill", name)
        context = group.commands[sub].make_context(sub, arguments)
        if name == "run":
            assert context.params["yes_production"] == "192.0.2.10"
            assert str(context.params["inventory"]) == changes.get(
                "drill_schedule_inventory", "/srv/kit/inventories/mysite"
            )
            assert context.params["drill"] == ["haproxy-kill"]
            assert context.params["repeat"] == changes.get("drill_schedule_repeat", 1)
            directory = context.params["textfile"]
            assert (str(directory) if directory else None) == changes.get(
                "drill_schedule_textfile_directory"
            )
        else:
            assert context.params["calendar"] == "Sun *-*-01..07 03:00:00"
            assert (context.params["minutes"], context.params["needs"]) == (120, 30)


@needs_systemd
@pytest.mark.parametrize("changes", [{}, EVERYTHING])
def test_systemd_analyze_accepts_the_drill_units(changes: dict[str, Any], tmp_path: Path) -> None:
    units = {kind: unit(kind, **changes) for kind in ("service", "timer")}
    assert complaints(tmp_path, "langflow-ha-drill-mysite", units) == []


def test_missed_run_is_skipped_and_the_stop_timeout_allows_reverting_the_fault() -> None:
    timer, service = settings(unit("timer")), settings(unit("service"))
    assert timer["Persistent"] == "false"
    assert service["TimeoutStartSec"] == "30min"
    assert service["KillMode"] == "mixed"
    assert service["TimeoutStopSec"] == "5min"


def test_only_drills_that_leave_every_machine_up_can_be_scheduled() -> None:
    known = {drill.id: drill for drill in CATALOGUE}
    for name in OPTIONS["drill_schedule_drill"]["choices"]:
        fault = FAULTS[known[name].fault]
        assert not fault.power
        assert "nft" not in fault.inject
        assert "STOP" not in fault.inject


def at(text: str) -> float:
    return datetime.fromisoformat(text).replace(tzinfo=UTC).timestamp()


@pytest.mark.parametrize(
    ("opens", "now", "minutes"),
    [
        ("2026-12-06 03:00", "2026-12-06 02:59", 0),
        ("2026-12-06 03:00", "2026-12-06 03:00", 120),
        ("2026-12-06 03:00", "2026-12-06 04:30", 30),
        ("2026-12-06 03:00", "2026-12-06 05:00", 0),
        (None, "2026-12-06 03:00", 0),
    ],
)
def test_remaining_is_the_time_left_in_an_open_window_or_zero(
    opens: str | None, now: str, minutes: int
) -> None:
    opened = at(opens) if opens else None
    assert remaining(opened, 7200, at(now)) == 60 * minutes


@pytest.mark.parametrize(
    ("output", "moment"),
    [
        (
            "    Next elapse: Sun 2026-12-06 03:00:00 UTC\n       From now: 1 week",
            "2026-12-06 03:00",
        ),
        (
            "    Next elapse: Sun 2026-12-06 03:00:00 CET\n"
            "       (in UTC): Sun 2026-12-06 02:00:00 UTC\n",
            "2026-12-06 02:00",
        ),
        ("    Next elapse: never\n", None),
    ],
)
def test_next_opening_is_parsed_from_systemd_output_in_utc(output: str, moment: str | None) -> None:
    assert parsed(output) == (at(moment) if moment else None)


@needs_systemd
@pytest.mark.parametrize(
    ("now", "minutes"),
    [
        ("2026-12-06 02:59", 0),  # the first Sunday, just before
        ("2026-12-06 03:30", 90),
        ("2026-12-06 05:01", 0),
        ("2026-12-07 03:30", 0),  # the Monday after, as when a suspended machine wakes
        ("2026-12-13 03:30", 0),  # the second Sunday
    ],
)
def test_default_window_is_two_hours_on_the_first_sunday(
    now: str, minutes: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("TZ", "UTC")
    opened = first_opening(DEFAULTS["drill_schedule_calendar"], at(now) - 7200)
    assert remaining(opened, 7200, at(now)) == 60 * minutes


@needs_systemd
def test_a_bad_expression_is_refused() -> None:
    with pytest.raises(WindowError, match="'someday'"):
        first_opening("someday", 0.0)


@pytest.mark.parametrize(
    ("opened_before_minutes", "needs", "code"),
    [(10, 30, 0), (100, 30, 1), (100, 20, 0), (None, 0, 1)],
)
def test_window_command_exits_0_only_if_enough_time_remains(
    opened_before_minutes: int | None, needs: int, code: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    def opening(_calendar: str, after: float) -> float | None:
        return None if opened_before_minutes is None else after + 7200 - 60 * opened_before_minutes

    monkeypatch.setattr(window, "first_opening", opening)
    arguments = ["window", "--calendar", "x", "--minutes", "120", "--needs", str(needs)]
    assert CliRunner().invoke(cli.app, arguments).exit_code == code


def test_a_bad_expression_fails_the_unit_instead_of_skipping_it(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    def broken(_calendar: str, _after: float) -> float | None:
        raise WindowError("no")

    monkeypatch.setattr(window, "first_opening", broken)
    result = CliRunner().invoke(cli.app, ["window", "--calendar", "x", "--minutes", "120"])
    assert result.exit_code == 255


def test_data_directory_is_escaped_in_the_units_environment() -> None:
    text = unit("service", drill_schedule_environment={"LANGFLOW_HA_DATA": '/srv/5% "a" $b'})
    # systemd expands % in Environment=, but not $.
    assert settings(text)["Environment"] == r'COLUMNS=110 "LANGFLOW_HA_DATA=/srv/5%% \"a\" $b"'
    assert settings(unit("service"))["Environment"] == "COLUMNS=110"


@pytest.mark.parametrize(
    ("paired", "mode", "code"),
    [
        (True, "writing", 0),
        (True, "following", 1),
        (True, "stopped", 1),
        (True, "unknown", 0),
        (False, "following", 0),
    ],
)
def test_condition_skips_a_standby_site_and_reports_why(
    paired: bool, mode: str, code: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    pair = {"files_lag_seconds": None, "can_switch": True, "because": [], "automatic": False}
    status = {"site": "south", "mode": mode, "database_role": "replica", "pair": pair}

    async def ssh(_node: object, _script: str) -> SimpleNamespace:
        return SimpleNamespace(stdout=json.dumps(status))

    site = SimpleNamespace(name="south", nodes=[SimpleNamespace(groups={"postgresql"})])
    monkeypatch.setattr(cli, "load_site", lambda **_: site)
    monkeypatch.setattr(cli, "SshRemote", lambda: SimpleNamespace(run=ssh))
    monkeypatch.setattr(window, "first_opening", lambda _, after: after + 7000)
    service = settings(unit("service", drill_schedule_paired=paired, **EVERYTHING))
    result = CliRunner().invoke(cli.app, words(service["ExecCondition"])[2:])
    assert result.exit_code == code
    assert (f"south is not the writing site (mode {mode})" in result.output) == bool(code)


def test_an_unusable_inventory_fails_the_unit_instead_of_skipping_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(window, "first_opening", lambda _, after: after + 7000)
    arguments = ["--calendar", "x", "--minutes", "120", "--skip-standby", str(tmp_path / "none")]
    assert CliRunner().invoke(cli.app, ["window", *arguments]).exit_code == 255
