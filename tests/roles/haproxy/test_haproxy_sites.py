"""A standby site forwards to the writing site, with a real HAProxy for each."""

from __future__ import annotations

import socket
import ssl
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import httpx
import pytest

from tests.support.fake_langflow import SCRIPT, SCRIPT_PATH, TOKEN
from tests.support.real_haproxy import (
    ENDLESS,
    Edge,
    checked,
    configuration,
    edge,
    free_port,
    rendered,
    until,
)

API = "/api/v1/flows/"
LARGE = b"x" * 3_000_000
Pair = tuple[Edge, Edge]


def node_certificate(directory: Path) -> Path:
    """Write a CA and a certificate that it has signed, as the role tls names them."""
    new = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1"
    for rest in (
        "-subj /CN=ca -keyout ca.key -out ca.crt",
        "-subj /CN=node -keyout node.key -out node.crt -CA ca.crt -CAkey ca.key",
    ):
        subprocess.run(f"{new} {rest}".split(), cwd=directory, check=True, capture_output=True)
    return directory


def serve(site: Edge, *, on: bool) -> None:
    """Start or stop the site's LangFlow and its primary."""
    site.langflow.alive = site.langflow.ready = site.langflow.primary = on
    until(lambda: (site.stats("langflow_alive")["status"] == "UP") == on, "LangFlow has changed")
    site.command.order(f"set server database/n1 health {'up' if on else 'down'}")


def peer_is_up(site: Edge) -> bool:
    row = site.stats("peer_site", "vip")
    return row["status"] == "UP" and row["check_status"].endswith("L7OK")


@contextmanager
def pair(directory: Path, **changes: Any) -> Iterator[Pair]:
    """Run a writing site and a standby site. Each has its own port for the other, because they share a host."""
    ports = [free_port(), free_port()]
    node_certificate(directory)
    with ExitStack() as stack:
        sites = []
        for own, other in (ports, ports[::-1]):
            (directory / str(own)).mkdir()
            site = edge(
                directory / str(own),
                replacements={
                    f"vip 127.0.0.1:{own}": f"vip 127.0.0.1:{other}",
                    "inter 2s fastinter 1s downinter 500ms": "inter 100ms",
                    "inter 2s fastinter 200ms downinter 250ms": "inter 100ms",
                },
                haproxy_peer_address="127.0.0.1",
                haproxy_peer_port=own,
                haproxy_tls_directory=str(directory),
                **changes,
            )
            sites.append(stack.enter_context(site))
        writer, standby = sites
        serve(standby, on=False)
        until(lambda: peer_is_up(standby), "the standby site sees the writing site")
        until(lambda: writer.stats("peer_site", "vip")["status"] == "DOWN", "the reverse")
        yield writer, standby


