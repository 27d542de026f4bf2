"""Proxies in front of a real HAProxy: the client's address counts, and only a trusted peer can give it."""

from __future__ import annotations

import json
import socket
import ssl
from contextlib import ExitStack, closing
from http.client import HTTPConnection

import pytest

from tests.support.real_haproxy import edge, free_port

WAF, OUTER_WAF, TCP_PROXY, UNTRUSTED = "127.0.1.1", "198.51.100.1", "127.0.2.1", "127.0.3.1"
USER, OPERATOR = "203.0.113.7", "192.0.2.7"
LIMIT = 3


@pytest.fixture(scope="module")
def behind(tmp_path_factory):
    # More networks than fit into one line of the configuration.
    others = [f"10.{n}.0.0/16" for n in range(70)]
    with edge(
        tmp_path_factory.mktemp("edge"),
        haproxy_trusted_proxies=[*others, "127.0.1.0/24", OUTER_WAF],
        haproxy_proxy_protocol_networks=TCP_PROXY,
        haproxy_connections_per_address=LIMIT,
        haproxy_status_servers=[{"name": "n1", "address": "127.0.0.1"}],
        haproxy_status_port=free_port(),
        haproxy_status_networks=[OPERATOR],
        haproxy_status_password="secret",
    ) as found:
        yield found


def connect(found, peer, announced="", *, tls=True):
    """Connect from the address `peer`; `announced` is the client in a PROXY header."""
    port = found.client.base_url.port if tls else found.plain_port
    link = socket.create_connection(("127.0.0.1", port), 30, (peer, 0))
    if announced:
        link.sendall(f"PROXY TCP4 {announced} 127.0.0.1 40000 443\r\n".encode())
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    connection = HTTPConnection("langflow")
    connection.sock = context.wrap_socket(link) if tls else link
    return closing(connection)


def get(connection, *forwarded_for, path="/api/v1/version"):
    connection.putrequest("GET", path)
    for line in forwarded_for:
        connection.putheader("x-forwarded-for", line)
    connection.endheaders()
    return connection.getresponse()


def client_seen(found, answer):
    """Return the address that LangFlow got, which must also be the one in the log."""
    address = json.load(answer)["x-forwarded-for"]
    assert found.line_of(answer.headers["x-trace-id"])["client"] == address
    return address


@pytest.mark.parametrize(
    ("peer", "announced", "header", "client"),
    [
        (WAF, "", [USER], USER),
        (WAF, "", ["2001:db8::7"], "2001:db8::7"),
        (WAF, "", [f"{USER}:50123"], USER),
        (WAF, "", [], WAF),
        (WAF, "", [f"{OPERATOR}, {USER}"], USER),
        (WAF, "", [OPERATOR, USER], USER),
        (WAF, "", [f"{OPERATOR}, {USER}, {OUTER_WAF}"], USER),
        (WAF, "", [f"{OPERATOR}, {OPERATOR}, unknown"], WAF),
        (UNTRUSTED, "", [OPERATOR], UNTRUSTED),
        (UNTRUSTED, "", [f"{OPERATOR}, {WAF}"], UNTRUSTED),
        (TCP_PROXY, USER, [OPERATOR], USER),
        (TCP_PROXY, OUTER_WAF, [USER], USER),
    ],
)
def test_langflow_and_the_log_get_the_clients_address(behind, peer, announced, header, client):
    with connect(behind, peer, announced) as connection:
        assert client_seen(behind, get(connection, *header)) == client


def test_each_request_on_a_proxys_connection_has_its_own_client(behind):
    with connect(behind, WAF) as connection:
        seen = [client_seen(behind, get(connection, *h)) for h in ([OPERATOR], [USER], [])]
    assert seen == [OPERATOR, USER, WAF]


@pytest.mark.parametrize(("peer", "announced"), [(UNTRUSTED, USER), (WAF, USER), (TCP_PROXY, "")])
def test_the_proxy_protocol_is_for_the_listed_peers_only(behind, peer, announced):
    with pytest.raises((ssl.SSLError, ConnectionError)):
        connect(behind, peer, announced)


def test_the_redirect_to_https_accepts_the_proxy_protocol(behind):
    with connect(behind, TCP_PROXY, USER, tls=False) as connection:
        assert get(connection).status == 308


@pytest.mark.parametrize(
    ("peer", "announced", "header", "status"),
    [
        (WAF, "", OPERATOR, 401),
        (WAF, "", f"{OPERATOR}, {USER}", 403),
        (TCP_PROXY, OPERATOR, USER, 401),
        (TCP_PROXY, USER, OPERATOR, 403),
        (UNTRUSTED, "", OPERATOR, 403),
    ],
)
def test_the_status_page_asks_only_operators_for_a_password(
    behind, peer, announced, header, status
):
    with connect(behind, peer, announced) as connection:
        assert get(connection, header, path="/ha/").status == status


@pytest.mark.parametrize(("peer", "busy"), [(WAF, "203.0.113.20"), (TCP_PROXY, "203.0.113.30")])
def test_the_limit_per_address_is_for_each_client_of_a_proxy(behind, peer, busy):
    with ExitStack() as links:

        def open_stream(client):
            link = links.enter_context(connect(behind, peer, client if peer == TCP_PROXY else ""))
            return links.enter_context(get(link, client, path="/api/v1/webhook-events/x")).status

        assert [open_stream(busy) for _ in range(LIMIT + 1)] == [200] * LIMIT + [429]
        assert {open_stream(f"203.0.113.10{n}") for n in range(2 * LIMIT)} == {200}
