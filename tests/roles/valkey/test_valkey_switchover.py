"""A switchover of three real servers and a Sentinel on loopback, beside a client that writes."""

import json
import socket
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress

import pytest
from langflow_ha import ROOT

from tests.support.playbooks import run_playbook, said
from tests.support.real_haproxy import free_port, until
from tests.support.sandbox import ENVIRONMENT, LIBRARIES, VALKEY

pytestmark = pytest.mark.playbooks
OLD, *OTHERS = ADDRESSES = ("127.0.0.2", "127.0.0.3", "127.0.0.4")


def ask(address, port, command):
    argv = [f"{VALKEY}-cli", "-h", address, "-p", str(port), *command.split()]
    return subprocess.run(argv, env=ENVIRONMENT, capture_output=True, text=True).stdout


@pytest.fixture
def ports(tmp_path):
    port, sentinel = free_port(), free_port()
    with ExitStack() as running:

        def start(name, settings, *options):
            (directory := tmp_path / name).mkdir()
            (file := directory / "conf").write_text("\n".join(settings))
            argv = [f"{VALKEY}-server", str(file), *options]
            server = running.enter_context(subprocess.Popen(argv, env=ENVIRONMENT, cwd=directory))
            running.callback(server.kill)

        for address in ADDRESSES:
            own = [f"bind {address}", f"port {port}", f"replica-announce-ip {address}"]
            follows = [f"replicaof {OLD} {port}"] * (address != OLD)
            start(address, [*own, *follows, "repl-diskless-sync-delay 0"])
        until(lambda: ask(OLD, port, "info").count("state=online") == 2, "both replicas follow")
        monitor = f"sentinel monitor langflow {OLD} {port} 1"
        start("sentinel", [f"bind {OLD}", f"port {sentinel}", monitor], "--sentinel")
        until(
            lambda: ask(OLD, sentinel, "sentinel replicas langflow").count("link-status\nok") == 2,
            "Sentinel knows both replicas",
        )
        yield port, sentinel


def write_until_refused(port):
    """Return the number of acknowledged writes."""
    count, deadline = 0, time.monotonic() + 300
    with socket.create_connection((OLD, port), 60) as link, suppress(OSError):
        while time.monotonic() < deadline:
            link.sendall(b"INCR written\r\n")
            if not link.recv(200).startswith(b":"):
                break
            count += 1
            time.sleep(0.005)
    return count


def test_the_new_master_has_every_acknowledged_write_and_both_replicas(tmp_path, ports):
    port, sentinel = ports
    script, cli = tmp_path / "switchover", f"env LD_LIBRARY_PATH={LIBRARIES} {VALKEY}-cli"
    source = str(ROOT / "roles/valkey/templates/valkey-switchover.j2")
    role = {"name": "valkey", "tasks_from": "hand_over"}
    tasks = [
        {"ansible.builtin.template": {"src": source, "dest": str(script), "mode": "0755"}},
        {"ansible.builtin.import_role": role},
    ]
    play = {"hosts": "localhost", "connection": "local", "gather_facts": False, "tasks": tasks}
    (tmp_path / "play.yml").write_text(json.dumps([play]))
    given = {
        "valkey_members": [{"name": address, "address": address} for address in ADDRESSES],
        "valkey_address": OLD,
        "valkey_port": port,
        "valkey_tls_port": port,
        "valkey_sentinel_port": sentinel,
        "__valkey_ask": cli,
        "__valkey_ask_here": cli,
        "__valkey_switchover": str(script),
    }
    with ThreadPoolExecutor() as pool:
        written = pool.submit(write_until_refused, port)
        done = run_playbook(tmp_path / "play.yml", "--extra-vars", json.dumps(given))
        if done.returncode:
            ask(OLD, port, "client kill type normal")
    assert done.returncode == 0, said(done)
    (new,) = [address for address in ADDRESSES if ask(address, port, "role").startswith("master")]
    assert new in OTHERS and int(ask(new, port, "get written")) == written.result() > 0
    assert ask(OLD, sentinel, "sentinel get-master-addr-by-name langflow").split()[0] == new
    until(lambda: ask(new, port, "info").count("state=online") == 2, "both follow the new master")
