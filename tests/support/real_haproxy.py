"""The role's configuration in a real HAProxy, in front of a fake LangFlow that echoes its requests."""

from __future__ import annotations

import importlib.util
import json
import os
import shutil
import socket
import subprocess
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from types import ModuleType
from typing import Any

import httpx
import yaml
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from langflow_ha import ROOT

from tests.support.fake_langflow import LangFlow

ROLE = ROOT / "roles/haproxy"
_UNPACKED = ROOT / ".cache/haproxy"
# If HAProxy is missing, the tests fail instead of skipping, and name the path that `make
# setup-haproxy` creates.
HAPROXY = shutil.which("haproxy") or str(_UNPACKED / "usr/sbin/haproxy")
LIBRARIES = os.pathsep.join(
    str(_UNPACKED / directory) for directory in ("usr/lib/x86_64-linux-gnu", "lib/x86_64-linux-gnu")
)
ENVIRONMENT = {**os.environ, "LD_LIBRARY_PATH": LIBRARIES}
ENDLESS = "/api/v1/webhook-events/some-flow"


def rendered(**changes: Any) -> str:
    """Return the configuration as the role writes it."""
    environment = Environment(
        loader=FileSystemLoader(ROLE / "templates"),
        trim_blocks=True,
        keep_trailing_newline=True,
        undefined=StrictUndefined,
    )
    # Imitates Ansible's `match` test as far as the template needs it.
    environment.tests["match"] = lambda text, start: str(text).startswith(start)
    values = {
        **yaml.safe_load((ROLE / "defaults/main.yml").read_text("utf-8")),
        "ansible_managed": "managed",
        "haproxy_node_name": "n1",
        "haproxy_http2": True,
        "__haproxy_ipv6": {"stat": {"exists": True}},
        "haproxy_address": "192.0.2.11",
        "haproxy_servers": [{"name": n, "address": f"192.0.2.1{n[1]}"} for n in ("n1", "n2", "n3")],
        "haproxy_stats_password": "secret",
        **changes,
    }
    for name in values.keys() - changes.keys():
        if str(values[name]).startswith("{{"):
            values[name] = environment.from_string(values[name]).render(values)
    return environment.get_template("haproxy.cfg.j2").render(values)


def servers_command(**settings: Any) -> ModuleType:
    """Return the role's command for servers as a module, with other values for some of its constants."""
    spec = importlib.util.spec_from_file_location("servers", ROLE / "files/haproxy_servers.py")
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    vars(module).update(settings)
    return module


def free_port() -> int:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return int(probe.getsockname()[1])


@dataclass
class Edge:
    """A running HAProxy."""

    client: httpx.Client
    log: Path
    nodes: list[LangFlow]
    command: ModuleType
    """What an operator drains servers with."""
    plain_port: int
    inner: str
    """Where the health agent asks."""

    @property
    def langflow(self) -> LangFlow:
        return self.nodes[0]

    def stats(self, backend: str, server: str = "n1") -> dict[str, str]:
        """Return a row of `show stat`."""
        return self.command.rows(self.command.ask("show stat"), server)[backend]

    def line_of(self, trace: str) -> dict[str, Any]:
        """Return the log's last line of a trace."""
        end = time.monotonic() + 10
        while time.monotonic() < end:
            for line in reversed(self.log.read_text().splitlines()):
                if trace in line:
                    found: dict[str, Any] = json.loads(line)
                    return found
            time.sleep(0.005)
        raise AssertionError(f"no line of {trace}")


def _certificate(directory: Path) -> Path:
    key, certificate, both = (directory / name for name in ("key", "crt", "edge.pem"))
    subprocess.run(
        [
            *("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"),
            *("-nodes", "-subj", "/CN=localhost", "-days", "1"),
            *("-keyout", str(key), "-out", str(certificate)),
        ],
        check=True,
        capture_output=True,
    )
    both.write_text(certificate.read_text() + key.read_text())
    return both


