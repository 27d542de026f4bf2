"""Requests with many cookies, in a real HAProxy."""

from __future__ import annotations

import httpx
import pytest

from tests.support.fake_langflow import TOKEN
from tests.support.real_haproxy import edge

KIB = 1024


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with edge(tmp_path_factory.mktemp("edge"), haproxy_small_body_bytes=100_000) as found:
        yield found


@pytest.fixture(params=["HTTP/1.1", "HTTP/2"])
def send(request, site):
    """Send cookies as a browser does: HTTP/2 has a header for each."""

    def send(cookies, body=None):
        http2 = request.param == "HTTP/2"
        headers = [("cookie", cookie) for cookie in (cookies if http2 else ["; ".join(cookies)])]
        headers += [("authorization", TOKEN), *((f"x-{n}", "1") for n in range(20))]
        with httpx.Client(verify=False, trust_env=False, http2=http2, timeout=30) as client:
            url = site.client.base_url.join("/api/v2/files")
            answer = client.request("POST" if body else "GET", url, headers=headers, content=body)
        assert answer.http_version == request.param
        return answer

    return send


def jar(size, count=180):
    """Browsers keep up to 180 cookies for a domain."""
    return [f"c{n:03}=".ljust(size // count - 2, "a") for n in range(count)]


@pytest.mark.parametrize("cookies", [jar(32 * KIB, 8), jar(47 * KIB)], ids=["large", "many"])
def test_cookies_within_the_limit_reach_langflow(send, cookies):
    assert send(cookies).json()["cookie"] == "; ".join(cookies)


@pytest.mark.parametrize("chunked", [False, True])
def test_the_login_of_a_large_body_is_checked_beside_the_largest_headers(send, chunked):
    body = b"a" * 300_000
    answer = send(jar(47 * KIB), iter([body]) if chunked else body)
    assert answer.headers["x-received"] == "300000"


@pytest.mark.parametrize("size", [49 * KIB, 60 * KIB])
def test_more_cookies_are_refused_with_the_cause_and_the_fix(send, size):
    answer = send(jar(size))
    assert answer.status_code == 431
    assert "48 KiB" in answer.json()["detail"] and "delete the cookies" in answer.json()["detail"]
