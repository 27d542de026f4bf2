"""The firewall command with real nftables in a network namespace. The tests play systemd's part."""

from __future__ import annotations

import os
import re
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT

from tests.support.real_haproxy import until
from tests.support.sandbox import ENVIRONMENT, NAMESPACE, UNPACKED, isolated, nft

ROLE = ROOT / "roles/firewall"
NODE, OPERATOR, STRANGER = "198.18.0.1", "198.18.0.2", "198.18.0.3"
SSH, OLD, NEW, UNLISTED = PORTS = 2200, 5001, 5002, 5003
BEFORE = {(OPERATOR, SSH), (OPERATOR, OLD)}
AFTER = {(OPERATOR, SSH), (OPERATOR, NEW)}
ANY_SSH = {(OPERATOR, SSH), (STRANGER, SSH)}


class Node:
    """A node's files, and clients in a second namespace."""

    def __init__(self, root: Path) -> None:
        self.root, self.command, self.timer = root, root / "firewall", root / "timer"
        self.wanted, self.confirmed, self.trial = root / "wanted", root / "rules", root / "trial"
        self.clients: list[socket.socket] = []
        for file, text in {
            self.command: self.rendered("langflow-ha-firewall.j2"),
            root / "systemd-run": f'#!/bin/sh\nset -C\necho "$@" > {self.timer}\n',
            root / "systemctl": f"#!/bin/sh\nrm {self.timer}\n",
        }.items():
            file.write_text(text)
            file.chmod(0o700)

    def rendered(self, template: str, **settings: Any) -> str:
        loader = DataLoader()
        values = loader.load_from_file(f"{ROLE}/vars/main.yml", trusted_as_template=True) | {
            f"__firewall_{name}": str(getattr(self, name))
            for name in ("command", "wanted", "confirmed", "trial")
        }
        values |= {"ansible_managed": "", "firewall_enabled": True, "firewall_extra_rules": []}
        values["__firewall_session"] = {"stdout": f"{OPERATOR} 40000 {NODE} {SSH}"}
        text = trust_as_template((ROLE / "templates" / template).read_text())
        return str(Templar(loader, values | settings).template(text))

    def run(self, *command: str) -> bool:
        path = f"{self.root}:{UNPACKED}/usr/sbin:{os.environ['PATH']}"
        return (
            subprocess.run(command, env=ENVIRONMENT | {"PATH": path}, check=False).returncode == 0
        )

    def firewall(self, *arguments: str) -> bool:
        return self.run(str(self.command), *arguments)

    def unit(self, step: str, template: str = "langflow-ha-firewall.service.j2") -> bool:
        lines = re.findall(rf"(?m)^{step}=-?(.+)", self.rendered(template))
        return all(self.run(*line.split()) for line in lines)

    def want(self, *ports: int) -> None:
        rules = [{"name": "test", "ports": ports, "sources": [OPERATOR]}]
        self.wanted.write_text(self.rendered("firewall.nft.j2", firewall_rules=rules))

    def change(self, *ports: int) -> None:
        self.want(*ports)
        assert self.firewall("try", "60")

    def time_passes(self) -> None:
        if self.timer.exists():
            command = [word for word in self.timer.read_text().split() if word[0] != "-"]
            self.timer.unlink()
            self.run(*command)

    def boot(self) -> bool:
        self.timer.unlink(missing_ok=True)
        self.trial.unlink(missing_ok=True)
        nft("flush ruleset")
        return self.unit("ExecStart")

    def admitted(self) -> set[tuple[str, int]]:
        """Send a packet from each address to each port. A second table counts those that pass the firewall."""
        nft(
            "table ip seen { set passed { type ipv4_addr . inet_service; flags dynamic; };"
            " chain after { type filter hook input priority 10; tcp flags syn add @passed { ip saddr . tcp dport }; };"
            " chain before { type filter hook input priority -10; tcp flags syn counter; }; }"
        )
        for source in (OPERATOR, STRANGER):
            for port in PORTS:
                with self.clients.pop() as client:
                    client.bind((source, 0))
                    client.setblocking(False)
                    client.connect_ex((NODE, port))
        until(lambda: "packets 8 " in nft("list chain ip seen before"), "all packets arrive")
        passed = re.findall(r"([\d.]+) \. (\d+)", nft("list set ip seen passed"))
        nft("delete table ip seen")
        return {(source, int(port)) for source, port in passed}


def ip(*lines: str) -> None:
    subprocess.run(["ip", "-batch", "-"], input="\n".join(lines), text=True, check=True)


