"""The login check of large and chunked bodies, in a real HAProxy."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.fake_langflow import API_KEY, TOKEN, LangFlow
from tests.support.real_haproxy import edge, free_port, until

WHOAMI, WEBHOOK = "/api/v1/users/whoami", "/api/v1/webhook/x"
LARGE = b"a" * 30_000
KEY, DUMMY = {"x-api-key": API_KEY}, {"authorization": "Bearer dummy"}


@pytest.fixture(scope="module")
def tenant():
    with LangFlow("acme", ("127.0.0.1", free_port())) as found:
        yield found


@pytest.fixture(scope="module")
def site(tmp_path_factory, tenant):
    directory = tmp_path_factory.mktemp("login")
    (directory / "tenants").mkdir()
    acme = {"name": "acme", "host": "acme.test", "port": tenant.server_port, "nodes": ["n1"]}
    with edge(
        directory,
        haproxy_tenants=[acme | {"requests": 0, "requests_per_credential": 0}],
        haproxy_tls_directory=str(directory),
        haproxy_small_body_bytes=len(LARGE) - 1,
        haproxy_admission_target_lag_ms=5000,
    ) as found:
        yield found


def chunked(site, size, **headers):
    return site.client.post(WEBHOOK, content=iter([b"a" * size]), headers=KEY | headers).status_code


@pytest.mark.parametrize(("size", "checks"), [(6000, 0), (29_000, 100)])
def test_a_burst_of_chunked_webhooks_is_accepted(site, monkeypatch, size, checks):
    monkeypatch.setattr(site.langflow, "delay_s", 0.3)
    site.langflow.seen.clear()
    with ThreadPoolExecutor(100) as threads:
        assert set(threads.map(lambda _: chunked(site, size), range(100))) == {200}
    assert site.langflow.seen[WHOAMI] == checks


def test_long_headers_do_not_hide_a_large_chunked_body(site):
    assert chunked(site, len(LARGE), cookie="a=" + "b" * 8000) == 200


def test_a_chunked_body_that_fits_the_buffer_still_needs_a_login(site):
    assert site.client.post(WEBHOOK, content=iter([LARGE])).status_code == 413


def test_checks_are_limited_for_each_tenant_and_further_ones_wait(site, tenant):
    tenant.login_answers.clear()
    with ThreadPoolExecutor(40) as threads:
        waiting = [threads.submit(chunked, site, 20_000, host="acme.test") for _ in range(40)]
        until(lambda: tenant.seen[WHOAMI] >= 32, "the tenant has no free check")
        meanwhile = chunked(site, len(LARGE)), tenant.seen[WHOAMI]
        tenant.login_answers.set()
    assert meanwhile == (200, 32)
    assert {request.result() for request in waiting} == {200}


@pytest.mark.parametrize(
    ("query", "headers", "expected"),
    [
        ("", DUMMY | KEY, 200),
        (f"?x-api-key={API_KEY}", DUMMY, 200),
        ("", DUMMY | {"x-api-key": "wrong"}, 401),
        ("", {"x-api-key": "wrong"}, 413),
        ("", {"cookie": "a=1; refresh_token_lf=t"}, 401),
        ("", {"cookie": "a=1"}, 413),
    ],
)
def test_credentials_of_a_large_body(site, query, headers, expected):
    answer = site.client.post(f"/api/v1/responses{query}", content=LARGE, headers=headers)
    assert answer.status_code == expected


@pytest.mark.parametrize(("status", "credential"), [(403, "API key"), (401, "Token")])
def test_a_database_failure_during_the_check_gets_503(site, monkeypatch, status, credential):
    body = json.dumps({"detail": f"{credential} authentication failed"}).encode()
    monkeypatch.setitem(site.langflow.errors, WHOAMI, (status, body))
    answer = site.client.post(WEBHOOK, content=LARGE, headers={"authorization": TOKEN})
    assert (answer.status_code, answer.headers.get("retry-after")) == (503, "5")
