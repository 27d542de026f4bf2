"""The settings of docs/company.md through the virtual IP. The lab needs the variables of ../settings.yml."""

from __future__ import annotations

import json
import secrets
import shlex
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import httpx
import pytest
import yaml
from lab_code import run_code
from lab_fixtures import until
from langflow_ha.controller.models.client import Client
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills.api import flows

pytestmark = pytest.mark.anyio
On = Callable[..., str]
SETTINGS = yaml.safe_load((Path(__file__).parents[1] / "settings.yml").read_text())
(SHOP,) = SETTINGS["haproxy_cors_origins"]
PROXY_PORT, S3_PORT = 11490, 11491
# Arguments: the virtual IP, the source address, a PROXY header, the path.
FROM_A_NODE = r"""
import socket, ssl, sys
vip, source, header, path = sys.argv[1:]
link = socket.create_connection((vip, 443), 10, (source, 0))
link.sendall(header.encode() + b"\r\n" if header else b"")
link = ssl.create_default_context(cafile="/etc/langflow-ha/tls/ca.crt").wrap_socket(link, server_hostname=vip)
link.sendall(f"GET {path} HTTP/1.1\r\nhost: {vip}\r\nx-forwarded-for: 192.0.2.99\r\n\r\n".encode())
link.recv(1)
"""
WRITE_FILE = """
from lfx.components.files_and_knowledge.save_file import SaveToFileComponent
writer = SaveToFileComponent()
writer.set_attributes(dict(input=message, file_name="note", aws_format="txt", **{keys}))
try:
    message.text = (await writer._save_to_aws()).text
except ValueError as error:
    message.text = str(error)
"""
API_REQUEST = """
from lfx.components.data_source.api_request import APIRequestComponent
request = APIRequestComponent()
request.set_attributes(dict(url_input=message.text, method="GET", headers=[], body=[], timeout=10, mode="URL"))
request.set_attributes(dict(follow_redirects=False, save_to_file=False, include_httpx_metadata=False, query_params=None))
message.text = str((await request.make_api_request()).data["status_code"])
"""


@pytest.fixture
def web(lab: Lab) -> Iterator[httpx.Client]:
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    with httpx.Client(base_url=lab.url, verify=trust, timeout=30, trust_env=False) as client:
        yield client


