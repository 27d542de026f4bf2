from __future__ import annotations

import asyncio
import base64
import contextlib
import io
import re
import sys
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from langflow_ha.dev.demo import cli
from langflow_ha.dev.demo.deployed import digest, is_deployed
from langflow_ha.dev.demo.result import failover_table, timeline
from langflow_ha.dev.demo.steps import Progress, StepError, Steps, duration
from langflow_ha.drills.model import Check, ClassStats, Outcome, Queued, Record, Rpo
from langflow_ha.drills.terminal import outcome_line
from langflow_ha.node.lib.drills import PREFIX, last_runs
from rich.console import Console


def steps() -> tuple[Steps, io.StringIO]:
    out = io.StringIO()
    return Steps(Console(file=out, width=100, color_system=None)), out


def test_durations_are_formatted_as_minutes_and_seconds() -> None:
    assert duration(41.6) == "42 s"
    assert duration(200) == "3 min 20 s"


def test_a_failed_step_raises_and_its_output_is_logged_and_printed(tmp_path: Path) -> None:
    made, out = steps()
    log = tmp_path / "logs" / "x.log"
    with pytest.raises(StepError, match="exit code 3"):
        made.run([sys.executable, "-c", "print('hello'); raise SystemExit(3)"], log)
    assert "hello" in log.read_text()
    assert "hello" in out.getvalue()


def test_ansible_progress_shows_only_plays_and_failures() -> None:
    made, out = steps()
    progress = Progress(made)
    for line in (
        "PLAY [1. Preflight]\n",
        "TASK [base : install] ****\n",
        "\x1b[0;32mok: [n1]\x1b[0m\n",
        "fatal: [n2]: FAILED! => msg\n",
    ):
        progress.line(line)
    text = out.getvalue()
    assert "1. Preflight" in text
    assert "fatal: [n2]" in text
    assert "install" not in text


def test_a_changed_role_or_inventory_requires_a_new_deployment(tmp_path: Path) -> None:
    (tmp_path / "roles").mkdir()
    inventory = tmp_path / "inventory"
    inventory.mkdir()
    file = tmp_path / "roles" / "main.yml"
    file.write_text("a")
    before = digest(inventory, tmp_path, ("roles",))
    marker = tmp_path / "deployed"
    assert not is_deployed(marker, before)
    marker.write_text(before)
    assert is_deployed(marker, digest(inventory, tmp_path, ("roles",)))
    file.write_text("b")
    assert not is_deployed(marker, digest(inventory, tmp_path, ("roles",)))
    file.write_text("a")
    (inventory / "hosts.yml").write_text("new")
    assert not is_deployed(marker, digest(inventory, tmp_path, ("roles",)))


@pytest.mark.parametrize("uncounted", ["", "no callback server"])
def test_the_demo_needs_its_runs_counted_and_sends_its_drill_to_the_status_page(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, uncounted: str
) -> None:
    async def drill(_engine: object, _site: object, chosen: Any) -> Record:
        assert chosen.safety_only
        return Record(
            "vip-power",
            "",
            1,
            "demo",
            5.0,
            Outcome.PASSED,
            measured=0.8,
            limit=1.5,
            uncounted=uncounted,
        )

    async def ssh(node: Any, script: str) -> SimpleNamespace:
        (encoded,) = re.findall(r"echo (\S+) \| base64", script)
        (tmp_path / f"{PREFIX}{node.name}.prom").write_bytes(base64.b64decode(encoded))
        return SimpleNamespace(code=0)

    monkeypatch.setattr(cli, "session", lambda *_, **__: contextlib.nullcontext())
    monkeypatch.setattr(cli, "_with_runs", drill)
    monkeypatch.setattr(cli, "SshRemote", lambda: SimpleNamespace(run=ssh))
    nodes = [SimpleNamespace(name=name) for name in ("n1", "LF2.example.org")]
    site: Any = SimpleNamespace(name="demo", state_directory=tmp_path, nodes=nodes)
    result = asyncio.run(cli._drill(steps()[0], site, "vip-power"))
    assert result.outcome is (Outcome.FAILED if uncounted else Outcome.PASSED)
    assert [(r["drill"], r["measured"]) for r in last_runs(tmp_path)] == [("vip-power", 0.8)] * 2


