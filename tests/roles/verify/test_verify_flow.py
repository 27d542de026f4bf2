"""The verify role's test flow, against a LangFlow that has just started or is busy."""

from __future__ import annotations

import json
import re
import sys
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread
from urllib.parse import parse_qs

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.node.users.accounts import KIT_NAME

from tests.support.node import packed
from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks
KEY = "0b8f5c6e-2d5e-4f0c-9a57-5d8b6a3f1c11"
ANSWERS = {
    "login": {"access_token": "the-token"},
    "api_key": {"id": KEY, "api_key": "the-key"},
    "run": {"outputs": [{"outputs": [{"results": {"message": {"text": "are you there?"}}}]}]},
}


class LangFlow(ThreadingHTTPServer):
    """Answers each call with its `errors` first."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Answer)
        self.errors: dict[str, list[int]] = {}
        self.kept: dict[str, dict[str, str]] = {"flows": {}, "api_key": {}, "files": {}}
        self.logins: list[str] = []


class Answer(BaseHTTPRequestHandler):
    server: LangFlow

    def answer(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.logins += parse_qs(body.decode()).get("username", [])
        what, _, id_ = re.sub(r"^/api/v./|\?.*", "", self.path).partition("/")
        code = (self.server.errors.get(f"{self.command} {what}") or [200]).pop(0)
        answer = ANSWERS.get(what, {}) if code == 200 else {"headers": dict(self.headers)}
        if code != 503 and (kept := self.server.kept.get(what)) is not None:
            if self.command == "GET":
                answer = [{"id": id_, "name": name} for id_, name in kept.items()]
                answer = {"api_keys": answer} if what == "api_key" else answer
            elif self.command == "DELETE":
                del kept[id_]
            else:
                kept[id_ or KEY] = json.loads(body)["name"]
        self.send_response(code)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    do_GET = do_POST = do_PUT = do_DELETE = answer  # noqa: N815

    def log_request(self, *_: object) -> None:
        """Log nothing."""


@pytest.fixture
def langflow() -> Iterator[LangFlow]:
    with LangFlow() as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def verify(langflow, tmp_path, **more):
    variables = {
        "ansible_python_interpreter": sys.executable,
        "verify_url": f"http://127.0.0.1:{langflow.server_port}",
        "verify_superuser_password": "the-password",
        "verify_flow_file": str(ROOT / "scripts/langflow_ha/drills/data/echo_flow.json"),
        "verify_delay_seconds": 0,
        "verify_retries": 6,
        **more,
    }
    task = {"ansible.builtin.include_role": {"name": "verify", "tasks_from": "flow"}}
    play = {"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": [task]}
    (tmp_path / "flow.yml").write_text(yaml.safe_dump([play]))
    hosts = {name: {"ansible_connection": "local"} for name in ("n2", "n3")}
    hosts["down"] = {"ansible_connection": "ssh", "ansible_ssh_executable": str(tmp_path / "ssh")}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump({"all": {"hosts": hosts}}))
    code = f"--extra-vars=__verify_code={packed(tmp_path)}"
    return run_playbook("-i", tmp_path / "hosts.yml", code, tmp_path / "flow.yml")


def verify_as_kit(langflow, tmp_path, admin):
    """The first node is unreachable. `admin` is the shell code of langflow-admin on the others."""
    for name, code in {"ssh": "exit 255", "admin": f'cat >> "$0.in"; {admin}'}.items():
        (tmp_path / name).write_text(f"#!/bin/sh\n{code}\n")
        (tmp_path / name).chmod(0o755)
    return verify(
        langflow,
        tmp_path,
        verify_kit_password="derived",
        verify_account_nodes=["down", "n2", "n3"],
        verify_admin=str(tmp_path / "admin"),
    )


def test_the_first_node_that_answers_sets_up_the_kits_account(langflow, tmp_path):
    langflow.errors = {"POST login": [401, 429]}
    done = verify_as_kit(langflow, tmp_path, "true")
    assert done.returncode == 0 and "derived" not in said(done), said(done)
    assert langflow.logins == [KIT_NAME] * 3
    assert (tmp_path / "admin.in").read_text().count("derived") == 1


@pytest.mark.parametrize("status", [200, 401])
def test_the_administrator_stands_in_at_a_read_only_database(langflow, tmp_path, status):
    langflow.errors = {"POST login": [401, status]}
    done = verify_as_kit(langflow, tmp_path, "echo read-only transaction >&2; exit 1")
    assert langflow.logins == [KIT_NAME, "admin"]
    assert (done.returncode == 0) == (status == 200), said(done)
    assert ("read-only transaction. If this is a standby site" in said(done)) == (status == 401)


def test_flow_check_is_retried_after_a_gateway_timeout_and_cleaned_up(langflow, tmp_path):
    """Otherwise a slow first flow would roll an upgrade back, which includes a restore of the database."""
    langflow.errors = {"PUT flows": [504], "POST run": [504]}
    done = verify(langflow, tmp_path)
    assert done.returncode == 0 and not any(langflow.errors.values()), said(done)
    assert not any(langflow.kept.values()), "the check must delete everything that it created"


def test_flow_check_waits_while_a_busy_site_sheds_its_requests(langflow, tmp_path):
    calls = ("POST api_key", "PUT flows", "POST run", "DELETE flows", "DELETE api_key")
    langflow.errors = {call: [503] * 5 for call in calls}
    done = verify(langflow, tmp_path)
    assert done.returncode == 0 and not any(langflow.errors.values()), said(done)
    assert not any(langflow.kept.values())


@pytest.mark.parametrize(("status", "attempts"), [(500, 3), (503, 7)])
def test_flow_check_gives_up_on_a_flow_that_never_runs(langflow, tmp_path, status, attempts):
    langflow.errors = {"POST run": [status] * 10}
    done = verify(langflow, tmp_path)
    assert done.returncode != 0 and len(langflow.errors["POST run"]) == 10 - attempts, said(done)
    assert re.search(f"'v1 run' failed at http.* answered {status}: ..?headers", said(done))
    assert "the-key" not in said(done)
    assert not any(langflow.kept.values())


def test_flow_check_deletes_what_a_killed_check_left_and_nothing_else(langflow, tmp_path):
    others = {"a": "verify invoices", "b": f"verify-{int(time.time())}-{'0' * 12}"}
    langflow.kept["flows"] = others | {"c": f"verify-1700000000-{'0' * 12}"}
    assert verify(langflow, tmp_path).returncode == 0
    assert langflow.kept["flows"] == others
