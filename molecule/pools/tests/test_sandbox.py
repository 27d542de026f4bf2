"""docs/sandbox.md on a deployed lab, against servers that the tests start. The lab needs the variables of ../vars/settings.yml."""

from __future__ import annotations

import asyncio
import subprocess
import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from lab_code import run_code
from lab_fixtures import until
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills.api import flows

pytestmark = pytest.mark.anyio
On = Callable[..., str]
OPEN, CLOSED = 11492, 11493
LISTED, UNLISTED, LOOPBACK = "api.listed.test", "api.unlisted.test", "loop.listed.test"
SQUID = "langflow-ha-egress"
API_REQUEST = """
from lfx.components.data_source.api_request import APIRequestComponent
request = APIRequestComponent()
request.set_attributes(dict(url_input=message.text, method="GET", headers=[], body=[], timeout=10, mode="URL"))
request.set_attributes(dict(follow_redirects=False, save_to_file=False, include_httpx_metadata=False, query_params=None))
message.text = str((await request.make_api_request()).data["status_code"])
"""
HTTPX = """
import httpx
message.text = str(httpx.get(message.text, follow_redirects=True, timeout=10).status_code)
"""
SOCKET = """
import socket
host, port, kind = message.text.split()
try:
    with socket.socket(type=getattr(socket, kind)) as link:
        link.settimeout(10)
        link.connect((host, int(port)))
        link.send(b"")
    message.text = "sent"
except OSError as error:
    message.text = type(error).__name__
"""
VALKEY = """
import redis
from lfx.services.deps import get_settings_service
queue = redis.Redis.from_url(get_settings_service().settings.redis_queue_url)
try:
    message.text = str(queue.execute_command(*message.text.split()))
except redis.RedisError as error:
    message.text = type(error).__name__
"""


@pytest.fixture(scope="module")
def runners(site: Site) -> list[str]:
    return [node.name for node in site.nodes if "langflow" in node.groups]


@pytest.fixture(scope="module", autouse=True)
def names(lab: Lab, on: On, runners: list[str]) -> Iterator[None]:
    """Squid reads /etc/hosts when it starts."""
    lines = f"{lab.gateway} {LISTED} {UNLISTED}\\n127.0.0.1 {LOOPBACK}\\n"
    for node in runners:
        on(node, f"printf '{lines}' >> /etc/hosts; systemctl restart {SQUID}")
    yield
    for node in runners:
        on(node, 'rest=$(grep -v listed.test /etc/hosts); echo "$rest" > /etc/hosts')


@pytest.fixture
def seen(lab: Lab) -> Iterator[list[str]]:
    """The paths that reached the stub on either port. /go/URL redirects."""
    paths: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            paths.append(self.path)
            self.send_response(302 if self.path.startswith("/go/") else 200)
            self.send_header("location", self.path.removeprefix("/go/"))
            self.send_header("content-length", "0")
            self.end_headers()

    servers = [ThreadingHTTPServer((lab.gateway, port), Handler) for port in (OPEN, CLOSED)]
    for server in servers:
        threading.Thread(target=server.serve_forever, daemon=True).start()
    yield paths
    for server in servers:
        server.shutdown()
        server.server_close()


def logged(on: On, runners: list[str], line: str) -> None:
    search = f"journalctl -u {SQUID} --since -2min -o cat | grep -F '{line}'"
    until(lambda: any(line in on(n, search, check=False) for n in runners), line, 30)


async def test_a_model_flow_works_through_squid(
    lab: Lab, on: On, runners: list[str], user: Client, code: str
) -> None:
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    flow = await starters.add(user, starters.BASIC_PROMPTING, server, code)
    try:
        answer = await user.run_in_editor(flow, code)
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
    assert answer.text.startswith(f"You said: {code}")
    assert len(answer.tokens) > 1
    target = f"{lab.gateway}:{lab_servers.SCRIPTED_PORT}"
    logged(on, runners, f"sandbox=allowed destination={target} method=POST")


