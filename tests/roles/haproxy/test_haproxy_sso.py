"""Single sign-on in a real HAProxy, with a stub for oauth2-proxy. molecule/pools tests the real one in a browser."""

from __future__ import annotations

import base64
import hashlib
import hmac
import threading
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from http.cookiejar import CookieJar, DefaultCookiePolicy
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import httpx
import pytest

from tests.support.fake_langflow import TOKEN
from tests.support.real_haproxy import Edge, edge, free_port, rendered

COOKIE = "__Host-langflow_sso"
LOGIN_COOKIE, LOGIN = "__Host-langflow_login", "1700000000000-abc"


def signed(session: str) -> str:
    """Add the login's cookie, as a sign-in does."""
    key = base64.b64decode(hashlib.sha256(b"logins ").hexdigest())
    signature = hmac.new(key, f"{LOGIN}; {session}".encode(), "sha256").hexdigest().upper()
    return f"{session}; {LOGIN_COOKIE}={LOGIN}.{signature}"


SESSION = {"cookie": f"a=1; {signed(f'{COOKIE}_0=good; {COOKIE}_1=rest')}; b=2"}
PAGE = {"accept": "text/html,*/*"}
RENEWED = [f"{COOKIE}_{n}={'x' * 3900}; Path=/; Secure" for n in range(3)]
_KEPT = signed("; ".join(cookie.partition(";")[0] for cookie in RENEWED)).rpartition(" ")[2]
RENEWAL = [f"{_KEPT}; Path=/; Secure", *RENEWED]
DELETED = "=; Path=/; Secure; Max-Age=0"
AUTH_REQUESTS: Counter[str] = Counter()


class Proxy(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        session = self.headers.get("cookie", "").partition(";")[0].partition("=")[2]
        AUTH_REQUESTS[session] += 1
        status = {"good": 202, "old": 202, "x" * 3900: 202, "broken": 500}.get(session, 401)
        self.send_response(status if self.path == "/oauth2/auth" else 302)
        if status == 202:
            self.send_header("Authorization", TOKEN)
        if session == "old":
            time.sleep(0.1)
            for cookie in RENEWED:
                self.send_header("Set-Cookie", cookie)
        if self.path.startswith("/oauth2/callback"):
            self.send_header("Set-Cookie", f"{COOKIE}_0=; Path=/; Max-Age=0")
            self.send_header("Set-Cookie", f"{COOKIE}={self.path.partition('?')[2]}; Path=/")
        self.end_headers()


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Edge]:
    directory, port = tmp_path_factory.mktemp("sso"), free_port()
    (directory / "tenants").mkdir()
    acme = {"name": "acme", "host": "acme.test", "port": port, "nodes": ["n1"]}
    with ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
        with edge(
            directory,
            haproxy_server_port=port,
            haproxy_tenants=[acme | {"requests": 0, "requests_per_credential": 0}],
            haproxy_tls_directory=str(directory),
            haproxy_sso_issuer="https://login.example.org",
            haproxy_sso_public_url="https://flows.example.org",
            haproxy_sso_port=proxy.server_port,
            haproxy_small_body_bytes=100_000,
        ) as found:
            found.client.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=[]))
            yield found
        proxy.shutdown()


def test_a_site_without_single_sign_on_has_none_of_its_rules() -> None:
    assert not [word for word in ("sso_", "sso.lua") if word in rendered()]


@pytest.mark.parametrize("cookie", ["a=1", signed(f"{COOKIE}=expired"), f"{COOKIE}=good"])
def test_a_browser_without_a_session_is_sent_to_sign_in(site: Edge, cookie: str) -> None:
    answer = site.client.get("/flow/1?a=b&c", headers=PAGE | {"cookie": cookie})
    start = "https://flows.example.org/oauth2/start?rd=%2Fflow%2F1%3Fa%3Db%26c"
    assert answer.headers["location"] == start


@pytest.mark.parametrize("path", ["/login", "/playground/1", "/health", "/api/v1/version"])
def test_open_pages_need_no_session(site: Edge, path: str) -> None:
    assert site.client.get(path, headers=PAGE).status_code == 200


