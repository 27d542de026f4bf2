"""A fake LangFlow for tests of the edge. It echoes request headers and counts what reached it."""

from __future__ import annotations

import gzip
import json
import threading
import time
from collections import Counter
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import urlsplit

TOKEN = "Bearer valid"
API_KEY = "sk-valid"
FLOW_ID = "0b9d6c1e-5a43-4f0e-9d7a-3c2b1a098f7e"
LOCKED_FLOW = f"/api/v1/flows/{FLOW_ID}"
SCRIPT_PATH = "/assets/index-CpAth-6K.js"
SCRIPT = b"".join(b"let v%d = %d;\n" % (n, n * n) for n in range(100_000))


class _Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        node, path = self.server, urlsplit(self.path).path
        node.seen[path] += 1
        node.probes += path == "/health" and "cache-control" in self.headers
        if path == "/primary":
            time.sleep(node.role_delay_s)
            role = "primary" if node.primary and not node.in_recovery else "replica"
            # Patroni reports the start time only if PostgreSQL has answered its query.
            started = {"postmaster_start_time": "2026-01-01"} if node.takes_queries else {}
            status = {"state": node.state, **started, "role": role, "tags": {"role": "replica"}}
            return self._answer(200 if node.primary else 503, json.dumps(status).encode())
        if not node.alive:
            return self._answer(503)
        if path.startswith("/api/v1/webhook-events/"):
            return self._feed()
        if self.headers.get("upgrade"):
            return self._echo_socket()
        time.sleep(node.reads_after_s.get(path, 0))
        received = self._read_body()
        if path in node.errors:
            return self._answer(*node.errors[path])
        if node.loop:
            node.loop.serve(path, lag_probe="cache-control" in self.headers)
        time.sleep(node.delay_s + (node.lag_s if path == "/health" else 0))
        if path.startswith("/api/v1/run/"):
            node.model_answers.wait()
        if path == LOCKED_FLOW:
            node.row_is_free.wait()
        if path == "/health" and self.headers["x-forwarded-for"]:
            node.health_answers.wait()
        if path == "/api/v1/users/whoami":
            return self._whoami()
        if path == SCRIPT_PATH:
            return self._script()
        if path == "/" or path.startswith("/assets/"):
            return self._answer(200, b"<html>", {"content-type": "text/html", "cache-control": "no-store"})  # fmt: skip
        headers = {name.lower(): value for name, value in self.headers.items()}
        return self._answer(
            500 if path == "/health_check" and not node.ready else 200,
            json.dumps(headers).encode(),
            # LangFlow sends the last header to every origin.
            {
                "x-node": node.name,
                "x-received": str(received),
                "access-control-allow-credentials": "true",
            },
        )

    do_POST = do_PUT = do_PATCH = do_DELETE = do_GET  # noqa: N815

    def _whoami(self):
        """As in LangFlow, a bad token hides a good key."""
        self.server.login_answers.wait()
        has_key = self.headers["x-api-key"] == API_KEY or f"x-api-key={API_KEY}" in self.path
        statuses = {TOKEN: 200, None: 200 if has_key else 403}
        self._answer(statuses.get(self.headers["authorization"], 401))

    def _read_body(self):
        if self.headers["transfer-encoding"] != "chunked":
            return self._read(int(self.headers["content-length"] or 0))
        total = 0
        while size := int(self.rfile.readline(), 16):
            total += self._read(size)
            self.rfile.readline()
        self.rfile.readline()
        self.server.whole_bodies += 1
        return total

    def _read(self, size):
        received = len(self.rfile.read(size))
        self.server.received += received
        if received < size:
            raise ConnectionResetError
        return received

    def _answer(self, status, body=b"", headers=None):
        self.send_response(status)
        for name, value in {"content-length": len(body), **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def _script(self):
        headers = {"content-type": "text/javascript"}
        if "gzip" not in self.headers.get("accept-encoding", ""):
            return self._answer(200, SCRIPT, headers)
        return self._answer(200, gzip.compress(SCRIPT, 1), headers | {"content-encoding": "gzip"})

    def _feed(self):
        self.send_response(200)
        self.send_header("content-type", "text/event-stream")
        self.send_header("x-node", self.server.name)
        self.end_headers()
        connected = json.dumps({"flow_id": FLOW_ID, "flow_name": "Orders"})
        self.wfile.write(f"event: connected\ndata: {connected}\n\n".encode())
        while True:
            self.wfile.write(b": heartbeat\n\n")
            time.sleep(0.05)

    def _echo_socket(self):
        self.send_response(101)
        self.send_header("connection", "upgrade")
        self.send_header("upgrade", self.headers["upgrade"])
        self.end_headers()
        self.close_connection = True
        while data := self.connection.recv(65536):
            self.connection.sendall(data)

    def log_message(self, *_):
        pass


class LangFlow(ThreadingHTTPServer):
    """Serves in a thread while it is used as a context manager."""

    request_queue_size = 128
    alive = True
    ready = True
    primary = True
    in_recovery = False
    """Patroni has the leader key, but has not promoted PostgreSQL yet."""
    state = "running"
    takes_queries = True
    role_delay_s = 0.0
    """Patroni answers late while it demotes PostgreSQL."""
    delay_s = 0.0
    lag_s = 0.0
    """Further delay of /health, by which the edge measures the event loop's lag."""
    loop = None
    """A busy_langflow.EventLoop, which gives requests a cost."""
    probes = 0
    """Probes of the lag."""
    received = 0
    """Bytes of request bodies."""
    whole_bodies = 0
    """Chunked bodies that arrived with their end."""

    def __init__(self, name, address):
        super().__init__(address, _Handler)
        self.name = name
        self.seen = Counter()
        self.errors = {}
        """Status, body and headers of the answer, by path."""
        self.reads_after_s = {}
        """The wait before a request's body is read, by path."""
        self.model_answers = threading.Event()
        """Runs wait while this is cleared."""
        self.model_answers.set()
        self.health_answers = threading.Event()
        """Clients' requests for /health wait while this is cleared."""
        self.health_answers.set()
        self.row_is_free = threading.Event()
        """Requests for LOCKED_FLOW wait while this is cleared."""
        self.row_is_free.set()
        self.login_answers = threading.Event()
        """Requests for whoami wait while this is cleared."""
        self.login_answers.set()

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.model_answers.set()
        self.health_answers.set()
        self.row_is_free.set()
        self.login_answers.set()
        self.shutdown()
        self.server_close()

    def handle_error(self, *_):
        """HAProxy cuts off checks and refused bodies."""
