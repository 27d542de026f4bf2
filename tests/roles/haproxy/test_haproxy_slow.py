"""A LangFlow that is starved of CPU, behind a real HAProxy."""

from __future__ import annotations

import time
from pathlib import Path

from tests.support.real_haproxy import Edge, edge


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
