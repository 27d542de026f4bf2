"""The role's configuration in a real Squid, in front of stub servers."""

from __future__ import annotations

import base64
import http.client
import os
import runpy
import socket
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from langflow_ha import ROOT

from tests.support.real_haproxy import until
from tests.support.sandbox import isolated, squid, stub

pytestmark = pytest.mark.skipif(
    os.geteuid() != 0, reason="only root can create a network namespace"
)
PROXY = "http://127.0.0.1:3129"
PUBLIC, NODE, PRIVATE, LISTED = "203.0.113.1", "10.1.0.11", "10.2.0.1", "10.1.0.1"
HOSTS = f"""\
{PUBLIC} api.test sub.api.test wild.test a.b.wild.test notwild.test other.test port.test
127.0.0.1 loop.wild.test
{NODE} node.wild.test
{PRIVATE} private.wild.test store.test
{LISTED} inside.wild.test alias.test
"""
SITE = {
    "sandbox_allow": [
        *("API.test", "*.wild.test", "a.b.wild.test", "port.test:8000"),
        *("10.1.0.0/24:80", "[2001:db8::1]"),
    ],
    "sandbox_node_addresses": [NODE],
    "sandbox_web_services": ["http://store.test:8000"],
}


@pytest.fixture
def seen() -> Iterator[list[str]]:
    """The requests that reached port 80."""
    with isolated(PUBLIC, NODE, PRIVATE, LISTED, "2001:db8::1"), stub(80) as web, stub(8000):
        yield web


def get(url: str) -> int:
    return httpx.get(url, proxy=PROXY, verify=False, follow_redirects=True, timeout=30).status_code


def tunnel(target: str) -> int:
    connection = http.client.HTTPConnection("127.0.0.1", 3129, timeout=30)
    try:
        connection.request("CONNECT", target)
        return connection.getresponse().status
    finally:
        connection.close()


def logged(log: Path, line: str) -> None:
    until(lambda: line in log.read_text(), f"the log has {line}")


def test_only_listed_destinations_are_reached(tmp_path: Path, seen: list[str]) -> None:
    allowed = [
        "api.test:80",
        "wild.test:80",
        "a.b.wild.test:80",
        "port.test:8000",
        "store.test:8000",
    ]
    allowed += [f"{LISTED}:80", "inside.wild.test:80", "[2001:db8::1]:80"]
    refused = {
        **dict.fromkeys(["other.test:80", "sub.api.test:80", "notwild.test:80"], "unlisted"),
        **dict.fromkeys(["api.test:8000", "port.test:80", "store.test:80"], "unlisted"),
        **dict.fromkeys([f"{PUBLIC}:80", f"{LISTED}:8000", "alias.test:80"], "unlisted"),
        **dict.fromkeys(["loop.wild.test:80", "node.wild.test:80", f"{NODE}:80"], "protected"),
        "private.wild.test:80": "private",
    }
    with squid(tmp_path, HOSTS, **SITE) as log:
        for target, verdict in refused.items():
            assert (get(f"http://{target}/"), tunnel(target)) == (403, 403), target
            logged(log, f"sandbox={verdict} destination={target} method=GET status=403")
        assert seen == []
        for target in allowed:
            assert (get(f"http://{target}/?key=hidden"), tunnel(target)) == (200, 200), target
        logged(log, "sandbox=allowed destination=api.test:80 method=GET status=200")
        assert "hidden" not in log.read_text()

        assert get("http://api.test/go/http://wild.test/followed") == 200
        assert get("http://api.test/go/http://other.test/elsewhere") == 403
        assert "/followed" in seen and "/elsewhere" not in seen


def test_unlisted_host_is_refused_without_a_dns_query(tmp_path: Path, seen: list[str]) -> None:
    with socket.socket(type=socket.SOCK_DGRAM) as resolver:
        resolver.bind(("127.0.0.1", 53))
        resolver.setblocking(False)
        for allow in ([], [LISTED]):
            with squid(tmp_path, HOSTS, sandbox_allow=allow):
                assert [get(f"http://{host}/") for host in ("data.test", PUBLIC)] == [403, 403]
        with pytest.raises(BlockingIOError):
            resolver.recv(512)
    assert seen == []


def test_log_mode_records_what_enforcing_would_refuse(tmp_path: Path, seen: list[str]) -> None:
    with squid(tmp_path, HOSTS, sandbox_mode="log", **SITE) as log:
        verdicts = {"api.test": "allowed", "other.test": "unlisted", "private.wild.test": "private"}
        for host, verdict in verdicts.items():
            assert get(f"http://{host}/") == 200
            logged(log, f"sandbox={verdict} destination={host}:80 method=GET status=200")
        assert get("http://loop.wild.test/") == 403
    assert len(seen) == len(verdicts)


def test_allowed_requests_go_to_the_company_proxy(tmp_path: Path, seen: list[str]) -> None:
    company = {
        "sandbox_parent_proxy_url": f"http://me:p%20a%25s$%23@{PRIVATE}:3128",
        "sandbox_no_parent_hosts": [".b.wild.test", LISTED],
    }
    login = "Basic " + base64.b64encode(b"me:p a%s$#").decode()
    with stub(3128) as parent, squid(tmp_path, HOSTS, **SITE, **company):
        assert (get("http://api.test/x"), tunnel("api.test:443")) == (200, 200)
        assert get("http://other.test/") == 403
        for direct in ("a.b.wild.test", LISTED, "store.test:8000"):
            assert get(f"http://{direct}/direct") == 200
    assert parent == [f"http://api.test/x {login}", f"api.test:443 {login}"]
    assert seen == ["/direct"] * 2


@pytest.mark.usefixtures("seen")
def test_the_start_check_reaches_an_external_store_through_squid(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    ask_store = runpy.run_path(f"{ROOT}/scripts/langflow_ha/node/langflow/prestart.py")["ask_store"]
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    with squid(tmp_path, HOSTS, **SITE):
        ask_store("http://store.test:8000", None, 30, PROXY)
        ask_store("http://127.0.0.1:8000", None, 30, PROXY)
        with pytest.raises(OSError, match="403"):
            ask_store("http://other.test", None, 30, PROXY)
