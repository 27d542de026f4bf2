"""Rate limits and token verification, with real HAProxy processes."""

from __future__ import annotations

import base64
import hashlib
import hmac
import json
import re
import socket
import ssl
import subprocess
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager
from itertools import count
from pathlib import Path
from typing import Any

import httpx
import pytest
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from langflow_ha.controller.secrets.token_key import new_token_key, token_public_key

from tests.roles.haproxy.test_haproxy_sites import client_at, node_certificate, pair
from tests.support.fake_langflow import FLOW_ID
from tests.support.real_haproxy import (
    ENDLESS,
    ENVIRONMENT,
    HAPROXY,
    Edge,
    edge,
    free_port,
    rendered,
    until,
)

API, RUN = "/api/v1/flows/", "/api/v1/run/some-flow"
OWN, OFFICE, PROXY = "127.0.1.1", "127.0.1.2", "127.0.1.3"
# The window outlasts every test, so the counts do not depend on the machine's speed.
LIMITS = {
    "haproxy_requests_per_address": 5,
    "haproxy_requests_per_credential": 3,
    "haproxy_rate_window_seconds": 3600,
    "haproxy_own_addresses": [OWN],
    "haproxy_unlimited_networks": [OFFICE],
    "haproxy_trusted_proxies": [PROXY],
}
PRIVATE = new_token_key()
PUBLIC = token_public_key(PRIVATE)
ADDRESSES = (f"127.0.2.{n}" for n in count(1))


def encoded(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


def token(algorithm: str = "RS256", key: str = PRIVATE, **changes: Any) -> str:
    """Return a token with LangFlow's claims; None leaves a claim out."""
    claims = {"sub": "anna", "type": "access", "exp": int(time.time()) + 3600} | changes
    parts = ({"alg": algorithm, "typ": "JWT"}, {k: v for k, v in claims.items() if v is not None})
    text = ".".join(encoded(json.dumps(part).encode()) for part in parts)
    signature = b""
    if algorithm == "HS256":
        signature = hmac.digest(key.encode(), text.encode(), "sha256")
    elif algorithm == "RS256":
        private = serialization.load_pem_private_key(
            key.encode(), None, unsafe_skip_rsa_key_validation=True
        )
        assert isinstance(private, rsa.RSAPrivateKey)
        signature = private.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())
    return f"{text}.{encoded(signature)}"


def bearer(value: str) -> dict[str, str]:
    return {"authorization": f"Bearer {value}"}


def balancer(directory: Path, tls: Path, **changes: Any) -> AbstractContextManager[Edge]:
    settings = LIMITS | {"haproxy_tls_directory": str(tls), "haproxy_counters_port": free_port()}
    return edge(directory, **settings | changes)


def statuses(
    site: Edge, times: int, headers: dict[str, str] | None = None, path: str = API, at: str = ""
) -> list[int]:
    """Send requests from one address, by default a new one."""
    with client_at(at or next(ADDRESSES), site) as client:
        return [client.get(path, headers=headers).status_code for _ in range(times)]


def table(site: Edge, name: str) -> str:
    return str(site.command.ask(f"show table gateway/{name}"))


