"""Silences for planned work: the real amtool against a stub of Alertmanager's API."""

from __future__ import annotations

import json
import re
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

PROGRAMS = ROOT / ".cache/prometheus/usr/bin"
pytestmark = pytest.mark.playbooks


class Alertmanager(ThreadingHTTPServer):
    """Keeps silences as API v2 does. (Alertmanager itself starts only where its package is installed.)"""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), _Api)
        self.silences: list[dict[str, Any]] = []
        self.refuses = False

    def active(self) -> list[dict[str, Any]]:
        return [one for one in self.silences if one["status"]["state"] == "active"]


class _Api(BaseHTTPRequestHandler):
    server: Alertmanager

    def do_GET(self) -> None:
        identity = self.path.rpartition("/silence/")[2]
        one = [s for s in self.server.silences if s["id"] == identity]
        self._answer(one[0] if one else self.server.silences)

    def do_POST(self) -> None:
        if self.server.refuses:
            self.send_error(400)
            return
        payload = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        identity = f"00000000-0000-0000-0000-{len(self.server.silences):012}"
        state = {"id": identity, "status": {"state": "active"}, "updatedAt": payload["startsAt"]}
        self.server.silences.append(payload | state)
        self._answer({"silenceID": identity})

    def do_DELETE(self) -> None:
        if self.server.refuses:
            self.send_error(500)
            return
        for one in self.server.silences:
            if self.path.endswith(one["id"]):
                one["status"]["state"], one["endsAt"] = "expired", one["startsAt"]
        self._answer({})

    def _answer(self, payload: object) -> None:
        body = json.dumps(payload).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_: object) -> None:
        """Log nothing."""


@pytest.fixture
def alertmanager() -> Iterator[Alertmanager]:
    with Alertmanager() as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield server
        server.shutdown()


def play(tmp_path: Path, port: int, entry: str) -> str:
    """Run an entry point of the role. The configuration's tests cover TLS and the password."""
    role = {
        "ansible.builtin.include_role": {"name": "alertmanager", "tasks_from": entry},
        "vars": {
            "alertmanager_address": "127.0.0.1",
            "alertmanager_silence_name": "maintenance of n2",
            "alertmanager_silence_matchers": [['node="n2"'], ['alertname=~"A|B"', 'job!="x"']],
            "alertmanager_silence_duration": "4h",
        },
    }
    plain = ["amtool", f"--alertmanager.url=http://127.0.0.1:{port}", "--timeout=5s"]
    tasks = {"hosts": "localhost", "gather_facts": False, "tasks": [role]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([tasks]))
    extra = json.dumps({"__alertmanager_amtool": plain})
    done = run_playbook(f"--extra-vars={extra}", tmp_path / "play.yml", path=PROGRAMS)
    assert done.returncode == 0, done.stdout + done.stderr
    return said(done)


def test_silences_are_set_once_and_lifted(tmp_path: Path, alertmanager: Alertmanager) -> None:
    port = alertmanager.server_port
    assert "changed=1" in play(tmp_path, port, "silence")
    found = alertmanager.active()
    assert {s["createdBy"] for s in found} == {"maintenance of n2"}
    matchers = sorted(
        [(m["name"], m["value"], m["isRegex"], m["isEqual"]) for m in one["matchers"]]
        for one in found
    )
    assert matchers == [
        [("alertname", "A|B", True, True), ("job", "x", False, False)],
        [("node", "n2", False, True)],
    ]
    assert "changed=0" in play(tmp_path, port, "silence")
    assert len(alertmanager.active()) == 2

    found[0]["createdBy"] = "somebody"
    assert "changed=1" in play(tmp_path, port, "lift")
    assert alertmanager.active() == [found[0]]
    assert "changed=0" in play(tmp_path, port, "lift")


def test_unreachable_alertmanager_is_reported_and_does_not_fail_the_play(tmp_path: Path) -> None:
    assert "The alerts were not silenced: amtool: error:" in play(tmp_path, 1, "silence")
    assert "and stay until they expire" in play(tmp_path, 1, "lift")


def test_alertmanager_errors_are_reported(tmp_path: Path, alertmanager: Alertmanager) -> None:
    port = alertmanager.server_port
    alertmanager.refuses = True
    out = play(tmp_path, port, "silence")
    assert "The alerts were not silenced: amtool: error:" in out and "changed=0" in out, out
    alertmanager.refuses = False
    play(tmp_path, port, "silence")
    alertmanager.refuses = True
    out = play(tmp_path, port, "lift")
    assert "and stay until they expire: amtool: error:" in out and "changed=0" in out, out


@pytest.mark.parametrize("gone", [False, True])
def test_silence_failure_drops_no_node_from_an_any_errors_fatal_play(
    tmp_path: Path, gone: bool
) -> None:
    """The play sets any_errors_fatal, like the plays of an upgrade."""
    tasks = [
        {
            "ansible.builtin.include_tasks": str(ROOT / "playbooks/tasks/silence.yml"),
            "vars": {"silence": entry, "silenced": "upgrade"},
        }
        for entry in ("silence", "lift")
    ]
    next_task = {"ansible.builtin.debug": {"msg": "{{ inventory_hostname }} goes on"}}
    nodes = {"hosts": "nodes", "gather_facts": False, "any_errors_fatal": True}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([nodes | {"tasks": [*tasks, next_task]}]))
    lost = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
    watcher = {"__address": "127.0.0.1"} | (lost if gone else {})
    inventory = {"nodes": {"hosts": {"n1": {}, "n2": {}}}, "monitoring": {"hosts": {"m1": watcher}}}
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (tmp_path / "hosts.yml").write_text(
        yaml.safe_dump({"all": {"vars": here, "children": inventory}})
    )
    extra = {
        "__watcher": "m1",
        "__silences": {"upgrade": {"name": "upgrade", "matchers": [["a=b"]], "duration": "1h"}},
        "__alertmanager_amtool": ["sh", "-c", "echo 'amtool: error: no answer' >&2; exit 1"],
        "ansible_become": False,
    }
    options = (f"--inventory={tmp_path}/hosts.yml", f"--extra-vars={json.dumps(extra)}")
    done = run_playbook(*options, tmp_path / "play.yml")
    out = said(done)
    assert done.returncode == 0, out
    assert "n1 goes on" in out and "n2 goes on" in out
    why = "Task failed: Data could not be sent" if gone else "amtool: error: no answer"
    assert re.search(f"The alerts were not silenced: {why}", out), out
    assert re.search(f"and stay until they expire: {why}", out), out


def test_lack_of_a_reachable_monitoring_host_is_reported_once(tmp_path: Path) -> None:
    silence_task = {
        "ansible.builtin.include_tasks": str(ROOT / "playbooks/tasks/silence.yml"),
        "vars": {"silence": "silence", "silenced": "upgrade"},
    }
    nodes = {"hosts": "nodes", "gather_facts": False, "tasks": [silence_task]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([nodes]))
    (tmp_path / "hosts.ini").write_text("[nodes]\nn1\nn2\n[monitoring]\nm1\n")
    options = (f"--inventory={tmp_path}/hosts.ini", "--extra-vars={__watcher: ''}")
    done = run_playbook(*options, tmp_path / "play.yml")
    assert done.returncode == 0, said(done)
    assert said(done).count("no host of the group monitoring answers") == 1
