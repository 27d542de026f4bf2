"""The Prometheus metrics of a real HAProxy."""

from __future__ import annotations

from pathlib import Path

import httpx

from tests.support.real_haproxy import ENDLESS, edge


def test_open_streams_are_counted_in_the_sticky_backend(tmp_path: Path) -> None:
    with edge(tmp_path) as found, found.client.stream("GET", ENDLESS) as stream:
        # Keep a reference, or garbage collection closes the stream and its connection.
        pieces = stream.iter_raw()
        assert any(b"heartbeat" in piece for piece in pieces)
        metrics = httpx.get(f"{found.inner}/metrics", trust_env=False).text.splitlines()
    assert 'haproxy_backend_current_sessions{proxy="langflow_sticky"} 1' in metrics
    assert 'haproxy_backend_current_sessions{proxy="langflow"} 0' in metrics
