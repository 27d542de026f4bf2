"""Runs the role haproxy's configuration in a real HAProxy on this machine, for tests and benchmarks."""

from __future__ import annotations

import os
import re
import shutil
import socket
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from typing import Any

import httpx
import yaml
from ansible.plugins.filter.core import get_hash
from jinja2 import Environment, FileSystemLoader, StrictUndefined

from langflow_ha import DATA, ROOT
from langflow_ha.controller.filters.backends import backend_sets

ROLE = ROOT / "roles/haproxy"
_UNPACKED = DATA / ".cache/haproxy"
HAPROXY = shutil.which("haproxy") or str(_UNPACKED / "usr/sbin/haproxy")
LIBRARIES = os.pathsep.join(
    str(_UNPACKED / directory) for directory in ("usr/lib/x86_64-linux-gnu", "lib/x86_64-linux-gnu")
)
ENVIRONMENT = {**os.environ, "LD_LIBRARY_PATH": LIBRARIES}


class HaproxyError(Exception):
    """HAProxy is missing, refuses its configuration or does not work."""


@cache
def _environment() -> Environment:
    """Shared, because compiling the templates costs far more than rendering them."""
    environment = Environment(  # noqa: S701 - not HTML
        loader=FileSystemLoader(ROLE / "templates"),
        trim_blocks=True,
        undefined=StrictUndefined,
    )
    # Imitates Ansible's `match` test as far as the template needs it.
    environment.tests["match"] = lambda text, start: str(text).startswith(start)
    environment.filters["backend_sets"] = backend_sets
    environment.filters["hash"] = get_hash
    return environment


def rendered(**changes: Any) -> str:
    """Return the configuration as the role writes it."""
    environment = _environment()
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
    # Like Ansible, keep the last newline only of the outermost template.
    return environment.get_template("haproxy.cfg.j2").render(values) + "\n"


def free_port() -> int:
    """Reserve a loopback TCP port for a server that sets SO_REUSEADDR.

    The port is left in TIME_WAIT, so the kernel gives it to no other caller for a minute. HAProxy would share a duplicate port without an error.
    """
    with (
        # HAProxy binds all addresses, and a connection to a lab may use the port on another one.
        socket.create_server(("", 0)) as probe,
        socket.create_connection(("127.0.0.1", probe.getsockname()[1])),
    ):
        probe.accept()[0].close()
        return int(probe.getsockname()[1])


def certificate(directory: Path, name: str = "localhost") -> Path:
    """Write a self-signed certificate as `crt`, and return a file that has its key too."""
    key, public, both = (directory / name for name in ("key", "crt", "edge.pem"))
    subprocess.run(
        [
            *("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256"),
            *("-nodes", "-subj", f"/CN={name}", "-days", "1"),
            *("-keyout", str(key), "-out", str(public)),
        ],
        check=True,
        capture_output=True,
    )
    both.write_text(public.read_text() + key.read_text())
    return both


def configuration(directory: Path, *, server_tls: bool = False, **changes: Any) -> str:
    """Return what the role writes, with the paths and addresses of a local run.

    Without `server_tls`, HAProxy connects to LangFlow itself, and needs no backend proxy in front of it.
    """
    (directory / "unavailable.map").write_text("person_503 none\nprogram_503 {}\n")
    text = rendered(
        haproxy_certificate_file=str(certificate(directory)),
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
        if theirs not in text:
            raise HaproxyError(f"the template no longer has {theirs!r}")
        text = text.replace(theirs, ours)
    return text if server_tls else _without_server_tls(directory, text)


def plain_admission() -> str:
    """Return admission.lua for a LangFlow without a backend proxy in front of it."""
    return (ROLE / "files/admission.lua").read_text().replace("connect_ssl", "connect")


def _without_server_tls(directory: Path, text: str) -> str:
    (directory / "admission.lua").write_text(plain_admission())
    text = text.replace(f"{ROLE}/files/admission.lua", f"{directory}/admission.lua")
    return re.sub(r" ssl verify required ca-file '[^']*' (verifyhost|sni) \S+", "", text)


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
    if not Path(HAPROXY).exists():
        raise HaproxyError(f"{HAPROXY} is missing; run `make setup-haproxy`")
    if (done := checked(directory, text)).returncode:
        raise HaproxyError(done.stdout + done.stderr)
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
    if "runtime error" in log.read_text():
        raise HaproxyError(log.read_text())


def wait(client: httpx.Client, log: Path) -> None:
    """Wait until HAProxy passes a request on."""
    end = time.monotonic() + 20
    while time.monotonic() < end:
        try:
            if client.get("/ready").status_code == 200:
                return
        except httpx.TransportError:
            pass
        time.sleep(0.1)
    raise HaproxyError(f"HAProxy does not answer: {log.read_text()}")
