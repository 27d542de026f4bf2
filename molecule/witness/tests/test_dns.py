"""The public name loses the addresses of a dead site and gets them back. ../dns.yml prepares the witness."""

from __future__ import annotations

import contextlib
import os
import re
import subprocess
import time
from collections.abc import Iterator
from pathlib import Path

import pytest
from lab_fixtures import until
from lab_user import lab_name
from langflow_ha import ROOT
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.demo.steps import tool
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

NAME = "langflow.sites.test"
UNBOUND, BIND = 5301, 5302


@pytest.fixture(scope="module")
def pair() -> Iterator[Lab]:
    """The lab, with PowerDNS running again afterwards."""
    lab = service.load(lab_name())
    yield lab
    deploy(lab, lab.inventory, "powerdns")


def shell(lab: Lab, node: str, script: str) -> str:
    (container,) = (found.container for found in lab.nodes if found.name == node)
    exit_code, output = Engine().execute(container, "sh", "-ec", script)
    assert exit_code == 0, f"{node}: {script}\n{output}"
    return output


def deploy(lab: Lab, inventory: Path, mode: str) -> int:
    """Run dns.yml and return the number of changes on the witness."""
    command = [tool("ansible-playbook"), "-i", str(inventory), "playbooks/dns.yml"]
    done = subprocess.run(
        [*command, "-e", f"dns_failover_mode={mode}"],
        cwd=ROOT,
        env=os.environ
        | {"ANSIBLE_VAULT_PASSWORD_FILE": str(lab.vault_password_file)}
        | {"ANSIBLE_FORCE_COLOR": "0", "ANSIBLE_NOCOLOR": "1"},
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout + done.stderr
    (changed,) = re.findall(r"^w +: ok=\d+ +changed=(\d+)", done.stdout, re.M)
    return int(changed)


def addresses(lab: Lab, port: int) -> set[str]:
    query = f"dig -r +short @127.0.0.1 -p {port} {NAME} A {NAME} AAAA"
    return set(shell(lab, "w", query).split())


@contextlib.contextmanager
def without_haproxy(lab: Lab, *nodes: str) -> Iterator[None]:
    try:
        for node in nodes:
            shell(lab, node, "systemctl stop haproxy.service")
        yield
    finally:
        for node in nodes:
            shell(lab, node, "systemctl start haproxy.service keepalived.service")


@pytest.mark.parametrize(("mode", "port"), [("rfc2136", BIND), ("powerdns", UNBOUND)])
def test_a_dead_site_leaves_the_answer_and_returns(pair: Lab, mode: str, port: int) -> None:
    deploy(pair, pair.inventory, mode)
    assert deploy(pair, pair.peer_inventory, mode) == 0, "the inventories give different results"
    north, south = {pair.vip, pair.vip6}, {pair.peer_vip, pair.peer_vip6}
    until(lambda: addresses(pair, port) == north | south, "both sites in the answer")

    # The standby site forwards through the writer's balancers, so only its own balancers can be stopped alone.
    writes = shell(pair, "a1", "test -e /var/lib/langflow-ha-site/standby || echo yes").strip()
    balancers, survivor = (("b1", "b2"), north) if writes else (("a1", "a2"), south)
    with without_haproxy(pair, *balancers):
        stopped = time.monotonic()
        until(lambda: addresses(pair, port) == survivor, "only the writing site in the answer")
        print(f"{mode}: the dead site left the answer after {time.monotonic() - stopped:.0f} s")
    until(lambda: addresses(pair, port) == north | south, "the site's return to the answer")
