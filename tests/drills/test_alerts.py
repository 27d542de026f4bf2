"""Every alert has a cause, the test receivers get the same notifications as the site's, and the drill always reverts its faults."""

from __future__ import annotations

import asyncio
import json
import re
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request
from collections.abc import AsyncIterator, Callable, Sequence
from dataclasses import replace
from graphlib import TopologicalSorter
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.site.inventory import Node, Site
from langflow_ha.controller.site.remote import Completed
from langflow_ha.drills import cli as drill_cli
from langflow_ha.drills import faults as drill_faults
from langflow_ha.drills.alerts import alarms, cli, judge, show
from langflow_ha.drills.alerts.alertmanager import paces, seconds, with_drill_receivers
from langflow_ha.drills.alerts.catalogue import CAUSES, SWITCH, chosen
from langflow_ha.drills.alerts.faults import FAULTS
from langflow_ha.drills.alerts.model import Expected, Notification, Pace, Result, Rule
from langflow_ha.drills.alerts.plan import planned
from langflow_ha.drills.alerts.traffic import TRAFFIC
from langflow_ha.drills.engine import Engine
from langflow_ha.drills.model import Outcome
from langflow_ha.drills.select import NoTarget, targets
from langflow_ha.drills.session import SessionError
from langflow_ha.node import archive
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.cluster_status.model import ClusterView, NodeStatus
from typer.testing import CliRunner

from tests.support.promtool import AMTOOL

CONFIG: dict[str, Any] = {
    "route": {
        "receiver": "everybody",
        "group_by": ["alertname", "severity"],
        "group_wait": "30s",
        "group_interval": "5m",
        "routes": [
            {"receiver": "deadman", "matchers": ['alertname = "LangflowDeadMansSwitch"']},
            {"receiver": "overload", "matchers": ['scale = "out"'], "continue": True},
            {
                "receiver": "everybody",
                "matchers": ['level = "seconds"'],
                "group_wait": "0s",
                "group_interval": "1s",
            },
            {"receiver": "everybody", "matchers": ['level = "minutes"']},
            {
                "receiver": "everybody",
                "matchers": ['level = "hours"'],
                "group_wait": "5m",
                "group_interval": "1h",
            },
        ],
    },
    "receivers": [{"name": "deadman"}, {"name": "overload"}, {"name": "everybody"}],
}


def test_every_alert_of_the_rules_has_a_cause() -> None:
    named = [expected.name for cause in CAUSES for expected in cause.alerts]
    assert sorted(named) == sorted(judge.rules())
    for cause in CAUSES:
        assert cause.fault != "none" or cause.traffic or cause is SWITCH, cause.id


def test_the_manual_names_every_alert_that_the_drill_leaves_out() -> None:
    files = (path.read_text("utf-8") for path in judge.RULES.glob("*.yml"))
    left_out = set(re.findall(r"- alert: (\w+)", "".join(files))) - judge.rules().keys()
    assert {re.findall("[A-Z][a-z]+", name)[1] for name in left_out} == {"Site", "Pool", "Tenant"}
    manual = " ".join((ROOT / "docs/monitoring.md").read_text("utf-8").split())
    assert (
        "The alerts `LangflowSite*`, `LangflowPool*` and `LangflowTenant*` are left out" in manual
    )


def test_causes_have_valid_references_and_no_dependency_cycle() -> None:
    ids = [cause.id for cause in CAUSES]
    assert len(set(ids)) == len(ids)
    assert {before for cause in CAUSES for before in cause.after} <= set(ids)
    TopologicalSorter({cause.id: cause.after for cause in CAUSES}).prepare()
    own = set(FAULTS) - set(drill_faults.FAULTS)
    assert own <= {cause.fault for cause in CAUSES} <= set(FAULTS)
    assert {cause.traffic for cause in CAUSES} == {"", *TRAFFIC}


def test_cause_order_is_kept_when_intermediate_causes_are_not_selected() -> None:
    (outage, queue), _ = chosen(["LangflowVipWithoutOwner", "LangflowQueueStuck"])
    assert queue.id in outage.after