@pytest.mark.parametrize("outcome", list(Outcome))
def test_a_drill_that_does_not_pass_ends_with_a_command_for_slow_machines(outcome):
    made, out = steps()
    cli._advise(made, Record("vip-power", "", 1, "mine", 5.0, outcome), "mine")
    command = "langflow-ha drill run --lab mine -d vip-power --repeat 1 --safety-only"
    assert (command in out.getvalue()) == (outcome is not Outcome.PASSED)


@pytest.mark.parametrize("within", [True, False])
def test_a_missed_budget_is_noted_beside_a_pass(within):
    record = Record(
        "vip-power", "", 1, "demo", 0.0, Outcome.PASSED, measured=2.0, budget_kind="gap", limit=1.5,
        within_budget=within, safety_only=True,
    )  # fmt: skip
    cells = " ".join(failover_table(record).columns[1].cells)
    assert "PASS" in cells and ("missed" in cells) != within
    assert ("missed" in outcome_line(record)) != within


def test_the_timeline_lists_each_change_of_vip_owner() -> None:
    changes = ((-3.0, ("n1",)), (0.05, ()), (0.92, ("n2",)))
    assert timeline(changes) == "n1 before; nobody from +0.05 s; n2 from +0.92 s"
    assert timeline(()) == "not seen"


def test_the_table_of_a_site_loss_shows_rto_and_rpo() -> None:
    record = Record(
        "site-loss", "", 1, "north", 0.0, Outcome.PASSED, measured=51.0, budget_kind="rto", limit=120,
        rpo={"files": Rpo(40.0, 38, 90)},
    )  # fmt: skip
    out = io.StringIO()
    Console(file=out, width=100, color_system=None).print(failover_table(record))
    assert re.search(r"RTO\W+51.00 s.*\n.*RPO of files\W+40.0 s \(38 of 90", out.getvalue())
    assert "VIP" not in out.getvalue()


def test_the_failover_table_shows_outage_errors_lost_writes_and_failed_checks() -> None:
    record = Record(
        "vip-power", "The VIP owner loses power", 1, "demo", 0.0, Outcome.FAILED, "over budget",
        targets=("n1",), measured=2.34, limit=1.5, acknowledged=40, lost=1, samples=900,
        classes={"ui": ClassStats(400, 12, 2.34, 5.0, 9.0, {"TimeoutError": 12})},
        checks=(Check("exactly one VIP owner outside the hand-over", ok=False, detail="3 samples"),),
        owners=((-3.0, ("n1",)), (0.9, ("n2",))),
    )  # fmt: skip
    out = io.StringIO()
    Console(file=out, width=100, color_system=None).print(failover_table(record))
    for words in (
        "2.34 s (budget 1.5 s)",
        "12 / 400 (12 TimeoutError)",
        "1 of 40",
        "FAILED 3 samples",
        "FAIL",
    ):
        assert words in out.getvalue()


def test_the_headline_has_a_pause_for_pages_writes_and_runs_and_counts_the_queued_runs() -> None:
    pauses = {"ui": 1.1, "write": 6.5, "upload": 2.0, "run": 3.0, "model": 7.25}
    record = Record(
        "vip-power", "", 1, "demo", 0.0, Outcome.PASSED, measured=0.74, limit=1.5, budget_kind="gap",
        classes={cls: ClassStats(9, 0, 0.74, 1, 1, pause_s=pause) for cls, pause in pauses.items()},
        load=0.3, capacity=0.9, queued=Queued(5, 4, 7.0),
    )  # fmt: skip
    out = io.StringIO()
    Console(file=out, width=120, color_system=None).print(failover_table(record))
    assert re.search(r"pages\W+1.10 s.*\n.*writes\W+6.50 s.*\n.*runs\W+7.25 s", out.getvalue())
    assert "4 of 5 queued runs finished" in out.getvalue()
    assert "33% of the measured capacity" in out.getvalue()
