"""Restarts and switchovers of leaders and MinIO members: what requests wait for, and the order of the nodes."""

from __future__ import annotations

import json
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

import certifi
import pytest
from langflow_ha import ROOT

from tests.support.upgrade import World

pytest_plugins = ["tests.support.upgrade_fixtures"]
pytestmark = pytest.mark.playbooks


class Node(BaseHTTPRequestHandler):
    """A stub of both nodes' Patroni, with n1 as the primary, and of a healthy MinIO."""

    def do_GET(self) -> None:
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        role = "primary" if self.path == "/n1/patroni" else "replica"
        self.wfile.write(json.dumps({"role": role}).encode())

    def log_message(self, *_: object) -> None:
        """Log nothing."""


@pytest.fixture
def nodes() -> Iterator[str]:
    with ThreadingHTTPServer(("127.0.0.1", 0), Node) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


class MinioWorld(World):
    """Nodes with a running MinIO unit that logs its restarts."""

    def tools(self) -> None:
        super().tools()
        self._tool(
            "systemctl",
            'case "$*" in *show*) echo LoadState=loaded; echo ActiveState=active ;;\n'
            f"*restart*) echo restart >> {self.path}/log ;; esac",
        )


def use_real_tasks(world: World, role: str, *entries: str) -> None:
    """Use the role's real tasks for these entry points, and stubs for the others."""
    directory = world.path / "roles" / role
    (directory / "tasks").mkdir(parents=True)
    for part in ("defaults", "vars"):
        (directory / part).symlink_to(ROOT / "roles" / role / part)
    for entry in entries:
        (directory / f"tasks/{entry}.yml").symlink_to(ROOT / f"roles/{role}/tasks/{entry}.yml")
    world.entries[role] = tuple(e for e in world.entries[role] if e not in entries)


def test_maintenance_of_a_standby_does_not_require_it_to_be_healthy(
    world: World, nodes: str
) -> None:
    use_real_tasks(world, "postgresql", "hand_over", "role", "wait")
    given = {
        "__postgresql_rest_url": f"{nodes}/{{{{ inventory_hostname }}}}",
        "postgresql_tls_ca_file": certifi.where(),
        "postgresql_wait_seconds": 2,
    }
    maintenance = "maintenance_node=n2 maintenance_state=on"
    out = world.run("maintenance.yml", "-e", maintenance, "-e", json.dumps(given))
    assert world.code == 0, out


@pytest.mark.parametrize("new_parameters", [False, True])
def test_leaders_restart_last_and_postgresql_first_only_for_new_parameters(
    tmp_path: Path, facts: Path, nodes: str, new_parameters: bool
) -> None:
    parts = ["postgresql", "valkey", "langflow", "etcd", "keepalived", "haproxy"]
    parts += ["postgresql_parameters"] * new_parameters
    world = World(tmp_path, facts, further=tuple(f"restart_{part}" for part in parts))
    world.make()
    use_real_tasks(world, "postgresql", "locate", "role")
    use_real_tasks(world, "valkey", "locate", "role")
    world._tool("valkey", 'case "$*" in *192.0.2.11*) echo master ;; *) echo slave ;; esac')
    given = {
        "__postgresql_rest_url": f"{nodes}/{{{{ inventory_hostname }}}}",
        # The file is read before any request, even without TLS.
        "postgresql_tls_ca_file": certifi.where(),
        "__valkey_ask_here": f"{world.path}/valkey",
    }
    out = world.run("restart_marked.yml", "-e", json.dumps(given))
    assert world.code == 0, out
    database = ["n2 postgresql restart", "n1 postgresql restart"]
    assert [line.strip() for line in world.log if "restart" in line] == [
        *(database if new_parameters else []),
        *("n2 valkey restart", "n1 valkey restart"),
        *("n1 langflow restart", "n2 langflow restart"),
        *([] if new_parameters else database),
        *("n1 etcd restart", "n2 etcd restart"),
        *("n2 keepalived restart", "n2 haproxy restart"),
        *("n1 keepalived restart", "n1 haproxy restart"),
    ]


def test_minio_member_restarts_only_after_its_peers_report_enough_uptime(
    tmp_path: Path, facts: Path, nodes: str
) -> None:
    world = MinioWorld(tmp_path, facts, further=("minio", "restart_minio"))
    world.make()
    use_real_tasks(world, "minio", "restart", "wait")
    servers = '{"state": "online", "uptime": 90}, {"state": "online"\'$up\'}, {"state": "offline"}'
    world._tool(
        "client",
        # A member reports no uptime during its first second.
        f"""test -e $0.found && up=', "uptime": 40' || touch $0.found
echo "found$up" >> {world.path}/log; echo '{{"info": {{"servers": [{servers}]}}}}'""",
    )
    (tmp_path / "ca.crt").symlink_to(certifi.where())
    given = {
        "__minio_client": f"{world.path}/client",
        "__minio_health": nodes,
        "minio_tls_dir": str(tmp_path),
        "minio_members": [{"name": name, "address": name} for name in ("n1", "n2", "n3")],
    }
    out = world.run("restart_marked.yml", "-e", json.dumps(given))
    assert world.code == 0, out
    found = 'found, "uptime": 40'
    assert world.log == ["found", found, "restart", found, "restart"]