async def test_api_request_reaches_only_a_listed_name(
    on: On, runners: list[str], user: Client, seen: list[str]
) -> None:
    assert await run_code(user, API_REQUEST, f"http://{LISTED}:{OPEN}/yes") == "200"
    for host in (f"{UNLISTED}:{OPEN}", f"{LISTED}:{CLOSED}", f"{LOOPBACK}:{OPEN}"):
        assert await run_code(user, API_REQUEST, f"http://{host}/no") == "403", host
    assert seen == ["/yes"]
    logged(on, runners, f"sandbox=unlisted destination={UNLISTED}:{OPEN}")
    logged(on, runners, f"sandbox=protected destination={LOOPBACK}:{OPEN}")


async def test_a_redirect_to_an_unlisted_name_is_refused(user: Client, seen: list[str]) -> None:
    path = f"/go/http://{UNLISTED}:{OPEN}/no"
    assert await run_code(user, HTTPX, f"http://{LISTED}:{OPEN}{path}") == "403"
    assert seen == [path]


@pytest.mark.usefixtures("seen")
async def test_sockets_reach_only_listed_addresses_and_no_dns(lab: Lab, user: Client) -> None:
    """A packet that is dropped instead of refused would give TimeoutError."""
    for target, outcome in {
        f"{lab.gateway} {OPEN} SOCK_STREAM": "sent",
        f"{lab.gateway} {CLOSED} SOCK_STREAM": "ConnectionRefusedError",
        f"{lab.gateway} 53 SOCK_DGRAM": "PermissionError",
    }.items():
        assert await run_code(user, SOCKET, target) == outcome


async def test_langflows_valkey_user_has_no_administrative_commands(user: Client) -> None:
    assert "langflow" in await run_code(user, VALKEY, "acl whoami")
    assert await run_code(user, VALKEY, "config get maxmemory") == "NoPermissionError"


async def test_langflow_works_without_squid(on: On, runners: list[str], user: Client) -> None:
    try:
        for node in runners:
            on(node, f"systemctl stop {SQUID}")
        assert await run_code(user, "pass", "hello") == "hello"
    finally:
        for node in runners:
            on(node, f"systemctl start {SQUID}")


def test_the_rules_survive_a_flush_by_the_distributions_unit(
    lab: Lab, on: On, runners: list[str]
) -> None:
    # The flush also removes the container engine's rules for DNS. nft cannot always load what iptables wrote, so the engine's own
    # iptables saves them, in the node's network namespace.
    node = next(node for node in lab.nodes if node.name == runners[0])
    engine = Engine()
    *sudo, _ = engine.prefix
    pid = engine.run("inspect", "--format", "{{.State.Pid}}", node.container)
    inside = [*sudo, "nsenter", "--net", "--target", pid]
    saved = subprocess.check_output([*inside, "iptables-save"])
    firewall = "nft list table inet langflow_ha"
    had_firewall = "chain" in on(node.name, firewall, check=False)
    try:
        on(node.name, "systemctl start nftables; systemctl stop nftables")
        assert "reject" in on(node.name, "nft list chain inet langflow_ha_sandbox unlisted")
    finally:
        subprocess.run([*inside, "iptables-restore"], input=saved, check=True)
        if had_firewall:
            on(node.name, f"systemctl reload langflow-ha-firewall.service; {firewall}")


async def test_a_background_run_ends_at_its_time_limit(user: Client, code: str) -> None:
    data = flows.echo_that("import asyncio", "await asyncio.sleep(600)")["data"]
    flow, key = await user.add({"name": code, "data": data}), {"x-api-key": user.api_key}
    try:
        body = {"flow_id": flow.id, "input_value": code, "mode": "background"}
        job = (await user.http.post("/api/v2/workflows", headers=key, json=body)).json()["job_id"]
        for _ in range(120):
            state = await user.http.get("/api/v2/workflows", params={"job_id": job}, headers=key)
            if state.status_code != 200:
                break
            await asyncio.sleep(1)
        assert "EXECUTION_TIMEOUT" in state.text
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")


async def test_an_attached_run_ends_at_its_time_limit(user: Client, code: str) -> None:
    data = flows.echo_that("import asyncio", "await asyncio.sleep(600)")["data"]
    flow, key = await user.add({"name": code, "data": data}), {"x-api-key": user.api_key}
    try:
        answer = await user.http.post(
            f"/api/v1/run/{flow.id}", headers=key, json={"input_value": code}, timeout=200
        )
        assert (answer.status_code, "time limit of 45 s" in answer.text) == (500, True), answer.text
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
