"""Every event of the daemons becomes a sentence."""

from __future__ import annotations

import ast

import pytest
from langflow_ha import ROOT
from langflow_ha.node.status_page.sentences import KINDS, sentence

NODES = ("n3", "LF1.corp.example.org")


def emitted() -> set[str]:
    """Return the kinds in all `Event(level, kind, detail)` calls of the daemons whose journals the page shows."""
    daemons = (
        ROOT / "scripts/langflow_ha/node" / name
        for name in ("health_agent", "fast_failover", "background_runs")
    )
    sources = (file.read_text("utf-8") for daemon in daemons for file in daemon.glob("*.py"))
    return {
        kind.value
        for source in sources
        if "from langflow_ha.node.lib.journal import" in source
        for call in ast.walk(ast.parse(source))
        if isinstance(call, ast.Call) and getattr(call.func, "id", "") == "Event"
        for kind in ast.walk(call.args[1])
        if isinstance(kind, ast.Constant) and isinstance(kind.value, str)
    }


def test_every_kind_of_event_has_a_sentence() -> None:
    assert emitted() == {*KINDS, "check_up", "check_down", "verdict", "agent_word"}
    for kind in KINDS:
        text = sentence("n3", kind, "", NODES)
        assert text.startswith("n3") and text.endswith(".") and "_" not in text, text


@pytest.mark.parametrize(
    ("kind", "detail", "said"),
    [
        ("check_down", "langflow: no answer in 1 s", "n3's LangFlow left the pool: no answer in 1 s."),
        ("check_down", "whole: HTTP 503", "n3's HAProxy no longer has every LangFlow in its pool."),
        ("check_down", "valkey: [Errno 111] Connection refused", "n3 cannot reach Valkey: connection refused."),
        ("check_down", "tie:fd00::1:22: timed out", "n3 cannot reach the tie-breaker fd00::1:22: timed out."),
        ("check_down", "memory: no cgroup", "n3 cannot measure its LangFlow's memory use: no cgroup."),
        ("check_up", "peer:LF1.corp.example.org", "n3 reaches LF1.corp.example.org's health agent."),
        ("verdict", "fit, weight 40", "n3 is eligible for the virtual IP."),
        ("verdict", "unfit, weight -100: haproxy: HTTP 500", "n3 is unfit for the virtual IP: haproxy: HTTP 500."),
        ("agent_word", "down #share failing only here", "n3 took its LangFlow out of the pool: share failing only here."),
        ("agent_word", "up 0%", "n3's LangFlow is drained."),
        ("agent_word", "up 10%", "n3's LangFlow is limited to 10% of its usual traffic."),
        ("node_back", "LF1.corp.example.org: agent", "n3 is in contact with LF1.corp.example.org again."),
        ("lease_not_ended", 'renewed {"leader": "n1", "views": {}}', "n3 did not revoke the lease of the database primary n1: renewed."),
        ("run_not_closed", '{"job": "0123456789"} HTTP 500', "n3 could not update an orphaned run 01234567: HTTP 500."),
        ("new_kind", '{node} {"torn', 'n3 reports new kind: {node} {"torn.'),
    ],
)  # fmt: skip
def test_events_are_rendered_as_the_expected_sentences(kind: str, detail: str, said: str) -> None:
    assert sentence("n3", kind, detail, NODES) == said


def test_a_long_detail_is_truncated() -> None:
    assert len(sentence("n3", "recycle_waits", "x" * 10_000, NODES)) < 400
