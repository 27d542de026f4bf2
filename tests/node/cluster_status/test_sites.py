"""The verdicts and views of a paired site, from its nodes' reports."""

from __future__ import annotations

import json
from typing import Any

import pytest
from langflow_ha.controller.status.render import show
from langflow_ha.node.cluster_status.model import Verdict
from langflow_ha.node.status_page import render
from langflow_ha.node.status_page.model import Level
from rich.console import Console

from tests.support.status_page import NODES, healthy, made, report

SILENT = {"error": "its last status is 99 s old"}
PAIR = {
    "peer_mode": "writing",
    "database_lag_seconds": 0.4,
    "files_lag_seconds": 42.0,
    "automatic": True,
    "witness_reachable": True,
    "can_switch": True,
    "because": [],
}


def paired(mode: str, leader_state: str = "streaming", **pair: Any) -> dict[str, Any]:
    """Return the reports of the site `south`, whose database n1 leads."""
    writer = "south" if mode == "writing" else "north"
    guard = {"site": "south", "peer": "north", "writer": writer, "epoch": 17, "mode": mode}
    site_fields = {"site": {**guard, "pair": PAIR | pair}, "site_standby": mode != "writing"}
    reports = {name: report(name) | site_fields for name in NODES}
    if mode != "writing":
        members = [{"name": "n1", "role": "standby_leader", "state": leader_state}]
        members += [{"name": n, "role": "replica", "state": "streaming"} for n in ("n2", "n3")]
        for one in reports.values():
            one["patroni"] = {"members": members}
            one["langflow"] = {"error": "Connection refused"}
            one["units"] = one["units"] | {"langflow.service": {"active": "inactive"}}
            one["backup"] = {"at": 0, "states": [], "problems": []}
    return reports


def verdict(reports: dict[str, Any]) -> Verdict:
    return made(reports).cluster.verdict


def terminal(reports: dict[str, Any]) -> str:
    console = Console(width=80)
    with console.capture() as capture:
        show(made(reports).cluster, console)
    return capture.get()


@pytest.mark.parametrize("mode", ["writing", "following"])
def test_a_healthy_site_can_fail_over_and_shows_no_fault(mode: str) -> None:
    assert verdict(paired(mode)) == Verdict(True, ())
    levels = {chip.level for layer in made(paired(mode)).layers for chip in layer.chips}
    assert levels == {Level.OK}
    assert "BAD" not in terminal(paired(mode))


def test_a_standby_site_that_lost_the_writer_can_still_fail_over() -> None:
    found = verdict(paired("following", leader_state="running"))
    assert found.can_fail_over
    assert found.warnings == (
        "n1: the standby leader does not stream from the other site (docs/sites.md)",
    )


@pytest.mark.parametrize(
    ("role", "state", "reason"),
    [
        ("replica", "running", "without n1: no standby leader and no streaming replica"),
        ("leader", "running", "n2 is a PostgreSQL primary at a standby site"),
        ("standby_leader", "streaming", "3 PostgreSQL standby leaders"),
    ],
)
def test_a_standby_site_needs_one_leader_and_a_successor(
    role: str, state: str, reason: str
) -> None:
    reports = paired("following")
    for member in reports["n1"]["patroni"]["members"][1:]:
        member.update(role=role, state=state)
    assert any(reason in line for line in verdict(reports).because)


@pytest.mark.parametrize(
    ("mode", "playbook"), [("stopped", "site_rejoin.yml"), ("draining", "site_switchover.yml")]
)
def test_a_halted_site_names_its_playbook(mode: str, playbook: str) -> None:
    (reason,) = verdict(paired(mode)).because
    assert reason.startswith("now: ") and playbook in reason


@pytest.mark.parametrize(
    ("mode", "silent", "reasons"),
    [
        ("writing", ["n3"], []),
        ("writing", ["n2"], ["without n1: PostgreSQL cannot be promoted on n2"]),
        ("following", ["n2"], []),
        ("following", ["n1", "n2", "n3"], ["without n1: PostgreSQL cannot be promoted on n2, n3"]),
    ],
)
def test_a_node_with_a_silent_site_guard_cannot_be_promoted(
    mode: str, silent: list[str], reasons: list[str]
) -> None:
    reports = paired(mode)
    for name in silent:
        reports[name]["site"] = SILENT
    found = verdict(reports)
    assert [line.partition(", because")[0] for line in found.because] == reasons
    assert found.warnings == tuple(
        f"{n}: its site guard is silent: {SILENT['error']}" for n in silent
    )


def test_terminal_and_json_views_show_the_state_of_the_site_pair() -> None:
    text = terminal(paired("following"))
    for line in (
        "this site: standby",
        "writing site: north",
        "database lag: 0 s",
        "file lag: 42 s",
    ):
        assert line in text
    assert "automatic failover: armed\ncan switch sites now: yes\ncan fail over now: yes" in text
    data = json.loads(render.data(made(paired("following"))))
    assert data["sites"].items() >= {"writer": "north", **PAIR}.items()
    assert data["summary"]["standby_leaders"] == ["n1"]
    assert data["summary"]["postgresql_primaries"] == []


def test_the_views_say_why_the_sites_cannot_switch() -> None:
    reports = paired("writing", can_switch=False, because=["<b> lags"], files_lag_seconds=None)
    assert "can switch sites now: NO, because\n  <b> lags" in terminal(reports)
    html = render.html(made(reports)).decode()
    assert "Can switch sites now: no, because\n<ul><li>&lt;b&gt; lags" in html
    assert "<dt>File lag</dt><dd>unknown</dd>" in html


def test_an_unpaired_site_shows_no_two_site_fields() -> None:
    data = json.loads(render.data(made(healthy())))
    assert "sites" not in data and "standby_leaders" not in data["summary"]
    assert not {"paired", "guard", "standby", "standby_leader"} & set(data["nodes"][0])
    assert "switch sites" not in terminal(healthy()) + render.html(made(healthy())).decode()


def test_the_pair_status_comes_from_a_guard_that_has_a_database() -> None:
    reports = paired("following")
    reports["n1"]["patroni"] = {"error": "Connection refused"}
    reports["n1"]["site"] = reports["n1"]["site"] | {"pair": None}
    assert "can switch sites now: yes" in terminal(reports)


def test_the_views_name_the_last_party_that_keeps_an_armed_writer_running() -> None:
    alone = paired("writing", peer_mode="unknown")
    assert "can fail over now: yes, except for the witness" in terminal(alone)
    assert "witness is a single point of failure" in render.html(made(alone)).decode()
    assert "except for the standby site" in terminal(paired("writing", witness_reachable=False))
    assert "single point" not in terminal(paired("writing", peer_mode="unknown", automatic=False))
    assert "single point" not in terminal(paired("following", peer_mode="unknown"))
