"""The role's configuration in the real oauth2-proxy, with a provider that omits the nonce from renewed tokens.

It needs no lab, only `langflow-ha bundle build --only sso` or another binary in OAUTH2_PROXY.
"""

import base64
import json
import os
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import httpx
import jinja2
import pytest
import yaml
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from langflow_ha import ROOT
from langflow_ha.controller.bundle.oauth2_proxy import binary_file
from langflow_ha.controller.models import process
from langflow_ha.dev.local_haproxy import free_port

from tests.support.real_haproxy import edge

ROLE = ROOT / "roles/oauth2_proxy"
KEY = rsa.generate_private_key(65537, 2048)


def encoded(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Provider(BaseHTTPRequestHandler):
    def do_GET(self):
        """One document serves as both the metadata and the key set."""
        names = "issuer", "authorization_endpoint", "token_endpoint", "jwks_uri"
        modulus = encoded(KEY.public_key().public_numbers().n.to_bytes(256))
        keys = [{"kty": "RSA", "e": "AQAB", "n": modulus}]
        self.answer(200, dict.fromkeys(names, self.server.url) | {"keys": keys})

    def do_POST(self):
        form = self.rfile.read(int(self.headers["content-length"]))
        claims = {"iss": self.server.url, "aud": "lf", "sub": "ann", "exp": int(time.time()) + 600}
        claims["groups"] = os.urandom(self.server.groups).hex()
        if b"authorization_code" in form:
            claims["nonce"] = self.server.nonce
        signed = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims))
        signature = encoded(KEY.sign(signed.encode(), padding.PKCS1v15(), hashes.SHA256()))
        tokens = {"id_token": f"{signed}.{signature}", "access_token": "a", "refresh_token": "r"}
        self.answer(*self.server.error or (200, tokens | {"expires_in": 600}))

    def answer(self, status, body):
        self.send_response(status)
        self.send_header("content-type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())


@pytest.fixture
def provider():
    with ThreadingHTTPServer(("127.0.0.1", 0), Provider) as server:
        server.url, server.error = f"http://127.0.0.1:{server.server_port}", None
        server.groups = 0
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def proxy(provider, tmp_path, settings):
    port = free_port()
    url = f"http://127.0.0.1:{port}"
    templates = jinja2.Environment(trim_blocks=True)
    templates.filters |= {"to_json": json.dumps, "bool": bool}
    text = templates.from_string((ROLE / "templates/sso.toml.j2").read_text()).render(
        yaml.safe_load((ROLE / "defaults/main.yml").read_text()) | settings,
        oauth2_proxy_port=port,
        oauth2_proxy_public_url=url,
        oauth2_proxy_issuer_url=provider.url,
        oauth2_proxy_client_id="lf",
        oauth2_proxy_client_secret="secret",
        oauth2_proxy_cookie_key="k" * 32,
        oauth2_proxy_refresh_seconds=1,
    )
    (tmp_path / "sso.toml").write_text(text)
    argv = [os.environ.get("OAUTH2_PROXY") or str(binary_file()), f"--config={tmp_path}/sso.toml"]
    process.start(tmp_path / "sso.pid", argv, f"{url}/ping", {})
    yield url
    process.stop(tmp_path / "sso.pid")


@pytest.mark.parametrize(
    ("settings", "error", "status"),
    [
        ({}, (502, {}), 202),
        ({}, (400, {"error": "invalid_grant"}), 401),
        ({"oauth2_proxy_check_nonce": True}, (502, {}), 401),
    ],
)
def test_a_renewed_session_outlasts_an_outage_but_not_a_revocation(provider, proxy, error, status):
    cookies = {}

    def get(path, **params):
        answer = httpx.get(
            f"{proxy}/oauth2/{path}", params=params, cookies=cookies, trust_env=False
        )
        cookies.update(answer.cookies)
        return answer

    asked = httpx.URL(get("start").headers["location"]).params
    assert asked["code_challenge_method"] == "S256"
    provider.nonce = asked.get("nonce", "")
    assert get("callback", code="c", state=asked["state"]).status_code == 302
    time.sleep(2.1)
    renewed = get("auth")
    assert renewed.status_code == 202 and renewed.cookies
    provider.error = error
    time.sleep(2.1)
    assert get("auth").status_code == status


@pytest.mark.parametrize("settings", [{}])
def test_a_login_keeps_its_name_while_its_session_is_split_and_joined(provider, proxy, tmp_path):
    sso = {"haproxy_sso_issuer": provider.url, "haproxy_sso_port": httpx.URL(proxy).port}
    with edge(tmp_path, haproxy_sso_public_url=proxy, **sso) as site:
        asked = httpx.URL(site.client.get("/oauth2/start").headers["location"]).params
        provider.nonce = asked.get("nonce", "")
        site.client.get("/oauth2/callback", params={"code": "c", "state": asked["state"]})
        names, parts = set(), []
        for provider.groups in (0, 1500, 900, 0):
            time.sleep(2.1)
            for _ in range(2):
                names.add(site.client.get("/api/x").json()["x-langflow-login"])
            parts.append(sum("langflow_sso" in name for name in site.client.cookies))
        assert len(names) == 1 and parts == [1, 3, 2, 1]