@pytest.fixture
def node(tmp_path: Path) -> Iterator[Node]:
    made = Node(tmp_path)
    with isolated(), ExitStack() as stack:
        inside = stack.enter_context(NAMESPACE.open())
        with isolated():
            peer = f"peer name node netns /proc/{os.getpid()}/fd/{inside.fileno()}"
            addresses = (f"address add {each}/24 dev clients" for each in (OPERATOR, STRANGER))
            ip(f"link add clients type veth {peer}", *addresses, "link set clients up")
            # A socket stays in the namespace in which it was made.
            made.clients = [stack.enter_context(socket.socket()) for _ in range(48)]
        ip(f"address add {NODE}/24 dev node", "link set node up")
        yield made


@pytest.fixture
def installed(node: Node) -> Node:
    node.change(SSH, OLD)
    assert node.firewall("confirm")
    return node


def test_confirmed_rules_outlast_the_timer_and_a_boot(installed: Node) -> None:
    installed.change(SSH, NEW)
    assert installed.firewall("confirm")
    installed.time_passes()
    assert installed.admitted() == AFTER
    assert installed.boot() and installed.admitted() == AFTER
    assert installed.firewall("current")


def test_the_timer_returns_to_the_previous_rules_and_the_change_stays_due(installed: Node) -> None:
    installed.change(NEW)
    assert installed.admitted() == {(OPERATOR, NEW)}
    installed.time_passes()
    assert installed.admitted() == BEFORE
    assert not installed.firewall("confirm") and not installed.firewall("current")
    assert installed.boot() and installed.admitted() == BEFORE


def test_a_boot_ends_a_trial(installed: Node) -> None:
    installed.change(NEW)
    assert installed.boot() and installed.admitted() == BEFORE


def test_a_second_trial_does_not_make_the_first_the_previous_rules(installed: Node) -> None:
    installed.change(NEW)
    installed.change(UNLISTED)
    installed.time_passes()
    assert installed.admitted() == BEFORE


def test_rules_are_not_tried_without_a_timer(installed: Node) -> None:
    (installed.root / "systemd-run").write_text("#!/bin/sh\nexit 1\n")
    installed.want(NEW)
    assert not installed.firewall("try", "60")
    assert installed.admitted() == BEFORE


def test_rules_that_do_not_load_cannot_be_confirmed(installed: Node) -> None:
    installed.wanted.write_text(installed.wanted.read_text() + "nonsense\n")
    assert not installed.firewall("try", "60") and not installed.firewall("confirm")
    assert installed.admitted() == BEFORE


def test_an_unconfirmed_first_installation_opens_only_ssh_to_others(node: Node) -> None:
    node.change(NEW)
    node.time_passes()
    assert node.admitted() == ANY_SSH | {(OPERATOR, NEW)}
    assert node.boot() and node.admitted() == ANY_SSH | {(OPERATOR, NEW)}
    assert not node.firewall("current")


@pytest.mark.parametrize("end", ["#!", "table inet langflow_ha {", "iif lo"])
def test_damaged_files_fail_the_unit_and_leave_the_node_closed(installed: Node, end: str) -> None:
    torn = installed.confirmed.read_text().partition(end)[0]
    installed.confirmed.write_text(torn)
    assert not installed.boot() and installed.admitted() == BEFORE | ANY_SSH
    installed.wanted.write_text(torn)
    assert not installed.boot() and installed.admitted() == ANY_SSH
    installed.change(SSH, NEW)
    assert installed.firewall("confirm") and installed.boot()


def test_only_off_removes_the_rules(installed: Node) -> None:
    assert installed.unit("ExecStop") and installed.admitted() == BEFORE
    assert installed.firewall("off") and len(installed.admitted()) == 8


@pytest.mark.parametrize("step", ["ExecStartPost", "ExecReload", "ExecStopPost"])
def test_nftables_service_loads_the_rules_that_it_flushed(installed: Node, step: str) -> None:
    nft("flush ruleset")
    assert not installed.firewall("current")
    installed.unit(step, "nftables.service.conf.j2")
    assert installed.admitted() == BEFORE


@pytest.mark.parametrize("step", ["ExecStart", "ExecReload", "ExecStop"])
def test_nftables_service_flushes_in_the_transaction_that_loads_the_rules(installed, step):
    own = installed.root / "nftables.conf"
    own.write_text("#!/usr/sbin/nft -f\nflush ruleset\ntable ip own { }\n")
    script = installed.command.read_text()
    installed.command.write_text(script.replace("/etc/nftables.conf", str(own)))
    nft("table ip former { }")
    assert installed.unit(step, "nftables-commands.conf.j2")
    tables = nft("list tables")
    assert "former" not in tables and ("own" in tables) == (step != "ExecStop")
    assert installed.admitted() == BEFORE
    # A file that does not load changes nothing.
    own.write_text("flush ruleset\nnonsense\n")
    assert not installed.unit("ExecReload", "nftables-commands.conf.j2")
    assert installed.admitted() == BEFORE
