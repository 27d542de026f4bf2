"""Real Patroni, etcd and PostgreSQL on loopback."""

import base64
import json
import select
import socket
import socketserver
import subprocess
import sys
import threading
from contextlib import closing, suppress
from pathlib import Path

import httpx
import psycopg2
from langflow_ha import ROOT
from langflow_ha.dev.rig.processes import LOOPBACK, Process, free_port, listens, wait_for

from tests.support.real_postgresql import query

PINS = ROOT / "tests/patroni"
RELEASES = {
    line.split()[0].removeprefix("patroni=="): line
    for line in (PINS / "releases.txt").read_text().splitlines()
    if not line.startswith("#")
}
# Not the virtual environment's link, which PostgreSQL's user may be unable to reach.
PYTHON = Path(sys.executable).resolve()
PATIENCE = 240


def install(pins, target):
    options = ["--quiet", "--no-deps", "--require-hashes", "--link-mode=copy", "--compile-bytecode"]
    argv = [sys.executable, "-m", "uv", "pip", "install", *options, f"--target={target}", "-r", "-"]
    subprocess.run(argv, input=pins, text=True, check=True)


class Etcd:
    def __init__(self, home):
        self.port, peer = free_port(), f"http://{LOOPBACK}:{free_port()}"
        self.url = f"http://{LOOPBACK}:{self.port}"
        argv = [
            ROOT / ".cache/etcd/usr/bin/etcd",
            f"--data-dir={home}/etcd",
            f"--listen-client-urls={self.url}",
            f"--advertise-client-urls={self.url}",
            f"--listen-peer-urls={peer}",
            f"--initial-advertise-peer-urls={peer}",
            f"--initial-cluster=default={peer}",
        ]
        self.process = Process(argv, home / "etcd.log", env={})

    def wait(self):
        wait_for(lambda: listens(self.port), "etcd", PATIENCE)
        self.call("kv/range", key="AA==")

    def call(self, method, **fields):
        url = f"{self.url}/v3/{method}"
        return httpx.post(url, json=fields, timeout=PATIENCE, trust_env=False).raise_for_status()

    def revoke_leader(self):
        """Do what langflow-ha-failover does for a dead leader."""
        key = base64.b64encode(b"/service/test/leader").decode()
        (leader,) = self.call("kv/range", key=key).json()["kvs"]
        self.call("lease/revoke", ID=leader["lease"])


class Relay(socketserver.ThreadingTCPServer):
    """Passes everything to etcd, but can fail a lease renewal: a real election rarely meets one."""

    daemon_threads = True

    def __init__(self, etcd):
        super().__init__((LOOPBACK, 0), None)
        self.etcd, self.errors, self.renewals = etcd, [], 0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, client, _address):
        with suppress(OSError), socket.create_connection((LOOPBACK, self.etcd.port)) as server:
            while True:
                source = select.select([client, server], [], [])[0][0]
                if not (data := source.recv(65536)):
                    return
                if data.startswith(b"POST /v3/lease/keepalive"):
                    if self.errors:
                        self._fail(client, self.errors.pop())
                        return
                    self.renewals += 1
                (server if source is client else client).sendall(data)

    def _fail(self, client, error):
        body = json.dumps({"error": error})
        head = f"HTTP/1.1 500 Error\r\nConnection: close\r\nContent-Length: {len(body)}"
        client.sendall(f"{head}\r\n\r\n{body}".encode())
        # Closing with unread input would reset the connection, and Patroni retries after that.
        while client.recv(65536):
            pass

    def interrupt_renewal(self, error):
        """Answer the next renewal with the error, and return when two more have followed."""
        self.errors.append(error)
        wait_for(lambda: not self.errors, "a renewal", PATIENCE)
        seen = self.renewals
        wait_for(lambda: self.renewals >= seen + 2, "further renewals", PATIENCE)


class Member:
    """One Patroni. Its timeouts are so long that a busy machine causes no failover."""

    def __init__(self, name, command, etcd_port, options, settings):
        self.name, self.home = name, Path(options["cwd"])
        self.data, self.log = self.home / name, self.home / f"{name}.log"
        self.rest_port, port = free_port(), free_port()
        self.url = f"postgresql://admin@{LOOPBACK}:{port}/postgres"
        rest, address = f"{LOOPBACK}:{self.rest_port}", f"{LOOPBACK}:{port}"
        timeouts = {"ttl": 600, "loop_wait": 1, "retry_timeout": 120}
        config = {
            "scope": "test",
            "name": name,
            "restapi": {"listen": rest, "connect_address": rest},
            "etcd3": {"use_proxies": True, "hosts": [f"{LOOPBACK}:{etcd_port}"]},
            "bootstrap": {
                "dcs": timeouts | {"synchronous_mode": True, "failsafe_mode": True} | settings,
                "initdb": ["no-sync", {"auth": "trust"}],
            },
            "postgresql": {
                "listen": address,
                "connect_address": address,
                "data_dir": str(self.data),
                "pgpass": f"{self.data}.pgpass",
                "basebackup": ["no-sync", {"checkpoint": "fast"}],
                "authentication": {
                    "superuser": {"username": "admin"},
                    "replication": {"username": "replicator"},
                },
                "parameters": {"unix_socket_directories": "", "fsync": "off"},
            },
            "watchdog": {"mode": "off"},
        }
        (file := self.home / f"{name}.yml").write_text(json.dumps(config))
        file.chmod(0o644)
        self.process = Process([*command, file], self.log, **options)
        self._options = options

    def wait_until(self, role):
        """Wait for one of Patroni's health checks, such as `primary` or `sync`."""

        def has_role():
            assert self.process.running, self.log.read_text()
            with suppress(httpx.TransportError):
                url = f"http://{LOOPBACK}:{self.rest_port}/{role}"
                return httpx.get(url, trust_env=False).is_success

        wait_for(has_role, f"the role {role}", PATIENCE)

    def wait_for_writes(self):
        def writable():
            with suppress(psycopg2.OperationalError):
                return query(self.url, "SELECT NOT pg_is_in_recovery()")[0][0]

        self.wait_until("primary")
        wait_for(writable, "the promotion", PATIENCE)

    def switch_over(self, candidate):
        url = f"http://{LOOPBACK}:{self.rest_port}/switchover"
        body = {"leader": self.name, "candidate": candidate.name}
        httpx.post(url, json=body, timeout=PATIENCE, trust_env=False).raise_for_status()

    def session(self):
        return closing(psycopg2.connect(self.url))

    def kill(self):
        if self.process.running:
            self.process.kill()
        # PostgreSQL has its own process group.
        stop = ["pg_ctl", "stop", "--mode=immediate", "-D", self.data]
        subprocess.run(stop, capture_output=True, check=False, **self._options)
