from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.node.cluster_status.decide import decide
from langflow_ha.node.status_page.config import parse
from langflow_ha.node.status_page.decide import ALWAYS_FIRES, firing, page, without_paths
from langflow_ha.node.status_page.model import Alerting, Answer, Chip, Level, Page

from tests.support.status_page import (
    AT,
    NODES,
    RAW,
    SWITCH,
    alert,
    config,
    drill,
    event,
    half_down,
    healthy,
    made,
    one_down,
    report,
)

NO_ALERTING = Alerting(configured=False)


def chips(shown: Page, title: str) -> dict[str, Chip]:
    return {
        chip.name: chip for layer in shown.layers if layer.title == title for chip in layer.chips
    }


def with_report(name: str, **changes: Any) -> Page:
    return made({**healthy(), name: report(name, **changes)})


def test_a_healthy_cluster_shows_every_layer_as_ok() -> None:
    shown = made(healthy())
    assert shown.cluster.verdict.can_fail_over and not shown.broken
    assert (shown.wrong, shown.losses) == ((), ())
    assert shown.service == "3 of 3 LangFlows ready · virtual IP: n1 · primary: n1"
    assert {chip.level for layer in shown.layers for chip in layer.chips} == {Level.OK}
    assert [layer.title for layer in shown.layers] == [
        "Virtual IP",
        "LangFlow",
        "PostgreSQL",
        "etcd",
        "Valkey",
        "Object storage",
        "Certificates",
        "Backups",
    ]


def paused() -> dict[str, Answer]:
    members = report("n1")["patroni"]["members"]
    return {n: report(n, patroni={"members": members, "pause": True}) for n in NODES}


@pytest.mark.parametrize("answers", [healthy(), one_down(), half_down(), paused()])
def test_the_page_has_the_verdict_and_all_reasons_of_the_status_command(
    answers: dict[str, Answer],
) -> None:
    shown = made(answers)
    assert shown.cluster.verdict == decide(shown.cluster.nodes, AT)
    # The page regroups the reasons but omits none.
    page_text = " ".join([*shown.wrong, *(hole for loss in shown.losses for hole in loss.holes)])
    for reason in shown.cluster.verdict.because:
        words = reason.removeprefix("now: ")
        if reason.startswith("without "):
            words = reason.partition(": ")[2]
        assert words in page_text, reason


def test_nodes_whose_loss_has_the_same_effect_are_grouped() -> None:
    shown = made(one_down())
    assert not shown.broken, "users are served"
    assert [loss.nodes for loss in shown.losses] == [("n2", "n3")]
    assert "etcd: 1 of 3 members, 2 needed" in shown.losses[0].holes


def test_a_down_node_is_distinguished_from_a_down_status_daemon() -> None:
    assert made(one_down()).wrong[0] == (
        "n1 does not answer: no connection in 1 s; n2 and n3 cannot reach its health agent either, "
        "so it is down or cut off"
    )
    answers: dict[str, Answer] = {**healthy(), "n1": "no answer in 6 s"}
    assert "the node is up, because n2 and n3 reached its health agent" in made(answers).wrong[0]


@pytest.mark.parametrize(
    "odd",
    [{"units": {"x.service": "active"}}, {"haproxy": ["UP"]}, {"backup": {"states": [{}]}}],
)
def test_a_malformed_report_affects_only_its_own_node(odd: dict[str, Any]) -> None:
    shown = with_report("n3", **odd)
    errors = {node.name: node.error for node in shown.cluster.nodes}
    assert errors["n3"].startswith("its report cannot be read")
    assert errors["n1"] == errors["n2"] == ""


def test_malformed_events_and_alerts_are_skipped() -> None:
    assert len(with_report("n3", events=["x", None]).events) == 4
    assert firing([["x", None], {"status": "error"}]) == Alerting(configured=True)


def test_a_torn_drill_record_is_skipped_and_the_others_are_kept() -> None:
    torn = [{"drill": "x", "kind": "gap", "measured": 1.0}, drill("y", -1e18, 1.0), None]
    answers: dict[str, Answer] = {n: report(n, drills=[*torn, drill("z", 9, 1.0)]) for n in NODES}
    shown = made(answers)
    assert shown.cluster.verdict.can_fail_over
    assert [one.drill for one in shown.cluster.drills] == ["z"]


