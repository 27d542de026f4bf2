"""Three balancers and a client in network namespaces, on a bridge that has its own namespace."""

from __future__ import annotations

import json
import os
import re
import signal
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import Any

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT

from tests.support.sandbox import ENVIRONMENT, NAMESPACE, UNPACKED, _enter

VIPS = ("192.0.2.10", "2001:db8::10")
SETTINGS = {
    "ansible_managed": "",
    "keepalived_interface": "eth0",
    "keepalived_vip_ipv4": f"{VIPS[0]}/24",
    "keepalived_vip_ipv6": f"{VIPS[1]}/64",
    "keepalived_served_ports": [80, 443],
    "keepalived_served_by": "haproxy.service",
    "keepalived_drain_seconds": 330,
    "keepalived_leave_command": [],
    "__keepalived_peers": ["any"],
    "firewall_extra_rules": [],
    "firewall_rules": [{"name": "web", "ports": [80, 443], "sources": ["0.0.0.0/0", "::/0"]}],
}
SYSTEMD_RUN = """#!/bin/sh
while [ "${1#--}" != "$1" ]; do shift; done
"$@" >> log 2>&1 &
"""


def rendered(role: str, template: str, **settings: Any) -> str:
    text = trust_as_template((ROOT / "roles" / role / "templates" / template).read_text())
    return str(Templar(DataLoader(), SETTINGS | settings).template(text))


class Host:
    """A network namespace, whose processes form one process group."""

    def __init__(self, stack: ExitStack, directory: Path) -> None:
        directory.mkdir()
        self.stack, self.directory = stack, directory
        self.listeners: dict[tuple[str, int], socket.socket] = {}
        command, pipe = ["unshare", "-n", "sh", "-c", "echo; exec cat"], subprocess.PIPE
        holder = subprocess.Popen(command, stdin=pipe, stdout=pipe, process_group=0)
        self.pid = stack.enter_context(holder).pid
        stack.callback(os.killpg, self.pid, signal.SIGKILL)
        assert holder.stdout and holder.stdout.readline()

    @contextmanager
    def entered(self) -> Iterator[None]:
        with NAMESPACE.open() as outside, Path(f"/proc/{self.pid}/ns/net").open() as inside:
            _enter(inside.fileno())
            try:
                yield
            finally:
                _enter(outside.fileno())

    def sh(self, script: str, stdin: str = "") -> str:
        path = f"{self.directory}:{UNPACKED}/usr/sbin:{os.environ['PATH']}"
        with self.entered():
            done = subprocess.run(
                ["sh", "-ec", script],
                input=stdin,
                cwd=self.directory,
                env=ENVIRONMENT | {"PATH": path},
                process_group=self.pid,
                capture_output=True,
                text=True,
                timeout=120,
                check=False,
            )
        if done.returncode:
            raise RuntimeError(done.stderr)
        return done.stdout

    def program(self, name: str, text: str) -> None:
        text = re.sub("/run/langflow-ha-vip|/etc/keepalived", str(self.directory), text)
        (self.directory / name).write_text(text)
        (self.directory / name).chmod(0o755)

    def install(self, seconds: int = 330, **constants: float) -> None:
        """Install the role's scripts, with stubs for systemd."""
        text = (ROOT / "scripts/langflow_ha/node/keepalived/vip_handover.py").read_text()
        for name, value in ({"SETTLE_SECONDS": 0} | constants).items():
            text = re.sub(f"(?m)^{name} = .*", f"{name} = {value}", text)
        # This copy starts itself, and not the archive's program with the real paths.
        text = text.replace('launch.command("vip-handover",', "(__file__,")
        text = re.sub("(?m)^from langflow_ha.*", "", text)
        self.program("handover", f"#!/usr/bin/python3 -I\n{text}")
        self.program("vip-leave", rendered("keepalived", "vip-leave.sh.j2"))
        self.program("systemd-run", SYSTEMD_RUN)
        self.program("systemctl", '#!/bin/sh\necho "$@" >> log\n')
        config = rendered("keepalived", "handover.json.j2", keepalived_drain_seconds=seconds)
        (self.directory / "handover.json").write_text(config)

    def step(self, name: str, given: object = None) -> Any:
        return json.loads(self.sh(f"handover {name}", json.dumps(given)) or "null")

    def listen(self) -> None:
        with self.entered():
            for vip, family in zip(VIPS, (socket.AF_INET, socket.AF_INET6), strict=True):
                for port in (80, 443):
                    listener = socket.create_server(("", port), family=family, backlog=1000)
                    listener.settimeout(10)
                    self.listeners[vip, port] = self.stack.enter_context(listener)

    def connect(self, server: Host) -> list[tuple[socket.socket, socket.socket]]:
        """Connect to both VIPs, where `server` must accept, and return both ends of each."""
        pairs = []
        for vip in VIPS:
            with self.entered():
                near = self.stack.enter_context(socket.create_connection((vip, 443), 10))
            far = self.stack.enter_context(server.listeners[vip, 443].accept()[0])
            far.settimeout(10)
            pairs.append((near, far))
        return pairs

    def leftovers(self) -> list[str]:
        """Return what a handover has changed in the kernel."""
        text = self.sh(
            "nft list tables; ip rule; ip route show table all;"
            "cd /proc/sys/net/ipv4/conf/eth0; grep . accept_local rp_filter"
        )
        return re.findall(r"handover|metric 4096|to \S+ lookup|accept_local:1|rp_filter:2", text)


class Network:
    """The client has the other address of the VIP's /31. Reverse path filters are strict."""

    def __init__(self, stack: ExitStack, directory: Path) -> None:
        self.switch = Host(stack, directory / "switch")
        self.switch.sh("ip link add br0 up type bridge mcast_snooping 0")
        self.hosts = [Host(stack, directory / name) for name in ("client", "a", "b", "c")]
        self.client, *self.balancers = self.hosts
        for number, host in enumerate(self.hosts, 11):
            self.switch.sh(
                f"ip link add p{number} up master br0 type veth peer eth0 netns {host.pid}"
            )
            host.sh(
                f"""sysctl -qp {ROOT}/roles/keepalived/files/sysctl.conf
                sysctl -q net.ipv4.conf.all.rp_filter=1 net.ipv4.conf.eth0.rp_filter=0
                ip link set eth0 addrgenmode none; ip link set lo up; ip link set eth0 up
                ip address add 192.0.2.{number}/24 dev eth0
                ip address add fe80::{number}/64 dev eth0 nodad
                ip address add 2001:db8::{number}/64 dev eth0 nodad"""
            )

    def elect(self, owner: Host) -> None:
        """Do Keepalived's part. Everybody then asks again who has the VIP."""
        for host in self.balancers:
            with suppress(RuntimeError):
                host.sh(
                    f"ip address del {VIPS[0]}/24 dev eth0; ip address del {VIPS[1]}/64 dev eth0"
                )
        owner.sh(f"ip address add {VIPS[0]}/24 dev eth0")
        owner.sh(f"ip address add {VIPS[1]}/64 dev eth0 nodad preferred_lft 0")
        for host in self.hosts:
            host.sh("ip neighbour flush all")

    def peers(self, host: Host) -> list[Host]:
        return [each for each in self.balancers if each is not host]

    def prepare(self, old: Host) -> None:
        held = old.step("hold")
        old.step("probe", [peer.step("forward", held) for peer in self.peers(old)])

    def settle(self, old: Host, step: str = "moved") -> None:
        kept = old.step(step)
        for peer in self.peers(old):
            peer.step("narrow", kept)
