"""Detecting the primary while its Patroni restarts. PostgreSQL stays primary throughout."""

from __future__ import annotations

import json
import ssl
import sys
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks

PLAY = """
- hosts: all
  gather_facts: false
  tasks:
    - ansible.builtin.include_role: {name: postgresql, tasks_from: role}
    - ansible.builtin.debug: {msg: "leads: {{ (__postgresql_role.json | default({})).role | default('nobody') }}"}
"""


class Restarting(BaseHTTPRequestHandler):
    """Drops the first connection, and then answers as the leader's Patroni does."""

    answers = 0

    def do_GET(self) -> None:
        Restarting.answers += 1
        if Restarting.answers == 1:
            return
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(b'{"role": "primary"}')

    def log_message(self, *_: object) -> None:
        """Keep the tests' output clean."""


def check_role(directory: Path, url: str) -> str:
    """Run the role check against the member at `url`, and return the playbook's output."""
    (directory / "play.yml").write_text(PLAY)
    settings = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "postgresql_tls_ca_file": ssl.get_default_verify_paths().cafile,
        "__postgresql_rest_url": url,
    }
    done = run_playbook("-i", "here,", "-e", json.dumps(settings), directory / "play.yml")
    assert done.returncode == 0, said(done)
    return said(done)


def test_a_leader_is_found_through_a_restart_of_patroni(tmp_path: Path) -> None:
    with HTTPServer(("127.0.0.1", 0), Restarting) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        answer = check_role(tmp_path, f"http://127.0.0.1:{server.server_port}")
        server.shutdown()
    assert "leads: primary" in answer, answer


def test_unreachable_member_is_not_reported_as_primary(tmp_path: Path) -> None:
    assert "leads: nobody" in check_role(tmp_path, "http://127.0.0.1:1")