@pytest.mark.parametrize(
    ("names", "shown"),
    [
        (["LF1.corp.example.org", "lf2.corp.example.org"], ["LF1", "lf2"]),
        (["lf.east.example.org", "lf.west.example.org"], None),
        (["10.0.0.1", "10.0.0.2"], None),
    ],
)
def test_chips_omit_a_domain_that_all_nodes_share(
    names: list[str], shown: list[str] | None
) -> None:
    nodes = [{"name": name, "address": "192.0.2.9", "groups": ["etcd"]} for name in names]
    answers: dict[str, Answer] = {name: report(name) for name in names}
    found = page(config(nodes=nodes, node=names[0]), answers, NO_ALERTING, AT)
    assert list(chips(found, "etcd")) == (shown or names)


def test_the_configuration_of_the_previous_release_still_loads() -> None:
    old = {key: value for key, value in RAW.items() if key not in ("prometheus_urls", "run_window")}
    assert parse(old) == config()


def test_the_page_shows_broken_and_unknown_when_no_node_answers() -> None:
    shown = made(dict.fromkeys(NODES, "no connection in 1 s"))
    assert shown.broken
    assert shown.wrong[0] == "n1 does not answer: no connection in 1 s"
    assert shown.service == "0 of 3 LangFlows ready · virtual IP: none · primary: none"
    assert {chip.level for layer in shown.layers for chip in layer.chips} == {Level.UNKNOWN}


@pytest.mark.parametrize(
    ("changes", "layer", "text", "level"),
    [
        ({"vip": {"held": True}}, "Virtual IP", "one of SEVERAL owners", Level.BAD),
        ({"agent": {"standing": "unfit"}}, "Virtual IP", "unfit", Level.BAD),
        (
            {"units": {"keepalived.service": {"active": "inactive"}}},
            "Virtual IP",
            "Keepalived NOT running",
            Level.BAD,
        ),
        ({"langflow": {"ready": False}}, "LangFlow", "NOT ready, UP", Level.BAD),
        ({"patroni": {"error": "refused"}}, "PostgreSQL", "NOT running", Level.BAD),
        ({"etcd": {"error": "refused"}}, "etcd", "NOT healthy", Level.BAD),
        ({"valkey": {"error": "refused"}}, "Valkey", "NO answer", Level.BAD),
        (
            {"valkey": {"role": "slave", "master_link_status": "down"}},
            "Valkey",
            "replica, NO link to the master",
            Level.BAD,
        ),
        ({"minio": {"live": False}}, "Object storage", "NO answer", Level.BAD),
        (
            {"certificates": {"x": "Dec 12 00:00:00 2026 GMT"}},
            "Certificates",
            "17 days",
            Level.WARN,
        ),
        ({"certificates": {"x": "Nov 12 00:00:00 2026 GMT"}}, "Certificates", "EXPIRED", Level.BAD),
        ({"certificates": {}}, "Certificates", "unknown", Level.UNKNOWN),
    ],
)
def test_a_nodes_problem_is_shown_on_its_chip(
    changes: dict[str, Any], layer: str, text: str, level: Level
) -> None:
    assert chips(with_report("n3", **changes), layer)["n3"] == Chip("n3", text, level)


def test_a_drained_langflow_and_a_lagging_standby_are_warnings() -> None:
    members = [
        {"name": "n1", "role": "leader", "state": "running"},
        {"name": "n3", "role": "replica", "state": "streaming", "lag": 200 << 20},
    ]
    rows = [{"pxname": "langflow", "svname": "n3", "status": "DRAIN"}]
    answers: dict[str, Answer] = {
        name: report(name, haproxy=rows, patroni={"members": members}) for name in NODES
    }
    shown = made(answers)
    assert chips(shown, "LangFlow")["n3"] == Chip("n3", "ready, DRAIN", Level.WARN)
    assert chips(shown, "PostgreSQL")["n3"].text == "standby, lag 200 MiB"
    assert chips(shown, "PostgreSQL")["n3"].level is Level.WARN


def test_only_layers_that_the_site_has_are_shown() -> None:
    nodes = [
        {"name": "w", "address": "192.0.2.9", "groups": ["cluster", "etcd"]},
        {"name": "n2", "address": "192.0.2.2", "groups": ["cluster", "langflow"]},
    ]
    agent = {"checks": {"share": {"up": False, "detail": "read-only"}}}
    answers: dict[str, Answer] = {
        "w": report("w", backup={}),
        "n2": report("n2", agent=agent, backup={}),
    }
    shown = page(config(nodes=nodes), answers, NO_ALERTING, AT)
    titles = [layer.title for layer in shown.layers]
    assert titles == ["LangFlow", "etcd", "Shared files", "Certificates", "Backups"]
    assert chips(shown, "Shared files") == {"n2": Chip("n2", "NOT writable", Level.BAD)}
    assert shown.service == "1 of 1 LangFlows ready"
    assert chips(shown, "Backups")["none"].level is Level.UNKNOWN