@pytest.fixture(scope="module")
def tls(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return tmp_path_factory.mktemp("sites")


@pytest.fixture(scope="module")
def sites(tls: Path) -> Iterator[Pair]:
    with pair(
        tls,
        haproxy_connections_per_address=6,
        haproxy_status_servers=[{"name": "n1", "address": "127.0.0.1"}],
        haproxy_status_port=free_port(),
        haproxy_status_networks=["127.0.0.1"],
        haproxy_status_password="secret",
    ) as found:
        yield found


def client_at(address: str, site: Edge) -> httpx.Client:
    transport = httpx.HTTPTransport(verify=False, local_address=address)
    return httpx.Client(base_url=site.client.base_url, transport=transport, trust_env=False)


def peer_client(site: Edge, certificate: Path | None) -> httpx.Client:
    """Return a client of the port to which `site` forwards."""
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    if certificate:
        context.load_cert_chain(certificate / "node.crt", certificate / "node.key")
    address = site.stats("peer_site", "vip")["addr"]
    return httpx.Client(base_url=f"https://{address}", verify=context, trust_env=False)


def usable(site: Edge) -> int:
    return httpx.get(f"{site.inner}/usable", trust_env=False).status_code


def test_langflow_sees_the_client_and_not_the_standby_site(sites: Pair) -> None:
    writer, standby = sites
    for address in ("127.0.0.7", "127.0.0.8"):
        with client_at(address, standby) as client:
            for _ in range(2):
                answer = client.post(API, json={}, headers={"x-forwarded-for": "192.0.2.1"})
                assert answer.json()["x-forwarded-for"] == address
    assert answer.json()["x-forwarded-port"] == str(standby.client.base_url.port)
    assert writer.line_of(answer.headers["x-trace-id"])["client"] == "127.0.0.8"
    assert standby.langflow.seen[API] == 0


def test_streams_of_many_clients_do_not_count_as_one_address(sites: Pair) -> None:
    with ExitStack() as stack:
        streams = []
        for number in range(10, 24):
            client = stack.enter_context(client_at(f"127.0.0.{number}", sites[1]))
            streams.append(stack.enter_context(client.stream("GET", ENDLESS)).iter_lines())
        assert [next(lines) for lines in streams] == ["event: connected"] * 14


def test_the_standby_site_serves_the_frontend_from_its_cache(sites: Pair) -> None:
    standby = sites[1]
    answers = [standby.client.get(SCRIPT_PATH) for _ in range(2)]
    assert [answer.content for answer in answers] == [SCRIPT] * 2
    assert standby.line_of(answers[1].headers["x-trace-id"])["server"] == "<CACHE>"


def test_a_websocket_passes_both_sites(sites: Pair) -> None:
    upgrade = {"connection": "upgrade", "upgrade": "echo"}
    with sites[1].client.stream("GET", "/api/v1/voice/ws", headers=upgrade) as answer:
        assert answer.status_code == 101
        link = answer.extensions["network_stream"]
        link.write(b"hello")
        assert link.read(5, 10) == b"hello"


def test_a_large_upload_needs_a_login_at_the_writing_site(sites: Pair) -> None:
    writer, standby = sites
    for content in (LARGE, iter([LARGE])):
        answer = standby.client.post(API, content=content, headers={"authorization": TOKEN})
        assert answer.headers["x-received"] == str(len(LARGE))
    before = writer.langflow.seen[API]
    expired = standby.client.post(API, content=LARGE, headers={"authorization": "Bearer old"})
    assert expired.status_code == 401
    assert standby.client.post(API, content=LARGE).status_code == 413
    assert writer.langflow.seen[API] == before


def test_the_status_page_stays_local(sites: Pair) -> None:
    answer = sites[1].client.get("/ha/", auth=("operator", "secret"))
    assert sites[1].line_of(answer.headers["x-trace-id"])["backend"] == "status_page"


def test_peer_port_requires_a_certificate_from_the_ca(
    sites: Pair, tls: Path, tmp_path: Path
) -> None:
    with peer_client(sites[1], tls) as client:
        assert client.get(API).status_code == 200
    for certificate in (None, node_certificate(tmp_path)):
        with peer_client(sites[1], certificate) as client, pytest.raises(httpx.TransportError):
            client.get(API)


def test_a_drain_at_the_standby_site_does_not_stop_forwarding(sites: Pair) -> None:
    standby = sites[1]
    standby.command.drain("n1", 1)
    assert standby.client.post(API, json={}).status_code == 200
    standby.command.undrain("n1")
    until(lambda: standby.stats("langflow_alive")["status"] == "DOWN", "the check has run")
    assert standby.client.post(API, json={}).status_code == 200


def test_a_database_failover_holds_requests_and_keeps_both_sites_healthy(sites: Pair) -> None:
    writer, standby = sites
    writer.langflow.primary = writer.langflow.ready = False
    for backend in ("database", "langflow"):
        until(lambda name=backend: writer.stats(name)["status"] == "DOWN", "the outage is seen")
    with ThreadPoolExecutor() as pool:
        waiting = [pool.submit(site.client.post, API, json={}) for site in sites]
        checks = writer.langflow.seen["/health"]
        until(lambda: writer.langflow.seen["/health"] > checks + 6, "several checks have run")
        assert [site.client.get("/site-health").status_code for site in sites] == [200, 200]
        assert usable(standby) == 200
        assert not any(request.done() for request in waiting)
        writer.langflow.primary = writer.langflow.ready = True
        assert [request.result().status_code for request in waiting] == [200, 200]
    # The line of a health check would have no path, because the answer comes before the path is stored.
    assert '"path":"-"' not in writer.log.read_text() + standby.log.read_text()


def test_a_switchover_answers_503_and_then_reverses_the_direction(tmp_path: Path) -> None:
    with pair(tmp_path, haproxy_database_wait_seconds=1) as (old, new), peer_client(new, tmp_path) as link:  # fmt: skip
        assert link.get(API).status_code == 200
        serve(old, on=False)
        until(lambda: usable(new) == 503, "the standby site has noticed")
        for site in (old, new):
            for path in ("/site-health", "/a/page", API):
                answer = site.client.get(path)
                assert (answer.status_code, answer.headers["retry-after"]) == (503, "5")
        serve(new, on=True)
        until(lambda: peer_is_up(old), "the former writing site has noticed")
        assert old.client.post(API, json={}).status_code == 200
        # This connection is from before the switchover. Its requests must not be sent back.
        assert link.get("/a/page").status_code == 503
        assert new.langflow.seen[API] == 1


def test_proxies_in_front_do_not_change_the_port_between_the_sites(tmp_path: Path) -> None:
    port = free_port()
    settings = {
        "haproxy_peer_address": "127.0.0.1",
        "haproxy_peer_port": port,
        "haproxy_tls_directory": str(node_certificate(tmp_path)),
        "haproxy_proxy_protocol_networks": ["127.0.0.9"],
        "haproxy_trusted_proxies": ["192.0.2.0/24"],
    }
    done = checked(tmp_path, configuration(tmp_path, **settings))
    assert "placed after" not in done.stderr
    context = ssl.create_default_context(cafile=tmp_path / "ca.crt")
    context.check_hostname = False
    context.load_cert_chain(tmp_path / "node.crt", tmp_path / "node.key")
    with (
        edge(tmp_path, **settings),
        socket.create_connection(("127.0.0.1", port), 10, ("127.0.0.9", 0)) as plain,
        context.wrap_socket(plain) as link,
    ):
        link.sendall(b"GET /site-health HTTP/1.1\r\nhost: langflow\r\n\r\n")
        assert link.recv(12) == b"HTTP/1.1 200"


def test_unpaired_site_has_no_forwarding_rules() -> None:
    text = rendered()
    assert [word for word in ("peer_site", "site-health", "!forwarded") if word in text] == []
