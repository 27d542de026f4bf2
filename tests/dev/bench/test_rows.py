"""`langflow-ha bench` reports each row as it was measured, and keeps the rest of the page."""

from __future__ import annotations

import asyncio
import contextlib
import re
import subprocess
from dataclasses import replace
from types import SimpleNamespace

import pytest
from langflow_ha import ROOT
from langflow_ha.controller.cost.decide import Cost
from langflow_ha.controller.site.remote import RemoteError
from langflow_ha.dev.bench import cli, deployment, failover, page, rows
from langflow_ha.dev.bench.targets import Target
from langflow_ha.dev.compare import runs, stock_patroni
from langflow_ha.dev.demo import cold
from langflow_ha.dev.demo.steps import StepError
from langflow_ha.drills.model import Check, ClassStats, Outcome, Record
from langflow_ha.drills.record import Journal
from typer.testing import CliRunner

CHECKS = tuple(Check(name, True) for name in ("drill execution", *failover.SAFETY_CHECKS))
PAGE = "before\n<!-- bench: targets -->\n<!-- end of bench: targets -->\nafter\n"


def record(drill, gap, started=1.0, last_failed=0.0, **changes):
    stats = ClassStats(100, int(bool(last_failed)), gap, 1, 1, last_failed_at=last_failed)
    base = Record(
        drill, "", 1, "demo", started, Outcome.PASSED, targets=("n1",), fault_at=100.0,
        classes={"ui": stats, "write": stats}, checks=CHECKS, acknowledged=9,
        owners=((-3.0, ("n1",)), (0.4, ()), (0.9, ("n2",))),
    )  # fmt: skip
    return replace(base, **changes)


@pytest.fixture
def site(tmp_path, monkeypatch):
    found = SimpleNamespace(state_directory=tmp_path, nodes=())
    monkeypatch.setattr(rows, "load_site", lambda lab: found)
    monkeypatch.setattr(cold, "FILE", tmp_path / "cold.jsonl")
    (tmp_path / "page.md").write_text(PAGE)
    return found


def bench(site, *words):
    file = site.state_directory / "page.md"
    result = CliRunner().invoke(cli.app, ["--write", str(file), *words])
    assert not result.exception or isinstance(result.exception, SystemExit), result.exception
    return result, file.read_text()


def test_recorded_rows_use_the_newest_runs_and_keep_each_other_on_the_page(site):
    for started, gap in enumerate((9.0, 0.7, 0.8, 3.0)):
        Journal(site.state_directory).add(record("vip-power", gap, started))
    Journal(site.state_directory).add(record("vip-power", 0, 9, outcome=Outcome.SKIPPED))
    runs.journal(site, runs.PLAIN).add(record("vip-power", 2.9))
    runs.journal(site, runs.KIT).add(record("haproxy-kill", 0.6))
    met, _ = bench(site, "--recorded", "-r", "vip-power", "--repeat", "3")
    missed, text = bench(site, "--recorded", "-r", "haproxy-kill")
    assert (met.exit_code, missed.exit_code) == (0, 1)
    assert "MISSED" in missed.output
    assert "| 0.60 s (one run) | not measured | **missed** |" in text
    assert "| 0.80 s (median of 3, worst 3.00 s); ratio 0.28 | the tutorial setup: 2.90 s" in text
    assert text.startswith("before\n")
    assert text.endswith("-->\nafter\n")
    assert bench(site, "--recorded", "-r", "haproxy-kill")[1] == text


def test_a_live_row_measures_the_kit_then_the_plain_recipe_and_restores_the_kit(site, monkeypatch):
    events = []

    async def run(drill, repetition, integrity):
        events.append(drill.id)
        return record(drill.id, 3.0 if "install" in events else 0.2)

    async def everywhere(_site, _remote, scripts):
        events.append("restore" if "install" in events else "install")

    async def settled(_):
        pass

    engine = SimpleNamespace(site=site, run=run, say=print, view=None, remote=None)
    monkeypatch.setattr(rows, "session", lambda *_, load: contextlib.nullcontext(engine))
    monkeypatch.setattr(runs, "everywhere", everywhere)
    monkeypatch.setattr(runs, "_settled", settled)
    _, text = bench(site, "-r", "haproxy-kill", "--repeat", "1")
    assert events == ["haproxy-kill", "install", "haproxy-kill", "restore"]
    assert "| 0.20 s (one run) | the tutorial setup: 3.00 s (one run) | met |" in text


