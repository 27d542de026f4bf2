"""When a node leaves, its daemon gets time to close the background runs that were queued there."""

from __future__ import annotations

import json
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
import yaml

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

AWAIT = {"ansible.builtin.include_role": {"name": "background_runs", "tasks_from": "await"}}


def daemon(responses: Iterator[object]) -> ThreadingHTTPServer:
    """Serve the daemon's status endpoint, with the next item of `responses` for each request."""

    class Page(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            self.send_response(200)
            self.send_header("Content-Type", "application/json")
            self.end_headers()
            self.wfile.write(json.dumps(next(responses)).encode())

        def log_message(self, *_: object) -> None:
            """Log nothing."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Page)
    Thread(target=server.serve_forever, daemon=True).start()
    return server


def test_a_node_waits_until_its_queued_runs_are_closed(tmp_path: Path) -> None:
    responses = iter(
        [
            # The queue is not read yet; then one run is left.
            {"start": "", "queued_here": None, "orphans": 0},
            {"start": "", "queued_here": 0, "orphans": 1},
            {"start": "", "queued_here": 0, "orphans": 0},
        ]
    )
    server = daemon(responses)
    # At the second port no daemon runs.
    ports = [{"background_runs_http_port": port} for port in (server.server_port, 1)]
    tasks = [AWAIT | {"vars": port} for port in ports]
    play = {"hosts": "localhost", "gather_facts": False, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(tmp_path / "play.yml")
    server.shutdown()
    assert done.returncode == 0, said(done)
    assert "could not be closed" not in said(done)
    assert next(responses, None) is None
