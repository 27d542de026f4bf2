"""Keepalived's interfaces for adverts and VIPs, and the release of the VIPs."""

from __future__ import annotations

import json
import re
import subprocess
from typing import Any

import pytest
import yaml
from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT
from langflow_ha.controller.preflight.checks.shape import priorities_by_order

ROLE = ROOT / "roles/keepalived"


def derived() -> dict[str, str]:
    """Return what the role derives, as templates."""
    tasks = yaml.safe_load((ROLE / "tasks/configure.yml").read_text())
    facts = next(
        task["ansible.builtin.set_fact"] for task in tasks if "ansible.builtin.set_fact" in task
    )
    return {name: trust_as_template(rule) for name, rule in facts.items()}


def rendered(template: str, interface: str) -> str:
    """Return a file of a balancer whose own address is on eth1."""
    known: dict[str, Any] = yaml.safe_load((ROLE / "defaults/main.yml").read_text())
    known |= {
        "keepalived_node_name": "n1",
        "keepalived_address": "192.0.2.11",
        "keepalived_members": [
            {"name": "n1", "address": "192.0.2.11"},
            {"name": "n2", "address": "192.0.2.12"},
        ],
        "keepalived_router_id": 51,
        "keepalived_vip_ipv4": "198.51.100.10/24",
        "keepalived_vip_ipv6": "2001:db8::10/64",
        "keepalived_interface": interface,
        "ansible_managed": "",
        "__keepalived_ip": {"stdout": json.dumps([{}, {"ifname": "eth1"}])},
    }
    templar = Templar(DataLoader(), known)
    known |= {name: templar.template(rule) for name, rule in derived().items()}
    templar.available_variables = known
    text = (ROLE / "templates" / template).read_text()
    return str(templar.template(trust_as_template(text)))


@pytest.mark.parametrize(("named", "carrier"), [("", "eth1"), ("eth1", "eth1"), ("eth0", "eth0")])
def test_only_the_virtual_addresses_go_to_the_named_interface(named: str, carrier: str) -> None:
    text = rendered("keepalived.conf.j2", named)
    assert re.findall(r"^    interface (\S+)", text, re.MULTILINE) == ["eth1"]
    assert re.findall(r" dev (\S+)", text) == [carrier, carrier]
    assert re.findall(r"track_interface \{\s+(\S+)", text) == (
        [carrier] if carrier != "eth1" else []
    )
    assert f"dev {carrier} 2>" in rendered("vip-release.sh.j2", named)


@pytest.mark.parametrize("count", [1, 2, 3, 5])
def test_preflight_computes_the_same_priorities_as_the_role(count: int) -> None:
    names = [f"n{place}" for place in range(count)]
    known = {"keepalived_base_priority": 0, "keepalived_members": [{"name": n} for n in names]}
    nodes = [Templar(DataLoader(), {**known, "keepalived_node_name": name}) for name in names]
    given = [node.template(derived()["__keepalived_priority"]) for node in nodes]
    assert given == priorities_by_order(count)


def test_vip_leave_script_covers_the_ipv4_and_ipv6_vips() -> None:
    text = rendered("vip-leave.sh.j2", "")
    subprocess.run(["sh", "-n"], input=text, text=True, check=True)
    assert "elements = { 198.51.100.10 timeout 5s }" in text
    assert "elements = { 2001:db8::10 timeout 5s }" in text
    assert re.findall(r"established src (\S+)", text) == ["198.51.100.10", "[2001:db8::10]"]