def test_langflow_gets_the_token_but_no_session_cookie_or_forged_user_header(site: Edge) -> None:
    forged = {"x-forwarded-user": "admin", "x-auth-request-email": "admin@example.org"}
    seen = site.client.get("/api/v1/flows", headers=SESSION | forged).json()
    assert (seen["authorization"], seen["cookie"]) == (TOKEN, "a=1; b=2")
    assert not seen.keys() & forged.keys()


@pytest.mark.parametrize(
    "own", [{"x-api-key": "key"}, {"cookie": signed(f"{COOKIE}=good") + "; access_token_lf=token"}]
)
def test_another_credential_takes_precedence(site: Edge, own: dict[str, str]) -> None:
    assert "authorization" not in site.client.get("/api/v1/flows", headers=SESSION | own).json()


def test_tenant_is_exempt_from_single_sign_on(site: Edge) -> None:
    tenant = {"host": "acme.test"}
    for path in ("/flows", "/oauth2/start"):
        assert site.client.get(path, headers=PAGE | tenant).headers["x-node"] == "n1"
    assert "authorization" not in site.client.get("/api/x", headers=SESSION | tenant).json()


def test_only_the_sign_in_reaches_oauth2_proxy(site: Edge) -> None:
    assert site.client.get("/oauth2/start").status_code == 302
    answer = site.client.get("/oauth2/auth", headers=SESSION)
    assert answer.headers["x-node"] == "n1"
    assert TOKEN not in answer.text


def test_session_authorizes_a_large_upload(site: Edge) -> None:
    answer = site.client.post("/api/v2/files", headers=SESSION, content=b"x" * 200_000)
    assert answer.headers["x-received"] == "200000"


def test_a_large_session_is_renewed_beside_32_kib_of_other_cookies(site: Edge) -> None:
    others = "; ".join(f"c{n}={'x' * 4090}" for n in range(8))
    session = f"{COOKIE}_0=old; " + "; ".join(f"{COOKIE}_{n}={'s' * 4000}" for n in (1, 2, 3))
    answer = site.client.post(
        "/api/v2/files", headers={"cookie": f"{signed(session)}; {others}"}, content=b"x" * 200_000
    )
    assert (answer.json()["authorization"], answer.json()["cookie"]) == (TOKEN, others)
    assert answer.headers.get_list("set-cookie") == [*RENEWAL, f"{COOKIE}_3{DELETED}"]


def test_concurrent_requests_share_one_renewal_even_with_large_answers(site: Edge) -> None:
    AUTH_REQUESTS.clear()
    headers = {"cookie": signed(f"{COOKIE}=old"), "x-echoed": "x" * 14_000}
    with ThreadPoolExecutor(6) as pool:
        answers = list(pool.map(lambda _: site.client.get("/api/x", headers=headers), range(12)))
    expected = [*RENEWAL, COOKIE + DELETED]
    assert [answer.headers.get_list("set-cookie") for answer in answers] == [expected] * 12
    assert AUTH_REQUESTS["old"] == 1


def test_the_cached_start_page_holds_no_session(site: Edge) -> None:
    renewing = site.client.get("/", headers=PAGE | {"cookie": signed(f"{COOKIE}=old")})
    assert renewing.headers.get_list("set-cookie") == [*RENEWAL, COOKIE + DELETED]
    cached = site.client.get("/")
    assert "age" in cached.headers
    assert "set-cookie" not in cached.headers


def cookies_of(answer: httpx.Response) -> list[str]:
    return [cookie.partition(";")[0] for cookie in answer.headers.get_list("set-cookie")]


def kept(answer: httpx.Response) -> list[str]:
    return [cookie for cookie in cookies_of(answer) if not cookie.endswith("=")]


def sign_in(site: Edge, session: str) -> list[str]:
    return kept(site.client.get(f"/oauth2/callback?{session}"))


def ask_with(site: Edge, cookies: list[str]) -> httpx.Response:
    return site.client.get(
        "/api/x", headers={"cookie": "; ".join(cookies), "x-langflow-login": "9-f"}
    )


def test_each_sign_in_has_a_name_with_its_time_which_a_renewal_keeps(site: Edge) -> None:
    before = time.time()
    first, second = (ask_with(site, sign_in(site, "old")) for _ in range(2))
    name = first.json()["x-langflow-login"]
    assert name != second.json()["x-langflow-login"]
    assert before - 60 < int(name.partition("-")[0]) / 1000 < time.time() + 60
    assert ask_with(site, kept(first)[::-1]).json()["x-langflow-login"] == name