def test_long_causes_are_skipped_by_default_and_selectable_by_name() -> None:
    run, left = chosen([])
    assert SWITCH not in run
    assert {cause.id for cause in left} == {cause.id for cause in CAUSES if cause.left_out}
    run, left = chosen(["LangflowCertificateEnds", "LangflowArchiveFailing"])
    assert [[e.name for e in cause.alerts] for cause in run] == [
        ["LangflowCertificateEnds"],
        ["LangflowArchiveFailing"],
    ]
    assert left == []
    with pytest.raises(KeyError, match="LangflowMoon"):
        chosen(["LangflowMoon"])


@pytest.mark.parametrize(("text", "value"), [("5s", 5), ("1h30m", 5400), ("2d", 172800)])
def test_durations_are_parsed_and_trailing_text_is_rejected(text: str, value: float) -> None:
    assert seconds(text) == value
    with pytest.raises(ValueError, match="not a duration"):
        seconds(f"{text} or so")


def test_drill_config_mirrors_the_sites_routes_except_scale_out(tmp_path: Path) -> None:
    made = with_drill_receivers(CONFIG, "7", "http://127.0.0.1:1/", "http://127.0.0.1:1/refusing")
    first, _, *own = made["route"]["routes"]
    assert first["continue"] is True
    assert {route["receiver"] for route in first["routes"]} == {"langflow-ha-drill-7"}
    assert [r["matchers"] for r in first["routes"]] == [r["matchers"] for r in own]
    assert own == [r for r in CONFIG["route"]["routes"] if r["receiver"] != "overload"]
    assert made["receivers"][:3] == CONFIG["receivers"]
    assert [r.get("group_interval") for r in first["routes"]] == [None, "1s", None, "300s"]
    paced = {"seconds": Pace(0, 1), "minutes": Pace(30, 300), "hours": Pace(300, 300)}
    assert paces(made) == paces(CONFIG) == paced, (
        "a drill must not wait an hour for a resolved notification"
    )
    file = tmp_path / "alertmanager.yml"
    file.write_text(yaml.safe_dump(made))
    done = subprocess.run([AMTOOL, "check-config", file], capture_output=True, check=False)
    assert done.returncode == 0, done.stderr


def notification(at: float, name: str, *, firing: bool = True, **labels: str) -> Notification:
    return Notification(at, firing, {"alertname": name, **labels})


def test_notifications_for_other_nodes_or_earlier_times_are_ignored() -> None:
    messages = [
        notification(5, "A", node="n1"),
        notification(11, "A", node="n2"),
        notification(12, "B", node="n1"),
        notification(13, "A", node="n1"),
        notification(14, "A", node="n2", firing=False),
        notification(20, "A", node="n1", firing=False),
    ]
    notified = judge.first_firing(messages, "A", ["n1"], 10)
    assert notified == messages[3]
    assert judge.over(messages, "A", ["n1"], 13) == 20
    assert judge.over(messages, "A", ["n1"], 21) is None
    assert judge.first_firing(messages, "A", [], 10) == messages[1]
    assert judge.fires(messages[:4], "A", ["n1"])
    assert not judge.fires(messages, "A", ["n1"])


def test_an_unresolved_site_alert_does_not_hide_the_drills_resolution() -> None:
    messages = [notification(10, "A", kind="database"), notification(10, "A", kind="drill")]
    messages.append(notification(310, "A", firing=False, kind="drill"))
    assert judge.over(messages, "A", [], 11) == 310


def test_time_limits_sum_rule_duration_grouping_and_detection_delay() -> None:
    expected, rule = Expected("A", seen_s=30, ends_s=60), Rule("minutes", 120)
    assert judge.limit_s(expected, rule, Pace(30, 300)) == 180 + judge.MARGIN_S
    assert judge.end_limit_s(expected, Pace(30, 300)) == 360 + judge.MARGIN_S
    assert judge.end_limit_s(replace(expected, ends_s=None), Pace(30, 300)) is None


RESULT = Result(
    "A", "c", "minutes", Outcome.FAILED, told_s=8, limit_s=10, ended_s=3, end_limit_s=20
)


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({}, ""),
        ({"ended_s": None, "end_limit_s": None}, ""),
        ({"told_s": None}, "no notification within 10 s"),
        ({"told_s": 11.0}, "notified too late: at most 10 s"),
        ({"ended_s": None}, "no resolution notice within 20 s"),
        ({"ended_s": 21}, "no resolution notice within 20 s"),
    ],
)
def test_a_late_or_missing_notification_or_resolution_fails(
    changes: dict[str, Any], reason: str
) -> None:
    result = judge.judged(replace(RESULT, **changes))
    assert result.reason == reason
    assert result.outcome is (Outcome.FAILED if reason else Outcome.PASSED)


