"""A password stays text in HAProxy's configuration, whatever characters it has."""

from __future__ import annotations

import httpx
import pytest

from tests.support.real_haproxy import edge, free_port


@pytest.mark.parametrize(
    "password", ["Kq7#vT2mX9pL4wZr8sBn", 'Kq7 "$HOME" it\'s', "Kq7\\x41\\n${PATH}:ä\\"]
)
def test_only_the_whole_password_logs_in(tmp_path, password):
    settings = {
        "haproxy_status_servers": [{"name": "n1", "address": "127.0.0.1"}],
        "haproxy_status_port": free_port(),
        "haproxy_status_networks": ["127.0.0.0/8"],
        "haproxy_status_password": password,
        "haproxy_stats_password": password,
    }
    with edge(tmp_path, **settings) as found, httpx.Client(trust_env=False) as plain:
        for tried, status_page, statistics in [(password, 308, 200), ("Kq7", 401, 401)]:
            assert found.client.get("/ha", auth=("operator", tried)).status_code == status_page
            assert (
                plain.get(f"{found.inner}/stats", auth=("admin", tried)).status_code == statistics
            )