def configuration(directory: Path, **changes: Any) -> str:
    """Return what the role writes, with the paths and addresses of a test."""
    (directory / "unavailable.map").write_text("person_503 none\nprogram_503 {}\n")
    text = rendered(
        haproxy_certificate_file=str(_certificate(directory)),
        haproxy_bind_ipv6=False,
        haproxy_address="127.0.0.1",
        haproxy_check_inter_ms=100,
        haproxy_alive_inter_ms=100,
        **{"haproxy_agent_port": 0, **changes},
    )
    for theirs, ours in {
        "log /dev/log len 8192 format local local0": "log stdout len 8192 format raw local0",
        "    user haproxy\n    group haproxy\n    chroot /var/lib/haproxy\n": "",
        "/run/haproxy/admin.sock mode 0660 user root group haproxy": f"{directory}/admin.sock",
        "/etc/haproxy/pages/unavailable.map": f"{directory}/unavailable.map",
        "/var/lib/haproxy/state/servers": f"{directory}/servers",
        "lua-load /etc/haproxy/": f"lua-load {ROLE}/files/",
    }.items():
        assert theirs in text, theirs
        text = text.replace(theirs, ours)
    return text


def checked(directory: Path, text: str) -> subprocess.CompletedProcess[str]:
    """Validate a configuration with HAProxy."""
    file = directory / "haproxy.cfg"
    file.write_text(text)
    return subprocess.run(
        [HAPROXY, "-c", "-f", str(file)],
        capture_output=True,
        text=True,
        check=False,
        env=ENVIRONMENT,
    )


@contextmanager
def running(directory: Path, text: str) -> Iterator[Path]:
    """Run HAProxy with a configuration; yield its log."""
    done = checked(directory, text)
    assert done.returncode == 0, done.stdout + done.stderr
    log = directory / "log"
    with log.open("a") as output:
        process = subprocess.Popen(
            [HAPROXY, "-db", "-f", str(directory / "haproxy.cfg")],
            stdout=output,
            stderr=output,
            env=ENVIRONMENT,
        )
    try:
        yield log
    finally:
        process.terminate()
        process.wait(10)
    assert "runtime error" not in log.read_text(), log.read_text()


@contextmanager
def edge(
    directory: Path,
    nodes: int = 1,
    names: Sequence[str] = (),
    replacements: Mapping[str, str] | None = None,
    **changes: Any,
) -> Iterator[Edge]:
    """Run the edge in front of fake LangFlows n1, n2, ... (or `names`) on 127.0.0.1, 127.0.0.2, ..."""
    port = changes.pop("haproxy_server_port", 0) or free_port()
    ports = {f"haproxy_{name}_port": free_port() for name in ("http", "https", "stats")}
    names = names or [f"n{n}" for n in range(1, nodes + 1)]
    servers = [{"name": name, "address": f"127.0.0.{n}"} for n, name in enumerate(names, 1)]
    text = configuration(
        directory,
        haproxy_servers=servers,
        haproxy_server_port=port,
        **{"haproxy_database_probe_port": port, **ports, **changes},
    )
    for theirs, ours in (replacements or {}).items():
        assert theirs in text, theirs
        text = text.replace(theirs, ours)
    with ExitStack() as stack:
        fakes = [stack.enter_context(LangFlow(s["name"], (s["address"], port))) for s in servers]
        log = stack.enter_context(running(directory, text))
        client = httpx.Client(
            base_url=f"https://127.0.0.1:{ports['haproxy_https_port']}",
            verify=False,
            trust_env=False,
            timeout=30,
            limits=httpx.Limits(max_connections=None),
        )
        _wait(stack.enter_context(client), log)
        command = servers_command(
            SOCKET=f"{directory}/admin.sock", STATE_FILE=directory / "servers"
        )
        inner = f"http://127.0.0.1:{ports['haproxy_stats_port']}"
        yield Edge(client, log, fakes, command, ports["haproxy_http_port"], inner)


def until(condition: Callable[[], object], what: str) -> None:
    """Wait generously for a condition."""
    end = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < end, f"waited in vain until {what}"
        time.sleep(0.02)


def _wait(client: httpx.Client, log: Path) -> None:
    end = time.monotonic() + 20
    while time.monotonic() < end:
        try:
            if client.get("/ready").status_code == 200:
                return
        except httpx.TransportError:
            pass
        time.sleep(0.1)
    raise AssertionError(f"HAProxy does not answer: {log.read_text()}")