def test_report_does_not_count_an_uninjected_alert_as_passed() -> None:
    skipped = judge.left_out(chosen([])[1][0], "B", Rule("seconds", 0), "takes an hour")
    text = show.markdown([judge.judged(RESULT), skipped])
    assert "| A | c | 8 s | 10 s | 3 s |" in text
    assert "(synthetic metric) | not injected: takes an hour | - | - |" in text
    assert text.splitlines()[1] == "|---|---|---|---|---|"
    assert show.summary([skipped]) == "0 alerts delivered in time, 0 failed, 1 not injected"


def test_node_receiver_forwards_alerts_and_rejects_on_demand(tmp_path: Path) -> None:
    with socket.socket() as free:
        free.bind(("127.0.0.1", 0))
        port = free.getsockname()[1]
    reject_flag = tmp_path / "deaf"
    command = [sys.executable, "-u", "-", str(port), str(reject_flag)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        assert process.stdin and process.stdout
        process.stdin.write(archive.as_source("drill-receiver").encode())
        process.stdin.close()
        assert process.stdout.readline() == b"[]\n"
        body = {"alerts": [{"status": "firing", "labels": {"alertname": "A"}, "annotations": {}}]}

        def post(path: str) -> int:
            url = f"http://127.0.0.1:{port}{path}"
            try:
                with urllib.request.urlopen(url, json.dumps(body).encode(), timeout=30) as answer:
                    return int(answer.status)
            except urllib.error.HTTPError as error:
                return error.code

        assert post("/") == 200
        assert post("/refusing") == 200
        reject_flag.touch()
        assert post("/refusing") == 403
        lines: list[object] = []
        while not lines:
            lines = json.loads(process.stdout.readline())
        assert lines == [{"firing": True, "labels": {"alertname": "A"}}]
        process.kill()


GROUPS = frozenset({"cluster", "balancer", "langflow", "postgresql", "monitoring"})
NAMES = ("n1", "n2", "n3")


class FakeRemote:
    """Three nodes whose Alertmanager fires and resolves an alert immediately. `active` holds the faults not yet reverted."""

    def __init__(self) -> None:
        self.active: set[tuple[str, str]] = set()
        self.messages: list[list[dict[str, Any]]] = []
        self.silent: Sequence[str] = ()
        self.refuses = ""

    async def run(self, node: Node, script: str, *, timeout: float = 20.0) -> Completed:
        if script.startswith("cat "):
            return Completed(0, yaml.safe_dump(CONFIG), "")
        if armed := re.search(r"/(\w+)\.sh <<'UNDO'", script):
            if armed[1] == self.refuses:
                return Completed(1, "", "no such thing here")
            self.active.add((armed[1], node.name))
            self._notify(armed[1], node.name, firing=True)
            return Completed(0, f"{time.time()}\n", "")
        if reverted := re.search(r"undo-(\w+)\.timer", script):
            self.active.discard((reverted[1], node.name))
            self._notify(reverted[1], node.name, firing=False)
        return Completed(0, "", "")

    def _notify(self, fault: str, name: str, *, firing: bool) -> None:
        self.messages.append(
            [
                {
                    "firing": firing,
                    "labels": {
                        "alertname": expected.name,
                        "node": "another" if cause.elsewhere else name,
                    },
                }
                for cause in CAUSES
                for expected in cause.alerts
                if cause.fault == fault and expected.name not in self.silent
            ]
        )

    async def stream(self, node: Node, command: str, stdin: str) -> AsyncIterator[str]:
        sent = 0
        while True:
            await asyncio.sleep(0.01)
            yield "[]"
            if "LangflowDeadMansSwitch" not in self.silent:
                labels = {"alertname": "LangflowDeadMansSwitch"}
                yield json.dumps([{"firing": True, "labels": labels}])
            for message in self.messages[sent:]:
                sent += 1
                yield json.dumps(message)

    async def power_off(self, node: Node) -> float:
        raise NotImplementedError

    async def power_on(self, node: Node) -> None:
        raise NotImplementedError


class World:
    def __init__(self, tmp_path: Path) -> None:
        self.remote = FakeRemote()
        nodes = tuple(Node(n, n, n, GROUPS, ("ssh", n), sudo=False) for n in NAMES)
        self.site = Site(
            "test", tmp_path, nodes, "127.0.0.1", "", "", None, "admin", {},
            production=False, mode="active_active", lab=tmp_path,
        )  # fmt: skip
        self.results: dict[str, Result] = {}

    async def view(self) -> ClusterView:
        nodes = tuple(
            NodeStatus(
                name, GROUPS, holds_vip=name == "n1", standing="fit", langflow=True,
                postgresql="primary" if name == "n3" else "replica", synchronous=True,
            )
            for name in NAMES
        )  # fmt: skip
        return ClusterView("test", ("127.0.0.1",), time.time(), nodes, decide(nodes, 0.0))

    async def sound(self, *names: str) -> None:
        engine = Engine(self.site, self.remote, self.view, lambda: None, lambda _: None)  # type: ignore[arg-type, return-value]

        def note(result: Result) -> None:
            self.results[result.alert] = result

        await alarms.Alarms(engine, note).run_causes(chosen(names)[0])


@pytest.fixture
def world(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> World:
    monkeypatch.setattr(alarms, "POLL_S", 0.01)
    instant_rules = {name: replace(rule, lasts_s=0) for name, rule in judge.rules().items()}
    monkeypatch.setattr(judge, "rules", lambda: instant_rules)
    return World(tmp_path)


def test_an_alert_that_fires_sooner_than_its_rule_allows_is_skipped(tmp_path: Path) -> None:
    world = World(tmp_path)
    asyncio.run(world.sound("LangflowUnitFailed"))
    early = world.results["LangflowUnitFailed"]
    assert early.outcome is Outcome.SKIPPED and "another cause triggered it" in early.reason


def test_each_cause_is_injected_notified_reverted_and_resolved(world: World) -> None:
    asyncio.run(world.sound("LangflowHealthCheckFailing", "LangflowNoPrimary"))
    assert set(world.results) == {
        "LangflowDeadMansSwitch",
        "LangflowHealthCheckFailing",
        "LangflowNoPrimary",
    }
    for result in world.results.values():
        assert result.outcome is Outcome.PASSED, result
    first, then = (world.results[n] for n in ("LangflowHealthCheckFailing", "LangflowNoPrimary"))
    assert first.targets == ("n2",)
    assert first.told_s is not None and first.ended_s is not None
    assert then.began >= first.began + first.told_s + first.ended_s
    assert world.remote.active == set()


def test_drill_waits_for_the_resolution_of_an_hours_level_alert(world: World) -> None:
    asyncio.run(world.sound("LangflowFlowsDiffer"))
    differ = world.results["LangflowFlowsDiffer"]
    assert (differ.level, differ.outcome) == ("hours", Outcome.PASSED), differ
    assert differ.ended_s is not None


@pytest.mark.parametrize(("self_resolving", "end"), [(True, 310), (False, None)])
def test_resolution_before_the_undo_counts_only_for_self_clearing_alerts(
    self_resolving: bool, end: float | None
) -> None:
    messages = [
        Notification(10, True, {"alertname": "A"}),
        Notification(310, False, {"alertname": "A"}),
    ]
    notified = alarms.TrackedAlert(
        Result("A", "c", "minutes", Outcome.FAILED), self_resolving, messages[0]
    )
    assert judge.over(messages, "A", [], notified.ends_from(undone=600)) == end


def test_alerts_about_non_target_nodes_are_matched(world: World) -> None:
    asyncio.run(world.sound("LangflowReplicationLag"))
    lag = world.results["LangflowReplicationLag"]
    assert (lag.outcome, lag.targets) == (Outcome.PASSED, ("n3",)), lag


def test_a_cause_is_skipped_if_injection_fails_or_it_has_no_target(world: World) -> None:
    world.remote.refuses = "backups_gone"
    asyncio.run(world.sound("LangflowArchiveFailing", "LangflowNodeDown"))
    refused, nowhere = (
        world.results[name] for name in ("LangflowArchiveFailing", "LangflowNodeDown")
    )
    assert (refused.outcome, nowhere.outcome) == (Outcome.SKIPPED, Outcome.SKIPPED)
    assert "no such thing here" in refused.reason
    assert "no node without monitoring" in nowhere.reason
    assert world.remote.active == set()


def test_no_fault_is_injected_without_the_dead_mans_switch_alert(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    world.remote.silent = ("LangflowDeadMansSwitch",)
    monkeypatch.setattr(judge, "MARGIN_S", -60.0)
    monkeypatch.setattr(alarms, "LATE_S", 0.3)
    with pytest.raises(SessionError, match="no fault was injected"):
        asyncio.run(world.sound("LangflowUnitFailed"))
    assert set(world.results) == {"LangflowDeadMansSwitch"}
    assert not any(world.remote.messages)
    assert world.remote.active == set()


def test_an_interrupted_drill_reverts_every_fault(world: World) -> None:
    world.remote.silent = ("LangflowUnitFailed", "LangflowTargetDown")

    async def interrupted() -> None:
        task = asyncio.create_task(world.sound(*world.remote.silent))
        while len(world.remote.active) < 5:  # two causes and three reconfigured Alertmanagers
            await asyncio.sleep(0.01)
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task

    asyncio.run(asyncio.wait_for(interrupted(), 60))
    assert world.remote.active == set()


def test_plan_lists_targets_and_commands_without_injecting_faults(tmp_path: Path) -> None:
    world = World(tmp_path)
    causes, _ = chosen(["LangflowUnitFailed", "LangflowNodeDown", "LangflowFlowFailing"])
    lines = asyncio.run(planned(world.site, world.remote, causes, commands=True))
    text = "\n".join(lines)
    assert "A unit that fails: n1" in lines
    assert "A node cut off from the others: not here: there is no node without monitoring" in text
    assert "A flow that fails, every two seconds: failing runs" in lines
    assert "notified after it has lasted 120 s" in text
    assert "/bin/false" in text
    assert world.remote.active == set()


@pytest.mark.parametrize(
    ("outcome", "unwell", "code"),
    [
        (Outcome.PASSED, "", 0),
        (Outcome.FAILED, "", 1),
        (Outcome.SKIPPED, "", 3),
        (Outcome.PASSED, "no primary", 1),
    ],
)
def test_alerts_command_writes_report_and_records_and_sets_exit_code(
    world: World, monkeypatch: pytest.MonkeyPatch, outcome: Outcome, unwell: str, code: int
) -> None:
    async def run(site: Site, causes: object, note: Callable[[Result], None]) -> str:
        note(replace(RESULT, outcome=outcome))
        return unwell

    monkeypatch.setattr(cli, "site_or_exit", lambda *_: world.site)
    monkeypatch.setattr(cli, "_run", run)
    report = world.site.state_directory / "alerts.md"
    done = CliRunner().invoke(drill_cli.app, ["alerts", "--report", str(report)])
    assert done.exit_code == code, done.output
    assert "LangflowP99OverBaseline" in report.read_text()
    (line,) = (world.site.state_directory / show.FILE).read_text().splitlines()
    assert (json.loads(line)["alert"], json.loads(line)["outcome"]) == ("A", outcome)


def test_the_groups_divide_all_alerts_between_them(world, monkeypatch):
    def drilled(*options):
        names = []

        async def run(site, causes, note):
            names.extend(alert.name for cause in causes for alert in cause.alerts)
            return ""

        monkeypatch.setattr(cli, "_run", run)
        done = CliRunner().invoke(drill_cli.app, ["alerts", *options])
        assert done.exit_code == 0, done.output
        return sorted(names)

    monkeypatch.setattr(cli, "site_or_exit", lambda *_: world.site)
    warnings, outages, slow = (drilled("--group", g) for g in ("warnings", "outages", "slow"))
    assert sorted(warnings + outages + slow) == drilled("--all")
    assert drilled("--group=warnings", "--group=outages") == drilled()
    assert "LangflowNoPrimary" in outages
    assert set(drilled("--group=slow", "--alert=LangflowCpuBusy")) == {*slow, "LangflowCpuBusy"}


def test_every_cause_has_a_known_target_selector() -> None:
    nodes = (NodeStatus("n1", GROUPS, holds_vip=True),)
    view = ClusterView("test", (), 0.0, nodes, decide(nodes, 0.0))
    for cause in CAUSES:
        try:
            targets(cause.target, view, None)  # type: ignore[arg-type]
        except NoTarget:
            continue
