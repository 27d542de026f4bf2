"""What the agent and the report know about Keepalived, MinIO's healing and rejected passwords."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from langflow_ha.node.health_agent import gather, report
from langflow_ha.node.health_agent.decide import decide
from langflow_ha.node.health_agent.model import LocalFacts, VipEligibility
from langflow_ha.node.health_agent.snapshot import Snapshot, metrics_text, peer_json
from langflow_ha.node.lib.probing import probes
from langflow_ha.node.lib.probing.peer import parse_peer

from tests.support.health_agent import FAILED, RAW, Node, make, view


def snapshot(node: Node, around: LocalFacts) -> Snapshot:
    node.rounds(3)
    decision = decide(node.config, node.state, [], around, node.now)
    return Snapshot(node.config, decision, 0, "boot", 1, 0, 0, 0, 0, around)


@pytest.mark.parametrize(
    ("state", "fit"),
    [("up", True), ("unknown", True), ("down", False), ("lowerlayerdown", False), ("", False)],
)
def test_a_balancer_is_unfit_while_the_vips_interface_is_down_or_missing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, state: str, fit: bool
) -> None:
    monkeypatch.setattr(probes, "_INTERFACES", str(tmp_path))
    if state:
        (tmp_path / "eth1").mkdir()
        (tmp_path / "eth1/operstate").write_text(f"{state}\n")
    node = Node(make(vip_interface="eth1"))
    snap = snapshot(node, gather.read_local_facts(node.config))
    assert parse_peer(peer_json(snap, node.now)).fit is fit
    reasons = () if fit else ("eth1 is down, so Keepalived is in FAULT",)
    assert snap.decision.verdict.reasons == reasons


def test_the_vip_is_not_released_to_a_peer_without_keepalived() -> None:
    peer = Node(make(node="n2"))
    stopped = snapshot(peer, LocalFacts(False, False, keepalived=False))
    views = {"n2": parse_peer(peer_json(stopped, peer.now)), "n3": view("n3", fit=False)}
    owner = Node(make())
    owner.held = True
    owner.rounds(3)
    assert owner.rounds(3, views=views, haproxy=FAILED).verdict.standing is VipEligibility.UNFIT
    views["n2"] = replace(views["n2"], keepalived=True)
    assert owner.round(views=views, haproxy=FAILED).verdict.standing is VipEligibility.YIELDING


@pytest.mark.parametrize(
    ("member", "healing", "sample"), [(True, True, "1"), (True, False, "0"), (False, True, None)]
)
def test_only_minio_members_export_healing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, member: bool, healing: bool, sample: str | None
) -> None:
    monkeypatch.setattr(gather, "_STORE_HEALING", str(tmp_path / "healing"))
    if healing:
        (tmp_path / "healing").touch()
    node = Node(make(report={**RAW["report"], "minio_url": "https://127.0.0.1:1" * member}))
    lines = metrics_text(snapshot(node, gather.read_local_facts(node.config)), node.now).decode()
    samples = dict(line.split(" ", 1) for line in lines.splitlines())
    assert samples.get("langflow_ha_store_healing") == sample


@pytest.mark.parametrize(
    ("ready", "logged", "expected"),
    [
        (False, 'FATAL:  password authentication failed for user "langflow_a"', ["langflow"]),
        (False, "the queue does not answer: it replied '-WRONGPASS invalid'", ["langflow"]),
        (False, "the database does not answer: connection refused", []),
        (True, "password authentication failed", []),
    ],
)
def test_a_rejected_password_is_reported_while_langflow_is_not_ready(
    monkeypatch: pytest.MonkeyPatch, ready: bool, logged: str, expected: list[str]
) -> None:
    monkeypatch.setattr(report, "_run", lambda *_: logged)
    found = report.with_rejected_logins(make(), {"langflow": {"ready": ready}})
    assert found["rejected_logins"] == {"of": expected}