def test_missing_or_damaged_backups_are_warnings() -> None:
    n1_report = healthy()["n1"]
    assert isinstance(n1_report, dict)
    states: Any = n1_report["backup"]
    states = [{**states["states"][0], "newest": None}, *states["states"][1:]]
    damaged = {"at": AT, "states": states, "problems": ["a gap in the WAL"]}
    shown = chips(with_report("n1", backup=damaged), "Backups")
    assert shown["database"] == Chip("database", "none", Level.WARN)
    assert shown["files"] == Chip("files", "2 h old", Level.OK)
    assert shown["check"] == Chip("check", "1 warning, see above", Level.WARN)


def test_events_of_all_nodes_are_merged_newest_first_and_limited_to_30() -> None:
    answers = healthy()
    answers["n2"] = report("n2", events=[event(i, "info", "check_up", str(i)) for i in range(40)])
    answers["n3"] = report("n3", events={"error": "nothing to read"})
    shown = made(answers).events
    assert len(shown) == 30
    assert [event.time for event in shown] == sorted((e.time for e in shown), reverse=True)
    assert (shown[0].node, shown[0].detail) == ("n2", "0")


def test_alerts_are_deduplicated_sorted_by_severity_and_omitted_if_silenced() -> None:
    down, old = alert("NodeDown", "critical", "gone"), alert("BackupTooOld", "warning", "old")
    silent = alert("Quiet", "critical", "hush", status={"state": "suppressed"})
    alerting = firing([[old, silent, down], [down, old], "no list"])
    assert [(a.name, a.severity) for a in alerting.firing] == [
        ("NodeDown n1", "critical"),
        ("BackupTooOld n1", "warning"),
    ]
    unknown_first = firing([[old, alert("Odd", "catastrophe", "?")]])
    assert [a.severity for a in unknown_first.firing] == ["catastrophe", "warning"]
    assert firing([]) == Alerting(configured=True)


def test_the_rules_define_the_always_firing_alert() -> None:
    rules = ROOT / "roles/prometheus/files/rules/monitoring.yml"
    (group,) = yaml.safe_load(rules.read_text("utf-8"))["groups"]
    always = [rule["alert"] for rule in group["rules"] if rule["expr"] == "vector(1)"]
    assert always == [ALWAYS_FIRES]


def test_the_always_firing_alert_in_one_alertmanager_shows_that_alerts_arrive() -> None:
    assert firing([[], [SWITCH]]) == Alerting(configured=True, fed=True)
    assert firing([[{**SWITCH, "status": {"state": "suppressed"}}]]).fed
    assert not firing([[alert("NodeDown", "critical", "gone")]]).fed


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        (
            "[Errno 2] No such file: '/run/haproxy/admin.sock'",
            "[Errno 2] No such file: 'admin.sock'",
        ),
        ("/etc/langflow-ha/tls/node.crt is missing", "node.crt is missing"),
        ("read error on /var/lib/x/", "read error on "),
        ("https://198.18.79.11:8008/cluster", "https://198.18.79.11:8008/cluster"),
        ("3/4 drives, n1/n2", "3/4 drives, n1/n2"),
        ({"a": ["/srv/langflow/health/n1", 5]}, {"a": ["n1", 5]}),
    ],
)
def test_directories_are_stripped_from_paths(text: Any, shown: Any) -> None:
    assert without_paths(text) == shown


def test_no_directory_of_a_report_reaches_the_page() -> None:
    shown = with_report("n3", minio={"error": "[Errno 13] denied: '/etc/minio/x.key'"})
    assert any("x.key" in warning for warning in shown.cluster.verdict.warnings)
    assert "/etc" not in str(replace(shown, addresses={}))


def test_an_invalid_configuration_is_rejected() -> None:
    from langflow_ha.node.lib.strict import ConfigError

    bad: list[tuple[dict[str, Any], str]] = [
        ({"node": "n9"}, "must be one of the nodes"),
        ({"nodes": [*RAW["nodes"], RAW["nodes"][0]]}, "every name must be unique"),
        ({"listen_address": "n1.example.org"}, "not a name"),
        ({"port": 70000}, "must be a TCP port"),
        ({"alertmanagers": ["alertmanager:9093"]}, "must look like http://"),
        ({"prometheus_urls": ["n1:9090"]}, "prometheus_urls.*must look like http://"),
        ({"limits": {**RAW["limits"], "fresh": 0.0}}, "must be above 0"),
        ({"limits": {**RAW["limits"], "report": 6.0}}, "must be below limits.answer"),
        ({"surprise": 1}, "unknown key"),
    ]
    for changes, text in bad:
        with pytest.raises(ConfigError, match=text):
            config(**changes)
