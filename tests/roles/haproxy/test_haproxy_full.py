"""More clients than a balancer accepts, in a real HAProxy."""

from __future__ import annotations

import socket
from contextlib import ExitStack
from pathlib import Path

import httpx

from tests.support.real_haproxy import edge


def test_liveness_endpoint_responds_while_clients_exhaust_maxconn(tmp_path: Path) -> None:
    """Without an answer the VIP would move, the clients with it, and the next balancer would be full."""
    most = 4
    with edge(tmp_path, haproxy_maxconn=most) as found, ExitStack() as clients:
        address = (found.client.base_url.host, found.client.base_url.port)
        for _ in range(2 * most):
            clients.enter_context(socket.create_connection(address, timeout=5))
        assert httpx.get(f"{found.inner}/live", trust_env=False, timeout=3).status_code == 200
