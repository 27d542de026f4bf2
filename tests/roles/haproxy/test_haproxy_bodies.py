"""Limits on request bodies and on connections per address, in a real HAProxy."""

from __future__ import annotations

import json
import select
import socket
import ssl
from contextlib import ExitStack, suppress
from http.client import HTTPResponse
from threading import Timer

import pytest

from tests.support.fake_langflow import TOKEN
from tests.support.real_haproxy import edge, until

UPLOAD = "/api/v1/files/upload/x"
SMALL, LARGEST = 100_000, 1_000_000
LIMITS = {"haproxy_small_body_bytes": SMALL, "haproxy_max_body_bytes": LARGEST}


@pytest.fixture(scope="module")
def limited(tmp_path_factory):
    with edge(tmp_path_factory.mktemp("edge"), **LIMITS) as found:
        yield found


def connect(found):
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    address = (found.client.base_url.host, found.client.base_url.port)
    # TLS 1.3 would make the socket readable by its session tickets.
    context.maximum_version = ssl.TLSVersion.TLSv1_2
    return context.wrap_socket(socket.create_connection(address, timeout=30))


def begin(found, length, sent, token=""):
    """Send `sent` bytes of a body. With `length` None it is chunked, and ends there."""
    link = connect(found)
    head = f"POST {UPLOAD} HTTP/1.1\r\nhost: x\r\n" + (
        f"authorization: {token}\r\n" if token else ""
    )
    if length is None:
        request = f"{head}transfer-encoding: chunked\r\n\r\n{sent:x}\r\n{'a' * sent}\r\n0\r\n\r\n"
    else:
        request = f"{head}content-length: {length}\r\n\r\n{'a' * sent}"
    with suppress(OSError):  # A refusal may come before the end.
        link.sendall(request.encode())
    return link


def status(link):
    """Return the answer's status. A refusal has to explain itself."""
    with link:
        answer = HTTPResponse(link)
        answer.begin()
        assert answer.status == 200 or json.loads(answer.read())["detail"]
        assert (answer.status == 429) == ("retry-after" in answer.headers)
        return answer.status


@pytest.mark.parametrize("chunked", [False, True])
@pytest.mark.parametrize(
    ("size", "token"), [(10, ""), (10_000, ""), (SMALL, ""), (SMALL + 1, TOKEN), (LARGEST, TOKEN)]
)
def test_a_body_within_the_limits_arrives_whole(limited, size, token, chunked):
    body = b"a" * size
    answer = limited.client.post(
        UPLOAD,
        content=iter([body]) if chunked else body,
        headers={"authorization": token} if token else {},
    )
    assert (answer.status_code, answer.headers["x-received"]) == (200, str(size))


@pytest.mark.parametrize(
    ("length", "token", "expected"),
    [(SMALL + 1, "", 413), (SMALL + 1, "Bearer expired", 401), (LARGEST + 1, TOKEN, 413)],
)
def test_content_length_over_a_limit_is_rejected_before_langflow(limited, length, token, expected):
    before = limited.langflow.seen[UPLOAD]
    assert status(begin(limited, length, 20_000, token)) == expected
    assert limited.langflow.seen[UPLOAD] == before


@pytest.mark.parametrize(("most", "token"), [(SMALL, ""), (SMALL, "Bearer x"), (LARGEST, TOKEN)])
def test_chunked_body_is_cut_off_at_the_limit(tmp_path, most, token):
    with edge(tmp_path, **LIMITS) as found:
        for size in (most + 1, 3 * most):
            assert status(begin(found, None, size, token)) == 413
    assert found.langflow.received <= 2 * most
    assert found.langflow.whole_bodies == 0


def test_large_uploads_are_limited_in_total_and_free_their_share(tmp_path):
    with edge(tmp_path, **LIMITS) as found:
        first, second = (begin(found, LARGEST, 20_000, TOKEN) for _ in range(2))
        until(lambda: found.langflow.seen[UPLOAD] == 2, "both have begun")
        assert status(begin(found, SMALL + 1, 20_000, TOKEN)) == 429
        assert status(begin(found, SMALL, SMALL)) == 200
        first.sendall(b"a" * (LARGEST - 20_000))
        assert status(first) == 200
        second.close()
        until(lambda: found.stats("langflow")["scur"] == "0", "both have ended")
        again = [begin(found, LARGEST, LARGEST, TOKEN) for _ in range(2)]
        assert [status(link) for link in again] == [200, 200]


def test_slow_bodies_time_out_with_408(tmp_path):
    with edge(tmp_path, haproxy_body_timeout_seconds=1) as found:
        short, long = begin(found, 99, 1), begin(found, 90_000, 40_000)
        while not select.select([long], [], [], 0.2)[0]:
            long.sendall(b"a")
        assert (status(short), status(long)) == (408, 408)
        assert found.langflow.seen[UPLOAD] == 1


def test_body_timeout_does_not_apply_to_the_response(tmp_path):
    with edge(tmp_path, haproxy_body_timeout_seconds=1) as found:
        found.langflow.model_answers.clear()
        Timer(4, found.langflow.model_answers.set).start()
        assert found.client.post("/api/v1/run/x", content=b"a" * 90_000).status_code == 200


def test_one_address_cannot_take_every_slot_with_unfinished_bodies(tmp_path):
    settings = {"haproxy_uploads_per_address": 2, "haproxy_body_timeout_seconds": 2}
    with edge(tmp_path, **settings) as found, ExitStack() as links:
        for _ in range(2):
            links.enter_context(begin(found, 90_000, 20_000))
        until(lambda: found.langflow.seen[UPLOAD] == 2, "both have begun")
        assert status(begin(found, 90_000, 20_000)) == 429
        assert found.client.post(UPLOAD, json={}).status_code == 200


def test_a_further_body_waits_for_an_earlier_one_from_its_address(tmp_path):
    with edge(tmp_path, haproxy_uploads_per_address=1) as found:
        first = begin(found, 30_000, 20_000)
        until(lambda: found.langflow.seen[UPLOAD] == 1, "the first has begun")
        further = [begin(found, None, 30_000) for _ in range(5)]
        assert not select.select(further, [], [], 0.3)[0]
        first.sendall(b"a" * 10_000)
        assert {status(link) for link in (first, *further)} == {200}


@pytest.mark.parametrize(("unlimited", "expected"), [([], 429), (["127.0.0.0/8"], 200)])
def test_connections_are_limited_per_address(tmp_path, unlimited, expected):
    settings = {"haproxy_connections_per_address": 4, "haproxy_unlimited_networks": unlimited}
    with edge(tmp_path, **settings) as found, ExitStack() as links:
        for _ in range(4):
            links.enter_context(connect(found))
        assert status(begin(found, 1, 1)) == expected


def test_websocket_traffic_is_exempt_from_the_body_limit(limited):
    with connect(limited) as link:
        link.sendall(
            b"GET /api/v1/voice/ws HTTP/1.1\r\nhost: x\r\nconnection: upgrade\r\nupgrade: echo\r\n\r\n"
        )
        assert b" 101 " in link.recv(4096)
        for _ in range(2 * SMALL // 1000):
            link.sendall(b"a" * 1000)
            echoed = b""
            while len(echoed) < 1000:
                echoed += link.recv(1000) or pytest.fail("the socket was closed")