@pytest.mark.parametrize("fails", [False, True])
def test_the_primary_loses_power_with_the_kit_and_then_with_stock_patroni(site, monkeypatch, fails):
    events, loads = [], []
    site.nodes = [SimpleNamespace(name="n1", groups={"postgresql"})]

    async def run(drill, repetition, integrity):
        events.append(drill.id)
        if fails and stock_patroni.SET_TIMERS in events:
            raise RemoteError("n1 does not answer")
        return record(drill.id, 30.0 if stock_patroni.SET_TIMERS in events else 6.0, load=0.5)

    async def script(_node, text, timeout):
        events.append(text)
        return SimpleNamespace(code=0)

    def session(*_, load):
        loads.append(load)
        remote = SimpleNamespace(run=script)
        return contextlib.nullcontext(SimpleNamespace(site=site, run=run, say=print, remote=remote))

    monkeypatch.setattr(rows, "session", session)
    monkeypatch.setattr(runs, "_settled", lambda _: asyncio.sleep(0))
    monkeypatch.setattr(stock_patroni, "APPLIED_S", 0)
    result, text = bench(site, "-r", "primary-power", "--repeat", "1", "--load", "0.5")
    assert events == [
        *("primary-power", stock_patroni.STOP_DAEMON, stock_patroni.SET_TIMERS),
        *("primary-power", stock_patroni.RESTORE_TIMERS, stock_patroni.START_DAEMON),
    ]
    assert (result.exit_code, loads) == (2 if fails else 0, [0.5])
    line = "| 6.00 s (one run); ratio 0.20; load 0.5 | stock Patroni: 30.00 s (one run) | met |"
    assert (line in text) is not fails


@pytest.mark.parametrize(
    ("drill", "gap", "baseline", "met"),
    [
        ("vip-power", 1.2, {"gap": 3.7}, True),
        ("vip-power", 0.9, {"gap": 2.6}, False),
        ("primary-power", 7.5, {"gap": 30}, True),
        ("primary-power", 6.1, {"gap": 24}, False),
        ("haproxy-kill", 0.6, {"gap": 14}, False),
        # Without a baseline, or with one whose fault was not injected, a fixed limit applies.
        ("vip-power", 0.9, None, True),
        ("vip-power", 1.1, None, False),
        ("primary-power", 7.5, {"gap": 30, "checks": CHECKS[1:]}, False),
    ],
)
def test_a_power_loss_is_compared_with_its_baseline(drill, gap, baseline, met):
    row = next(each for each in failover.FAILOVERS if each.drill == drill)
    theirs = [record(drill, **baseline)] if baseline else []
    assert [t.met for t in failover.judge(row, [record(drill, gap)], theirs)] == [met, True]


def test_a_slow_site_yml_is_reported_and_misses_nothing(site, monkeypatch):
    monkeypatch.setattr(rows.service, "load", lambda _: None)
    monkeypatch.setattr(deployment, "time_site", lambda *_: [9000.0])
    result, text = bench(site, "-r", "site")
    assert result.exit_code == 0
    assert "| 9000 s (one run) | - | no target |" in text


def test_invocations_share_one_note_until_the_code_changes(site, monkeypatch):
    def commit(name):
        (site.state_directory / name).touch()
        author = ["-c", "user.name=test", "-c", "user.email=test@example.org"]
        for words in (["init"], ["add", name], [*author, "commit", "-m", name]):
            subprocess.run(["git", "-C", site.state_directory, *words], check=True)

    def measure(row, *words):
        monkeypatch.setitem(rows.ROWS, row, lambda _: rows.Report([Target(row, "1 s", True)]))
        return bench(site, "-r", row, *words)[1]

    monkeypatch.setattr(cli, "ROOT", site.state_directory)
    monkeypatch.setattr(cli.time, "strftime", lambda _: "2027-01-04")
    commit("code.py")
    measure("turns", "--repeat", "1")
    commit("page.md")
    text = measure("stock")
    assert "| turns | turns | 1 s | - | met |\n| stock | stock | 1 s | - | met |\n\nCommit" in text
    (site.state_directory / "code.py").write_text("changed")
    text = measure("workers")
    assert re.findall(r"met \| (\d) \|", text) == ["1", "1", "2"]
    assert re.findall(r"^(\d)\. Commit `\w{8}` (\w+)", text, re.M) == [("1", "on"), ("2", "with")]


@pytest.mark.parametrize("words", [("-r", "vip-power"), ("-r", "demo"), ("-r", "nonsense")])
def test_a_row_without_a_measurement_fails_and_leaves_the_page_unchanged(site, words):
    result, text = bench(site, "--recorded", *words)
    assert (result.exit_code, text) == (2, PAGE)