def test_a_session_is_worthless_without_its_own_name(site: Edge) -> None:
    (session, name), (other, others_name) = sign_in(site, "good"), sign_in(site, "old")
    assert ask_with(site, [session, name]).json()["authorization"] == TOKEN
    later, part = name.replace("=1", "=2"), other.replace("=", "_0=")
    for cookies in ([], [others_name], [later], [part, others_name]):
        seen = ask_with(site, [session, *cookies]).json()
        assert not seen.keys() & {"authorization", "x-langflow-login"}


def test_a_logout_names_its_login_also_while_the_provider_is_down(site: Edge) -> None:
    answer = site.client.post("/api/v1/logout", headers={"cookie": signed(f"{COOKIE}=broken")})
    assert answer.json()["x-langflow-login"] == LOGIN


@pytest.mark.parametrize("ended", [True, False])
def test_an_editor_that_starts_with_an_ended_login_can_sign_in_again(site, ended):
    body = b'{"authenticated":%s}' % (b"false" if ended else b"true")
    site.langflow.errors = {"/api/v1/session": (200, body)}
    try:
        answer = site.client.get("/api/v1/session", headers=SESSION)
    finally:
        site.langflow.errors = {}
    cookies = "; ".join([SESSION["cookie"], *cookies_of(answer)])
    assert site.client.get("/", headers=PAGE | {"cookie": cookies}).is_redirect is ended


def test_a_browser_whose_login_has_ended_is_logged_out_and_can_sign_in_again(site: Edge) -> None:
    site.langflow.errors = {"/api/v1/users/whoami": (401,)}
    try:
        answer = site.client.post("/api/v1/refresh", headers=SESSION)
    finally:
        site.langflow.errors = {}
    assert answer.status_code == 401
    cookies = "; ".join([SESSION["cookie"], *cookies_of(answer)])
    assert site.client.get("/", headers=PAGE | {"cookie": cookies}).is_redirect


def test_the_editor_can_refresh_and_log_out(site: Edge) -> None:
    refreshed = site.client.post("/api/v1/refresh", headers=SESSION)
    assert (refreshed.status_code, cookies_of(refreshed)) == (200, [])
    answer = site.client.post("/api/v1/logout", headers=SESSION)
    assert (answer.json()["x-langflow-login"], answer.json()["authorization"]) == (LOGIN, TOKEN)
    *deleted, marker = cookies_of(answer)
    assert deleted == [f"{LOGIN_COOKIE}=", f"{COOKIE}_0=", f"{COOKIE}_1="]
    late = {"cookie": f"{SESSION['cookie']}; {marker}"}
    assert site.client.get("/api/v1/users/whoami", headers=late).status_code == 403


def test_oauth2_proxy_failure_returns_503_instead_of_a_logout(site: Edge) -> None:
    broken = {"cookie": signed(f"{COOKIE}=broken")}
    assert site.client.get("/api/x", headers=broken).status_code == 503


def test_the_runs_of_a_session_go_to_the_editor_pool(site: Edge, tmp_path: Path) -> None:
    """The second balancer gets what the first has sent on, as a writing site does from a standby site."""
    path = "/api/v2/workflows"
    forwarded = site.client.post(path, headers=SESSION).json()
    with ThreadingHTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
        with edge(
            tmp_path,
            names=["e1", "r1"],
            haproxy_pools={"editor": ["e1"], "runner": ["r1"]},
            haproxy_sso_issuer="https://login.example.org",
            haproxy_sso_public_url="https://flows.example.org",
            haproxy_sso_port=proxy.server_port,
        ) as pooled:
            pooled.client.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=[]))
            clients = SESSION, forwarded, SESSION | {"x-api-key": "k"}, {"authorization": TOKEN}
            nodes = [pooled.client.post(path, headers=one).headers["x-node"] for one in clients]
        proxy.shutdown()
    assert nodes == ["e1", "e1", "r1", "r1"]


def test_no_policy_stops_a_form_of_the_sign_in_on_its_way_to_the_provider(site: Edge) -> None:
    policy = "content-security-policy"
    assert policy not in site.client.get("/oauth2/sign_in").headers
    assert "form-action" in site.client.get("/oauth2/no-such-page").headers[policy]
    assert "form-action" in site.client.get("/flows", headers=PAGE | SESSION).headers[policy]
