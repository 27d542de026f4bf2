"""The latency that token verification and rate limits add, from two local HAProxy processes with the role's configuration.

One has the gateway and one does not. They take turns, request by request, so a change in the machine's load affects both alike. The backend
answers at once, because LangFlow's own latency varies by more than the target.
"""

from __future__ import annotations

import base64
import json
import ssl
import subprocess
import tempfile
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from statistics import median
from typing import Any

import httpx
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from langflow_ha.controller.secrets.token_key import new_token_key, token_public_key
from langflow_ha.dev import local_haproxy
from langflow_ha.dev.bench.targets import Target

PAIRS, WARM_UP = 3000, 50
MOST_ADDED_MS = 2.0
ROUTE = "/api/v2/workflows"
"""A route on which the gateway verifies the token."""


class _Backend(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.rfile.read(int(self.headers["content-length"] or 0))
        self.send_response(200)
        self.send_header("content-length", "0")
        self.end_headers()

    do_POST = do_GET  # noqa: N815

    def log_message(self, *_: object) -> None:
        """Log nothing."""


def measure(pairs: int = PAIRS) -> tuple[list[float], list[float]]:
    """Return the seconds of each request without and with the gateway. Raises HaproxyError and httpx.HTTPError."""
    key = new_token_key()
    token = _token(key)
    with ExitStack() as stack:
        directory = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        backend = stack.enter_context(ThreadingHTTPServer(("127.0.0.1", 0), _Backend))
        threading.Thread(target=backend.serve_forever, daemon=True).start()
        stack.callback(backend.shutdown)
        settings = _gateway(directory, key, WARM_UP + pairs + 1)
        plain = stack.enter_context(_balancer(directory / "plain", backend.server_port))
        with_gateway = stack.enter_context(
            _balancer(directory / "gated", backend.server_port, **settings)
        )
        times: dict[httpx.Client, list[float]] = {plain: [], with_gateway: []}
        for number in range(WARM_UP + pairs):
            for client in (plain, with_gateway) if number % 2 else (with_gateway, plain):
                started = time.perf_counter()
                answer = _post(client, token)
                times[client].append(time.perf_counter() - started)
                answer.raise_for_status()
        # The limit allows one more request. So these show that every request was counted, and that signatures are checked.
        answers = [
            _post(with_gateway, _token(new_token_key())),
            _post(with_gateway, token),
            _post(with_gateway, token),
        ]
        if (statuses := [answer.status_code for answer in answers]) != [401, 200, 429]:
            raise local_haproxy.HaproxyError(f"the gateway was not in effect: {statuses}")
    return times[plain][WARM_UP:], times[with_gateway][WARM_UP:]


def judge(plain: list[float], gated: list[float]) -> Target:
    """Compare the two medians with the target."""
    before, after = 1000 * median(plain), 1000 * median(gated)
    return Target(
        f"token verification and rate limits add at most {MOST_ADDED_MS:g} ms to the median",
        f"{after - before:.2f} ms ({after:.2f} against {before:.2f} ms, {len(plain)} pairs)",
        after - before <= MOST_ADDED_MS,
    )


def _post(client: httpx.Client, token: str) -> httpx.Response:
    return client.post(ROUTE, headers={"authorization": f"Bearer {token}"}, json={})


def _token(key: str) -> str:
    """Return an access token like LangFlow's."""

    def encoded(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    claims = {"sub": "benchmark", "type": "access", "exp": int(time.time()) + 3600}
    text = b".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims))
    private = serialization.load_pem_private_key(key.encode(), None)
    assert isinstance(private, rsa.RSAPrivateKey)  # noqa: S101 - for the type checker
    return (text + b"." + encoded(private.sign(text, padding.PKCS1v15(), hashes.SHA256()))).decode()


def _gateway(directory: Path, key: str, limit: int) -> dict[str, Any]:
    """Write the gateway's key and the certificate of its counters' port, and return the role's variables."""
    (directory / "token-key.pem").write_text(token_public_key(key))
    command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=n1 -keyout node.key -out node.crt"
    subprocess.run(command.split(), cwd=directory, check=True, capture_output=True)
    (directory / "ca.crt").symlink_to("node.crt")
    return {
        "haproxy_token_public_key": token_public_key(key),
        "haproxy_requests_per_address": 2 * limit,
        "haproxy_requests_per_credential": limit,
        "haproxy_rate_window_seconds": 3600,
        "haproxy_tls_directory": str(directory),
        "haproxy_counters_port": local_haproxy.free_port(),
    }


@contextmanager
def _balancer(directory: Path, backend_port: int, **settings: Any) -> Iterator[httpx.Client]:
    directory.mkdir()
    ports = {f"haproxy_{n}_port": local_haproxy.free_port() for n in ("http", "https", "stats")}
    text = local_haproxy.configuration(
        directory,
        haproxy_servers=[{"name": "n1", "address": "127.0.0.1"}],
        haproxy_server_port=backend_port,
        server_tls=False,
        haproxy_database_probe_port=backend_port,
        **ports,
        **settings,
    )
    text = text.replace("/etc/haproxy/token-key.pem", f"{directory.parent}/token-key.pem")
    trust = ssl.create_default_context(cafile=directory / "crt")
    trust.check_hostname = False
    with (
        local_haproxy.running(directory, text.replace("bind *:", "bind 127.0.0.1:")) as log,
        httpx.Client(
            base_url=f"https://127.0.0.1:{ports['haproxy_https_port']}",
            verify=trust,
            trust_env=False,
            timeout=30,
        ) as client,
    ):
        local_haproxy.wait(client, log)
        yield client
