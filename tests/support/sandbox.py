"""The sandbox's files in a real Squid and real nftables, in a network namespace that has only loopback."""

from __future__ import annotations

import ctypes
import os
import socket
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import filter_loader, init_plugin_loader
from ansible.template import Templar, trust_as_template
from ansible.utils.collection_loader import AnsibleCollectionConfig
from langflow_ha import ROOT

from tests.support.real_haproxy import until

# If the programs are missing, the tests fail and name the path that `make setup-sandbox` creates.
UNPACKED = ROOT / ".cache/sandbox"
LIBRARIES = f"{UNPACKED}/usr/lib/x86_64-linux-gnu:{UNPACKED}/lib/x86_64-linux-gnu"
VALKEY = f"{UNPACKED}/usr/bin/{'valkey' if (UNPACKED / 'usr/bin/valkey-cli').exists() else 'redis'}"
ENVIRONMENT = {**os.environ, "LD_LIBRARY_PATH": LIBRARIES}
NAMESPACE = Path("/proc/thread-self/ns/net")
_OUTSIDE = NAMESPACE.readlink()


def rendered(template: str, **settings: Any) -> str:
    """Return a file as the role writes it."""
    if AnsibleCollectionConfig.collection_finder is None:
        init_plugin_loader()
    filter_loader.add_directory(str(ROOT / "plugins/filter"))
    role, loader = ROOT / "roles/sandbox", DataLoader()
    values = {"ansible_managed": "managed", "sandbox_mode": "enforce"}
    for part in ("defaults", "vars"):
        values = loader.load_from_file(f"{role}/{part}/main.yml", trusted_as_template=True) | values
    text = trust_as_template((role / "templates" / template).read_text())
    return str(Templar(loader, values | settings).template(text, escape_backslashes=False))


def _enter(descriptor: int) -> None:
    assert ctypes.CDLL(None).setns(descriptor, 0) == 0


@contextmanager
def isolated(*addresses: str) -> Iterator[None]:
    """Move this thread, and what it starts, into a new network namespace with these local addresses."""
    command = ["unshare", "-n", "sh", "-c", "echo; cat"]
    with (
        NAMESPACE.open() as outside,
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as holder,
    ):
        assert holder.stdout and holder.stdout.readline()
        with Path(f"/proc/{holder.pid}/ns/net").open() as inside:
            _enter(inside.fileno())
        try:
            lines = ["link set lo up", *(f"address add {each} dev lo nodad" for each in addresses)]
            subprocess.run(
                ["ip", "-batch", "-"],
                input="\n".join(lines).encode(),
                check=True,
                capture_output=True,
            )
            yield
        finally:
            _enter(outside.fileno())


def nft(*arguments: str) -> str:
    assert NAMESPACE.readlink() != _OUTSIDE, "nftables may run only in a test's network namespace"
    command = [f"{UNPACKED}/usr/sbin/nft", *arguments]
    return subprocess.check_output(command, env=ENVIRONMENT, text=True)


@contextmanager
def stub(port: int) -> Iterator[list[str]]:
    """Answer on every address of the namespace; /go/URL redirects. Yield the targets and proxy logins seen."""
    seen: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            seen.append(f"{self.path} {self.headers.get('proxy-authorization', '')}".strip())
            self.send_response(302 if self.path.startswith("/go/") else 200)
            self.send_header("location", self.path.removeprefix("/go/"))
            self.end_headers()

        do_CONNECT = do_GET  # noqa: N815

    class Server(ThreadingHTTPServer):
        address_family = socket.AF_INET6

        def server_bind(self) -> None:
            self.socket.bind(self.server_address)

    assert NAMESPACE.readlink() != _OUTSIDE
    with Server(("::", port), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield seen
        finally:
            server.shutdown()


def _listens(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


@contextmanager
def squid(directory: Path, hosts: str, **settings: Any) -> Iterator[Path]:
    """Run Squid as its unit does, until it has reported readiness; yield its access log."""
    log, file = directory / "access.log", directory / "squid.conf"
    (directory / "hosts").write_text(hosts)
    file.write_text(
        rendered("squid.conf.j2", **settings).replace("syslog:daemon.info", f"stdio:{log}")
        + f"hosts_file {directory}/hosts\ndns_nameservers 127.0.0.1\nmime_table /dev/null\n"
        + f"icon_directory {directory}\nunlinkd_program /bin/true\nlogfile_daemon /bin/true\n"
        + f"error_directory {UNPACKED}/usr/share/squid-langpack/en\n"
    )
    program = max((UNPACKED / "usr/sbin").glob("squid*"), default=UNPACKED / "usr/sbin/squid")
    # The user namespace hides root from Squid, which would otherwise switch to a user without access to these files.
    command = ["unshare", "--map-user=1", "--map-group=1", str(program), "-N", "-d", "1"]
    command += ["-n", f"test{os.getpid()}", "-f", str(file)]
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.bind("\0notify")
        systemd.settimeout(60)
        process = subprocess.Popen(command, env=ENVIRONMENT | {"NOTIFY_SOCKET": "@notify"})
        try:
            assert b"READY=1" in systemd.recv(100)
            # Squid reports readiness just before it listens.
            until(lambda: _listens(3129), "Squid listens")
            yield log
        finally:
            # A clean stop takes a second or more.
            process.kill()
            process.wait()
            for segment in Path("/dev/shm").glob(f"test{os.getpid()}-*"):
                segment.unlink()
