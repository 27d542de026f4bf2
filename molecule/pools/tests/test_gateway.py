"""The gateway of a lab with `gateway_verify_tokens`, an enforced limit per credential, and a window of an hour or more."""

from __future__ import annotations

import base64
import hashlib
import json
import re
import secrets
import ssl
from collections.abc import Callable

import httpx
import pytest
from lab_fixtures import until
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site

On = Callable[..., str]
VERSION = "/api/v1/version"
pytestmark = pytest.mark.anyio


def connect(site: Site) -> httpx.Client:
    trust = ssl.create_default_context(cafile=str(site.ca_file))
    return httpx.Client(base_url=site.url, verify=trust, timeout=30, trust_env=False)


def status_of(site: Site, key: str) -> int:
    """Return the status of one request on a new connection, or 0 if none arrives."""
    try:
        with connect(site) as http:
            return http.get(VERSION, headers={"x-api-key": key}).status_code
    except httpx.TransportError:
        return 0


def balancers(site: Site) -> list[str]:
    return [node.name for node in site.nodes if "balancer" in node.groups]


def owners(site: Site, on: On) -> list[str]:
    return [name for name in balancers(site) if f" {site.vip4}/" in on(name, "ip -o -4 address")]


def ask(on: On, node: str, command: str) -> str:
    script = (
        "import socket, sys; s = socket.socket(socket.AF_UNIX); s.connect('/run/haproxy/admin.sock'); "
        "s.sendall(sys.argv[1].encode() + bytes([10])); print(s.makefile().read())"
    )
    return on(node, f"python3 -c \"{script}\" '{command}'")


def knows(on: On, node: str, key: str) -> bool:
    digest = hashlib.sha256(key.encode()).hexdigest()
    return digest in ask(on, node, "show table gateway/credentials").lower()


@pytest.fixture(scope="module")
def spent_key(site: Site, on: On) -> str:
    """An invented key that has used up its limit."""
    code = secrets.token_hex(8)
    rules = on(balancers(site)[0], "grep -E 'gpc0_rate|credential_limit' /etc/haproxy/haproxy.cfg")
    (limit,) = {int(found) for found in re.findall(r"credential_limit\) int\((\d+)\)", rules)}
    assert int(re.findall(r"gpc0_rate\((\d+)s\)", rules)[0]) >= 3600, "the window is too short"
    with connect(site) as http:
        answers = [http.get(VERSION, headers={"x-api-key": code}) for _ in range(limit + 1)]
    assert [answer.status_code for answer in answers] == [200] * limit + [429]
    assert int(answers[-1].headers["retry-after"]) > 0
    return code


def test_a_spent_key_limits_nobody_else_and_is_shown_nowhere(
    site: Site, on: On, spent_key: str
) -> None:
    assert status_of(site, f"{spent_key}-other") == 200
    (owner,) = owners(site, on)
    until(lambda: '"over_limit":"credential"' in on(owner, "journalctl -u haproxy -n 500"), "a log")
    for node in balancers(site):
        until(lambda node=node: knows(on, node, spent_key), f"the counter on {node}")
        assert spent_key not in on(node, "journalctl -u haproxy -n 2000")


def test_the_nodes_are_exempt(site: Site, on: On, spent_key: str) -> None:
    script = (
        "import ssl, urllib.request as u; "
        f"r = u.Request('{site.url}{VERSION}', headers={{'x-api-key': '{spent_key}'}}); "
        "print(u.build_opener(u.ProxyHandler({}), u.HTTPSHandler(context=ssl.create_default_context("
        "cafile='/etc/langflow-ha/tls/ca.crt'))).open(r).status)"
    )
    for node in site.nodes:
        assert on(node.name, f'python3 -c "{script}"').strip() == "200"


def test_the_count_survives_a_reload_and_a_move_of_the_vip(
    site: Site, on: On, spent_key: str
) -> None:
    (owner,) = owners(site, on)

    def process() -> list[str]:
        return re.findall(r"^Pid: (\d+)", ask(on, owner, "show info"), re.M)

    old = process()
    on(owner, "systemctl reload haproxy.service")
    until(lambda: process() not in ([], old) and knows(on, owner, spent_key), "the new process")
    assert status_of(site, spent_key) == 429
    try:
        on(owner, "systemctl stop keepalived.service")
        until(lambda: owners(site, on) not in ([], [owner]), "another owner")
        assert until(lambda: status_of(site, spent_key), "an answer") == 429
    finally:
        on(owner, "systemctl start keepalived.service")


async def test_every_node_accepts_the_rs256_token(user: Client, nodes: list[Client]) -> None:
    header = json.loads(base64.urlsafe_b64decode(user.token.partition(".")[0] + "=="))
    assert header["alg"] == "RS256"
    for node in nodes:
        assert (await node.call("GET", "/api/v1/users/whoami"))["is_active"]


async def test_the_edge_refuses_an_altered_token_and_passes_a_good_one(user: Client) -> None:
    async def answer(token: str) -> tuple[int, str | None]:
        headers = {"authorization": f"Bearer {token}"}
        found = await user.http.post("/api/v2/workflows", json={}, headers=headers)
        return found.status_code, found.headers.get("x-answered-by")

    assert await answer(user.token[:-8] + "A" * 8) == (401, "gateway")
    # LangFlow rejects the empty body.
    assert await answer(user.token) == (422, None)


def test_haproxy_has_only_the_public_key(site: Site, on: On) -> None:
    for node in balancers(site):
        assert on(node, "cat /etc/haproxy/token-key.pem").startswith("-----BEGIN PUBLIC KEY-----")
        assert not on(node, "grep -rl 'PRIVATE KEY' /etc/haproxy", check=False).strip()
