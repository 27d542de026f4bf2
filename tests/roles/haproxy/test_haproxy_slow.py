"""A LangFlow that is starved of CPU, behind a real HAProxy."""

from __future__ import annotations

import time
from pathlib import Path

import pytest

from tests.support.real_haproxy import Edge, edge

UNCHECKED = {"haproxy_check_timeout_ms": 60000, "haproxy_alive_timeout_ms": 60000}


def _is_down(found: Edge) -> bool:
    return "DOWN" in found.command.servers("n1")["langflow"]["status"]


def test_requests_are_served_when_every_readiness_check_times_out(tmp_path: Path) -> None:
    with edge(tmp_path, haproxy_check_timeout_ms=200) as found:
        found.langflow.delay_s = 0.6
        end = time.monotonic() + 10
        while not _is_down(found):
            assert time.monotonic() < end, "the readiness check did not time out"
            time.sleep(0.05)
        # This is long enough for the other check to exceed a 200 ms timeout too.
        time.sleep(2)
        assert found.client.get("/a/page").status_code == 200


def test_the_list_of_mcp_servers_may_take_longer_than_other_reads(tmp_path: Path) -> None:
    with edge(tmp_path, haproxy_read_timeout_seconds=1) as found:
        found.langflow.delay_s = 1.3
        assert found.client.get("/api/v2/mcp/servers?action_count=true").status_code == 200
        assert found.langflow.seen["/api/v2/mcp/servers"] == 1


@pytest.mark.parametrize("path", ["/health", "/"])
def test_a_page_does_not_wait_for_a_blocked_node(tmp_path, path):
    with edge(tmp_path, nodes=2, replacements={"max-age=10": "no-store"}, **UNCHECKED) as found:
        blocked, free = found.nodes
        blocked.delay_s = 60
        blocked.seen.clear()
        free.seen.clear()
        for _ in range(2):
            assert found.client.get(path, timeout=20).status_code == 200
        assert blocked.seen[path] and free.seen[path] >= 2


@pytest.mark.parametrize(
    ("settings", "headers"),
    [
        ({"nodes": 1}, {}),
        ({"nodes": 2, "haproxy_backend_policy": "prefer_local"}, {}),
        ({"nodes": 2}, {"x-langflow-node": "n1"}),
    ],
    ids=["alone", "with a standby", "pinned"],
)
def test_a_page_waits_if_no_other_node_may_answer(tmp_path, settings, headers):
    with edge(tmp_path, **settings, **UNCHECKED) as found:
        for node in found.nodes:
            node.delay_s = 2.5
        answer = found.client.get("/health", headers=headers)
        assert answer.status_code == 200
        assert found.stats("langflow_sticky", "BACKEND")["wretr"] == "0"