def test_a_page_without_markers_is_refused_before_measuring(site, monkeypatch):
    monkeypatch.setitem(rows.ROWS, "overload", lambda _: pytest.fail("measured"))
    assert bench(site, "-r", "overload")[0].exit_code == 2


def test_the_benchmarks_page_has_every_table_marker():
    text = (ROOT / "docs/benchmarks.md").read_text()
    for block in (page.TARGETS, *rows.WITH_DETAILS):
        assert "| a |\n|---|\n| b |" in page.with_table(text, block, [["a"], ["b"]])


@pytest.mark.parametrize(
    ("run", "verdicts"),
    [
        (record("node-power", 6.0, last_failed=100.8), [True, True, True]),
        (record("node-power", 7.1), [False, True, True]),
        (record("node-power", 6.0, last_failed=101.0), [True, False, True]),
        (record("node-power", 0.5, checks=CHECKS[1:]), [False, True, True]),
        (record("node-power", 6.0, checks=CHECKS[:2]), [True, True, False]),
    ],
)
def test_each_shortfall_of_a_node_loss_misses_its_target(run, verdicts):
    assert [t.met for t in failover.judge(failover.FAILOVERS[-1], [run], [])] == verdicts


@pytest.mark.parametrize(("seconds", "passed", "code"), [(9000, True, 0), (900, False, 1)])  # fmt: skip
def test_the_demo_row_reports_what_the_demo_recorded(site, seconds, passed, code):
    cold.add([("build", seconds - 100), ("deploy", 100)], passed=passed)
    result, text = bench(site, "-r", "demo")
    assert result.exit_code == code
    assert f"{seconds} s (one run)" in text


@pytest.mark.parametrize("left", [".lab/demo/lab.json", "minio.sha256"])
def test_a_demo_is_cold_only_without_a_lab_and_artefacts(tmp_path, monkeypatch, left):
    monkeypatch.setattr(cold, "DATA", tmp_path)
    monkeypatch.setattr(cold.artefacts, "DIRECTORY", tmp_path)
    (tmp_path / ".lab/demo").mkdir(parents=True)
    assert cold.is_cold("demo")
    (tmp_path / left).touch()
    assert not cold.is_cold("demo")


def test_only_runs_of_site_yml_without_a_change_are_timed(tmp_path, monkeypatch):
    changes = [3, 0, 0, 0, 1]

    def play(*_):
        recap = f"n1   : ok=9    changed=0\nn2   : ok=9    changed={changes.pop(0)}\n"
        (tmp_path / "logs" / deployment.LOG).write_text(recap)

    (tmp_path / "logs").mkdir()
    monkeypatch.setattr(deployment.stages, "run_playbook", play)
    lab = SimpleNamespace(directory=tmp_path, inventory=None)
    assert len(deployment.time_site(None, lab, 2)) == 2
    assert changes == [0, 1]
    with pytest.raises(StepError, match="changed=0"):
        deployment.time_site(None, lab, 2)


@pytest.mark.parametrize(
    ("core", "mib", "code", "line"),
    [
        (0.01, 100, 0, "3.0% to 4.0% (without traces, dashboards) | - | met"),
        (0.03, 100, 1, "3.0% to 6.0% (without traces, dashboards) | - | **missed**"),
        (0.01, 151, 1, "150 to 301 MiB (without traces, dashboards) | - | **missed**"),
    ],
)
def test_the_overhead_row_judges_the_node_that_uses_most(site, monkeypatch, core, mib, code, line):
    common = [Cost("", "metrics", "", 0.03, 150), Cost("", "Prometheus", "", 0.5, 900)]

    async def measured(*_):
        return {"n1": common, "n2": [*common, Cost("", "logs", "", core, mib)]}

    monkeypatch.setattr(rows.cost, "measured", measured)
    result, text = bench(site, "--row", "overhead")
    assert result.exit_code == code
    assert line in text


@pytest.mark.parametrize(
    ("gap", "last_failed", "met"),
    [(1.9, 0, [True, True]), (2.1, 0, [False, True]), (1.9, 101, [True, False])],
)
def test_a_switchover_must_be_short_and_fail_nothing(gap, last_failed, met):
    (row,) = (row for row in failover.FAILOVERS if row.drill == "switchover")
    targets = failover.judge(row, [record("switchover", gap, last_failed=last_failed)], [])
    assert [target.met for target in targets[:2]] == met