@pytest.fixture(scope="module")
def tls(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return node_certificate(tmp_path_factory.mktemp("tls"))


@pytest.fixture(scope="module")
def limited(tls: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Edge]:
    with balancer(tmp_path_factory.mktemp("limited"), tls) as found:
        yield found


@pytest.fixture(scope="module")
def verifying(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Edge]:
    directory = tmp_path_factory.mktemp("verifying")
    (directory / "token-key.pem").write_text(PUBLIC)
    moved = {"/etc/haproxy/token-key.pem": f"{directory}/token-key.pem"}
    with edge(directory, replacements=moved, haproxy_token_public_key=PUBLIC) as found:
        yield found


def test_a_site_without_the_gateway_has_none_of_its_rules() -> None:
    assert not re.search("gateway|over_limit|req.token", rendered())


def test_an_address_over_its_limit_gets_429_and_others_do_not(limited: Edge) -> None:
    path = "/api/v1/by-address"
    with client_at(next(ADDRESSES), limited) as client:
        answers = [client.get(path, headers={"x-api-key": f"invented-{n}"}) for n in range(7)]
        assert [client.get(page).status_code for page in ("/", "/health")] == [200, 200]
    assert [answer.status_code for answer in answers] == [200] * 5 + [429] * 2
    assert answers[-1].headers["retry-after"] == "3600"
    assert answers[-1].json() == {"detail": "Too many requests for this address."}
    assert limited.langflow.seen[path] == 5
    assert hashlib.sha256(b"invented-6").hexdigest().upper() not in table(limited, "credentials")
    assert statuses(limited, 1) == [200]


def test_an_ipv6_network_shares_one_counter(limited: Edge) -> None:
    def status(address: str) -> int:
        return statuses(limited, 1, {"x-forwarded-for": address}, at=PROXY)[0]

    assert [status(f"2001:db8:0:1::{n}") for n in range(1, 7)] == [200] * 5 + [429]
    assert status("2001:db8:0:2::1") == 200


def test_a_key_has_one_counter_wherever_it_is_sent(limited: Edge) -> None:
    assert statuses(limited, 2, {"x-api-key": "sk-one"}) == [200, 200]
    assert statuses(limited, 2, path=f"{API}?a=b&x-api-key=sk%2Done") == [200, 429]
    assert statuses(limited, 1, {"x-api-key": "sk-one"}, "/%61pi/v1/flows/") == [429]
    assert statuses(limited, 1, {"x-api-key": "sk-one"} | bearer(token(sub="new")), RUN) == [429]


def test_a_token_has_one_counter_wherever_it_is_sent(limited: Edge) -> None:
    mine = token()
    assert statuses(limited, 2, bearer(mine)) == [200, 200]
    assert statuses(limited, 2, {"cookie": f"a=b; access_token_lf={mine}"}) == [200, 429]
    assert statuses(limited, 1, bearer(mine) | {"x-api-key": "sk-unused"}) == [429]


def test_rate_limited_key_does_not_block_another_key_at_the_same_address(limited: Edge) -> None:
    address, placeholder = next(ADDRESSES), bearer("placeholder")
    busy = statuses(limited, 9, placeholder | {"x-api-key": "sk-busy"}, RUN, at=address)
    assert busy == [200] * 3 + [429] * 6
    assert statuses(limited, 2, placeholder | {"x-api-key": "sk-quiet"}, RUN, address) == [200, 200]


def test_nodes_are_exempt_and_unlimited_networks_keep_the_credential_limit(limited: Edge) -> None:
    assert statuses(limited, 7, {"x-api-key": "sk-probe"}, at=OWN) == [200] * 7
    assert statuses(limited, 7, at=OFFICE) == [200] * 7
    assert statuses(limited, 4, {"x-api-key": "sk-office"}, at=OFFICE) == [200] * 3 + [429]
    assert statuses(limited, 6, {"x-forwarded-for": OWN})[-1] == 429


def test_no_credential_is_in_a_table_or_the_log(limited: Edge) -> None:
    key, mine = "sk-never-shown", token(sub="never shown")
    with client_at(next(ADDRESSES), limited) as client:
        answers = [client.get(f"{API}?x-api-key={key}") for _ in range(4)]
        client.get(API, headers=bearer(mine))
    assert limited.line_of(answers[-1].headers["x-trace-id"])["over_limit"] == "credential"
    shown = (table(limited, "credentials") + limited.log.read_text()).lower()
    for secret in (key, mine):
        assert hashlib.sha256(secret.encode()).hexdigest() in shown
        assert secret.lower() not in shown
        assert secret.encode().hex()[:24] not in shown


def test_a_webhook_feed_keeps_its_sticky_counters(limited: Edge) -> None:
    with limited.client.stream("GET", ENDLESS, headers={"x-api-key": "sk-feed"}):
        feeds = limited.command.ask("show table webhook_feeds")
    assert "key=some-flow" in feeds and f"key={FLOW_ID}" in feeds


def test_count_mode_marks_the_log_and_refuses_nothing(tmp_path: Path, tls: Path) -> None:
    settings = {"haproxy_rate_limit_mode": "count", "haproxy_requests_per_credential": 0}
    with balancer(tmp_path, tls, **settings) as site:
        answers = [site.client.get(API) for _ in range(7)]
        marks = [site.line_of(answer.headers["x-trace-id"])["over_limit"] for answer in answers]
    assert {answer.status_code for answer in answers} == {200}
    assert marks == ["-"] * 5 + ["address"] * 2


def test_a_client_that_obeys_retry_after_is_served(tmp_path: Path, tls: Path) -> None:
    settings = {"haproxy_rate_window_seconds": 1, "haproxy_requests_per_address": 0}
    with balancer(tmp_path, tls, **settings) as site:
        key = {"x-api-key": "sk-patient"}
        until(lambda: statuses(site, 20, key, at=OFFICE)[-1] == 429, "the key is over its limit")
        time.sleep(1)
        assert statuses(site, 1, key) == [200]


def test_counters_are_replicated_to_the_next_vip_owner(tmp_path: Path, tls: Path) -> None:
    ports = {"n1": free_port(), "n2": free_port()}

    def member(name: str, other: str) -> AbstractContextManager[Edge]:
        (tmp_path / name).mkdir()
        return balancer(
            tmp_path / name,
            tls,
            replacements={f"{other} 127.0.0.1:{ports[name]}": f"{other} 127.0.0.1:{ports[other]}"},
            haproxy_node_name=name,
            haproxy_balancers=[{"name": each, "address": "127.0.0.1"} for each in ports],
            haproxy_counters_port=ports[name],
        )

    key, address = {"x-api-key": "sk-moved"}, next(ADDRESSES)
    with member("n2", "n1") as second:
        with member("n1", "n2") as first:
            assert statuses(first, 3, key, at=address) == [200] * 3
            for name in ("addresses", "credentials"):
                until(lambda name=name: ")=3" in table(second, name), "the counts have arrived")
        assert statuses(second, 1, key) == [429]
        assert statuses(second, 3, at=address) == [200, 200, 429]


def test_the_counts_survive_a_reload(tmp_path: Path, tls: Path) -> None:
    key = {"x-api-key": "sk-reloaded"}
    with balancer(tmp_path, tls) as site:
        assert statuses(site, 3, key) == [200] * 3
        # A process hands its tables over only after its own wait for an older process has ended.
        until(lambda: int(re.findall(r"flags=(\w+)", site.command.ask("show peers"))[0], 16) & 3 == 3, "it is in sync")  # fmt: skip
        (old,) = re.findall(r"^Pid: (\d+)", site.command.ask("show info"), re.M)
        command = [HAPROXY, "-db", "-f", f"{tmp_path}/haproxy.cfg", "-x", f"{tmp_path}/admin.sock"]
        with subprocess.Popen([*command, "-sf", old], env=ENVIRONMENT) as new:
            try:
                until(lambda: f"Pid: {new.pid}\n" in site.command.ask("show info"), "it runs")
                until(lambda: ")=3" in table(site, "credentials"), "the counts have arrived")
                assert statuses(site, 1, key) == [429]
            finally:
                new.terminate()


def test_counter_sync_port_requires_a_client_certificate(limited: Edge) -> None:
    text = (limited.log.parent / "haproxy.cfg").read_text()
    (port,) = re.findall(r"peers gateway\n +bind 127.0.0.1:(\d+)", text)
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with (
        context.wrap_socket(socket.create_connection(("127.0.0.1", int(port)), 10)) as connection,
        pytest.raises(ssl.SSLError, match="CERTIFICATE_REQUIRED"),
    ):
        connection.recv(1)


def test_the_writing_site_counts_what_the_standby_forwards(tmp_path: Path) -> None:
    # Both sites can bind the port of the counters, because HAProxy sets SO_REUSEPORT.
    with pair(tmp_path, **LIMITS, haproxy_counters_port=free_port()) as (writer, standby):
        address = next(ADDRESSES)
        assert statuses(standby, 3, at=address) == [200] * 3
        assert statuses(writer, 3, at=address) == [200, 200, 429]
        assert address not in table(standby, "addresses")


def altered() -> str:
    return f"{token(sub='admin').rpartition('.')[0]}.{token().rpartition('.')[2]}"


BAD = {
    "missing": {},
    "empty key": {"x-api-key": ""},
    "no JWT": bearer("text"),
    "expired": bearer(token(exp=int(time.time()) - 1)),
    "without expiry": bearer(token(exp=None)),
    "altered": bearer(altered()),
    "other key": bearer(token(key=new_token_key())),
    "none": bearer(token("none")),
    "HS256": bearer(token("HS256", PUBLIC)),
    "refresh": bearer(token(type="refresh")),
    "bad header before a good cookie": bearer("text") | {"cookie": f"access_token_lf={token()}"},
}


@pytest.mark.parametrize("kind", BAD)
def test_a_bad_token_does_not_reach_langflow(verifying: Edge, kind: str) -> None:
    before = verifying.langflow.seen[RUN]
    answer = verifying.client.post(RUN, headers=BAD[kind], json={})
    assert (answer.status_code, answer.headers["www-authenticate"]) == (401, "Bearer")
    assert verifying.langflow.seen[RUN] == before


def test_a_good_token_or_any_api_key_passes(verifying: Edge) -> None:
    good, stale = token(), token(exp=1)
    for headers in (
        bearer(good),
        {"authorization": f"bearer {good}"},
        {"cookie": f"a=b; access_token_lf={good}"},
        bearer(good) | {"cookie": f"access_token_lf={stale}"},
        bearer(stale) | {"x-api-key": "sk-any"},
    ):
        assert verifying.client.post(RUN, headers=headers).status_code == 200, headers
    assert verifying.client.post(f"{RUN}?x-api-key=sk-any").status_code == 200


@pytest.mark.parametrize(
    ("path", "status"),
    [
        *((f"/api/v1/{rest}", 401) for rest in ("%72un/f", "webhook/f", "build/f/flow")),
        *((f"/api/v2/workflows{rest}", 401) for rest in ("", "/", "/job/resume")),
        ("/api/v1/responses", 401),
        *((f"/api/v1/{rest}", 200) for rest in ("login", "refresh", "build_public_tmp/f/flow")),
        *((f"/api/v1/{rest}", 200) for rest in ("triggers/ingress/t", "a2a/f", "mcp/streamable")),
        ("/api/v2/workflows/public", 200),
    ],
)
def test_only_routes_that_run_a_private_flow_need_a_login(
    verifying: Edge, path: str, status: int
) -> None:
    answer: httpx.Response = verifying.client.post(path)
    assert answer.status_code == status
