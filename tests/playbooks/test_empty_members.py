"""Empty machines that replace lost etcd and PostgreSQL members."""

from __future__ import annotations

import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread
from typing import ClassVar

import certifi
import pytest
import yaml
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said

pytestmark = pytest.mark.playbooks


def test_all_lost_etcd_members_are_removed_before_a_new_one_joins(tmp_path: Path) -> None:
    """etcd refuses to add a member while a listed one is down."""
    log, role = tmp_path / "log", tmp_path / "roles/etcd"
    (role / "tasks").mkdir(parents=True)
    for part in ("defaults", "vars", "tasks/service.yml"):
        (role / part).symlink_to(ROOT / "roles/etcd" / part)
    joins = {"ansible.builtin.command": f"sh -c 'echo {{{{ etcd_node_name }}}} joins >> {log}'"}
    (role / "tasks/join.yml").write_text(yaml.safe_dump([joins]))
    members = [{"name": f"n{n}", "address": f"192.0.2.{n}"} for n in range(1, 6)]
    listed = {"members": [{"ID": 160 + n, "name": f"n{n}"} for n in range(1, 6)]}
    for name, does in {
        "etcdctl": f"*list*) echo '{json.dumps(listed)}' ;; *remove*) echo $2 $3 >> {log}",
        "systemctl": "*show*) echo LoadState=loaded; echo ActiveState=active",
    }.items():
        (tmp_path / name).write_text(f'#!/bin/sh\ncase "$*" in {does} ;; esac\n')
        (tmp_path / name).chmod(0o755)
    variables = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "etcd_members": members,
        "etcd_node_name": "{{ inventory_hostname }}",
        "etcd_address": "192.0.2.{{ inventory_hostname[1:] }}",
        "__etcd_data": {"stat": {"exists": False}},
    }
    inventory = {"all": {"hosts": {"n4": {}, "n5": {}}, "vars": variables}}
    (tmp_path / "hosts.yml").write_text(yaml.safe_dump(inventory))
    service = {"ansible.builtin.include_role": {"name": "etcd", "tasks_from": "service"}}
    play = {"hosts": "all", "gather_facts": False, "tasks": [service]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    done = run_playbook(
        *("-i", tmp_path / "hosts.yml", tmp_path / "play.yml"),
        path=tmp_path,
        ANSIBLE_ROLES_PATH=str(tmp_path / "roles"),
    )
    assert done.returncode == 0, said(done)
    *removed, first, second = log.read_text().splitlines()
    assert sorted(removed) == ["remove a4", "remove a5"]
    assert {first, second} == {"n4 joins", "n5 joins"}


class Patroni(BaseHTTPRequestHandler):
    """The Patroni of a member that clones the database, which takes longer than any other step may."""

    states: ClassVar = ["stopped", *["creating replica"] * 4, "starting"]

    def do_GET(self) -> None:
        member = {"state": self.states.pop(0) if self.states else "running"}
        cluster = {"members": [{"role": "leader"}, {"role": "sync_standby"}]}
        body = cluster if self.path == "/cluster" else member | {"replication_state": "streaming"}
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(body | {"role": "replica"}).encode())

    def log_message(self, *_: object) -> None:
        """Log nothing."""


def test_cloning_a_replica_may_outlast_the_normal_wait_timeout(tmp_path: Path) -> None:
    wait = {"ansible.builtin.include_role": {"name": "postgresql", "tasks_from": "wait"}}
    play = {"hosts": "localhost", "gather_facts": False, "tasks": [wait]}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]))
    with ThreadingHTTPServer(("127.0.0.1", 0), Patroni) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        given = {
            "__postgresql_rest_url": f"http://127.0.0.1:{server.server_port}",
            "postgresql_tls_ca_file": certifi.where(),
            "postgresql_wait_seconds": 4,
        }
        done = run_playbook("-e", json.dumps(given), tmp_path / "play.yml")
        server.shutdown()
    assert done.returncode == 0, said(done)