@contextmanager
def mock_server(lab: Lab, port: int) -> Iterator[list[tuple[str, str]]]:
    """Answer every request with 200; yield the targets and Authorization headers seen."""
    seen: list[tuple[str, str]] = []

    class Handler(BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            self.rfile.read(int(self.headers.get("content-length", 0)))
            seen.append((self.path, self.headers.get("authorization", "")))
            self.send_response(200)
            self.send_header("content-length", "0")
            self.send_header("connection", "close")
            self.end_headers()

        do_PUT = do_GET  # noqa: N815

    with ThreadingHTTPServer((lab.gateway, port), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield seen
        finally:
            server.shutdown()


def vip_owner(lab: Lab, on: On) -> str:
    (owner,) = [n.name for n in lab.nodes if f" {lab.vip}/" in on(n.name, "ip -o -4 address")]
    return owner


def logged_client(on: On, node: str, word: str) -> str:
    """Return the client address in the access log's line that contains `word`."""
    search = f"journalctl -u haproxy --since -2min -o cat | grep {word}"
    line = until(lambda: on(node, search, check=False), "the access log's line", 30)
    return str(json.loads(line[line.index("{") :].splitlines()[0])["client"])


async def test_a_widget_on_a_listed_site_runs_a_flow(
    web: httpx.Client, user: Client, code: str
) -> None:
    flow = await user.add({"name": code, "data": flows.echo()["data"]})
    path, asks = f"/api/v1/run/{flow.id}", {"access-control-request-method": "POST"}
    try:
        assert web.options(path, headers={"origin": SHOP, **asks}).status_code == 204
        other = web.options(path, headers={"origin": "https://other.example.org", **asks})
        assert "access-control-allow-origin" not in other.headers
        headers = {"origin": SHOP, "x-api-key": user.api_key}
        answer = web.post(path, headers=headers, json={"input_value": code})
    finally:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
    assert code in answer.text
    assert answer.headers["access-control-allow-origin"] == SHOP
    assert "access-control-allow-credentials" not in answer.headers
    assert SETTINGS["haproxy_frame_ancestors"][0] in web.get("/").headers["content-security-policy"]


def test_each_client_of_a_trusted_proxy_has_its_own_login_limit(web: httpx.Client) -> None:
    def log_in(client: str) -> int:
        form = {"username": "nobody", "password": "wrong"}
        return web.post("/api/v1/login", data=form, headers={"x-forwarded-for": client}).status_code

    limit = SETTINGS["langflow_logins_per_minute"]
    office, other = (f"2001:db8::{secrets.token_hex(2)}:{n}" for n in (1, 2))
    assert [log_in(office) for _ in range(limit + 1)] == [401] * limit + [429]
    assert log_in(other) == 401


@pytest.mark.parametrize("trusted", [True, False])
def test_only_a_trusted_peer_can_give_the_clients_address(
    lab: Lab, on: On, code: str, trusted: bool
) -> None:
    owner = vip_owner(lab, on)
    source = SETTINGS["haproxy_proxy_protocol_networks"] if trusted else lab.node(owner).address
    header = f"PROXY TCP4 203.0.113.7 {lab.vip} 40000 443" if trusted else ""
    on(owner, shlex.join(["python3", "-c", FROM_A_NODE, lab.vip, source, header, f"/api/{code}"]))
    assert logged_client(on, owner, code) == ("203.0.113.7" if trusted else source)


async def test_flows_use_the_outbound_proxy_except_for_exempt_hosts(
    lab: Lab, on: On, nodes: list[Client], code: str
) -> None:
    """A name that resolves to an allowed address takes the same pinned transport as a public name."""
    user, name = nodes[0], f"{code}.example.org"
    on(user.node, f"echo {lab.gateway} {name} >> /etc/hosts")
    try:
        with mock_server(lab, PROXY_PORT) as proxy, mock_server(lab, S3_PORT) as direct:
            for host in (name, lab.gateway):
                assert await run_code(user, API_REQUEST, f"http://{host}:{S3_PORT}/{code}") == "200"
    finally:
        on(user.node, f'rest=$(grep -v {name} /etc/hosts); echo "$rest" > /etc/hosts')
    assert [target for target, _ in proxy] == [f"http://{name}:{S3_PORT}/{code}"]
    assert [target for target, _ in direct] == [f"/{code}"]


async def test_a_flow_reaches_s3_only_with_its_own_keys(lab: Lab, user: Client) -> None:
    keys = {"aws_access_key_id": "OWNKEY", "aws_secret_access_key": "own", "bucket_name": "mine"}
    with mock_server(lab, S3_PORT) as store:
        assert "Access Key ID is required" in await run_code(user, WRITE_FILE.format(keys={}))
        assert "s3://mine/" in await run_code(user, WRITE_FILE.format(keys=keys))
    ((path, authorization),) = store
    assert path.startswith("/mine/")
    assert "Credential=OWNKEY/" in authorization


async def test_uploads_still_reach_the_clusters_store(nodes: list[Client], code: str) -> None:
    files = {"file": (f"{code}.txt", code.encode())}
    path = f"/api/v2/files/{(await nodes[0].call('POST', '/api/v2/files', files=files))['id']}"
    try:
        headers = {"x-api-key": nodes[1].api_key, "x-langflow-node": nodes[1].node}
        assert (await nodes[1].http.get(path, headers=headers)).text == code
    finally:
        await nodes[0].call("DELETE", path)


async def test_one_setting_raises_every_timeout(lab: Lab, on: On, user: Client) -> None:
    seconds, node = SETTINGS["langflow_run_timeout_seconds"], lab.nodes[0].name
    source = """
from lfx.services.deps import get_settings_service
message.text = str(get_settings_service().settings.workflow_execution_timeout)
"""
    assert await run_code(user, source) == str(seconds)
    on(node, f"grep 'timeout server {seconds + 30}s' /etc/haproxy/haproxy.cfg")
    on(node, f"systemctl cat langflow | grep TimeoutStopSec={seconds + 30}")
    on(node, f"grep -rq --include='*.json' '\"busy_limit\": {seconds}' /etc/langflow-ha")


async def test_mcp_is_unlocked_and_an_sse_session_stays_on_its_node(
    web: httpx.Client, user: Client
) -> None:
    assert (await user.call("GET", "/api/v1/config"))["mcp_servers_locked"] is False
    web.headers["x-api-key"] = user.api_key
    with web.stream("GET", "/api/v1/mcp/sse") as session:
        assert session.status_code == 200
        lines = session.iter_lines()
        endpoint = next(line for line in lines if line.startswith("data:"))[5:].strip()
        for number in range(4):
            ping = {"jsonrpc": "2.0", "id": number, "method": "ping"}
            assert web.post(endpoint, json=ping).status_code == 202


def test_one_node_runs_the_listeners(lab: Lab, on: On) -> None:
    probe = "import urllib.request as r; print(r.urlopen('http://127.0.0.1:7861/healthz', timeout=5).status)"
    command = shlex.join(["python3", "-c", probe])

    def ready() -> list[str]:
        return [n.name for n in lab.nodes if on(n.name, command, check=False).strip() == "200"]

    assert len(until(ready, "a listener process is ready", 110)) == 1
