"""The verify role's test flow, against a LangFlow that has just started."""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks
KEY = "0b8f5c6e-2d5e-4f0c-9a57-5d8b6a3f1c11"
ANSWERS = {
    "login": {"access_token": "t"},
    "api_key": {"id": KEY, "api_key": "k"},
    "run": {"text": "are you there?"},
}


class Starting(ThreadingHTTPServer):
    """Answers the first creation and the first run of a flow too late for a proxy."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Answer)
        self.slow = {"PUT flows", "POST run"}
        self.kept: set[str] = set()


class Answer(BaseHTTPRequestHandler):
    server: Starting

    def answer(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        what, _, name = self.path.removeprefix("/api/v1/").partition("?")[0].partition("/")
        call, thing = f"{self.command} {what}", f"{what}/{name or KEY}"
        if self.command == "DELETE":
            self.server.kept.discard(thing)
        elif what in ("flows", "api_key"):
            self.server.kept.add(thing)
        code = 504 if call in self.server.slow else 200
        self.server.slow.discard(call)
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(ANSWERS.get(what, {})).encode())

    do_POST = do_PUT = do_DELETE = answer  # noqa: N815

    def log_request(self, *_: object) -> None:
        """Log nothing."""


@pytest.fixture
def langflow() -> Iterator[Starting]:
    with Starting() as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def test_flow_check_is_retried_after_a_gateway_timeout_and_cleaned_up(
    langflow: Starting, tmp_path: Path
) -> None:
    """Otherwise a slow first flow would roll an upgrade back, which includes a restore of the database."""
    variables = {
        "ansible_python_interpreter": sys.executable,
        "verify_url": f"http://127.0.0.1:{langflow.server_port}",
        "verify_superuser_password": "p",
        "verify_flow_file": str(ROOT / "scripts/langflow_ha/controller/drill/data/echo_flow.json"),
        "verify_delay_seconds": 0,
    }
    task = {"ansible.builtin.include_role": {"name": "verify", "tasks_from": "flow"}}
    play = {"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": [task]}
    (tmp_path / "flow.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(tmp_path / "flow.yml")
    assert done.returncode == 0 and not langflow.slow, said(done)
    assert langflow.kept == set(), "the check must delete everything that it created"
