"""Behind an external load balancer, another role stands in for Keepalived."""

from __future__ import annotations

import re
from pathlib import Path

from langflow_ha import ROOT

from tests.specs.test_wiring import hosts_of


def test_both_roles_have_every_entry_point_that_playbooks_call() -> None:
    text = "".join(file.read_text("utf-8") for file in ROOT.glob("playbooks/**/*.yml"))
    assert "name: keepalived\n" not in text
    entries = set(re.findall(r'__vip_role }}"\n +tasks_from: (\w+)', text))
    assert "drain" in entries
    for role in ("keepalived", "active_balancer"):
        assert entries <= {file.stem for file in (ROOT / "roles" / role / "tasks").iterdir()}


def test_only_the_external_balancer_reaches_the_readiness_url(tmp_path: Path) -> None:
    found, templar = next(hosts_of("external", tmp_path, gateway_requests_per_address="20"))
    members = {
        group: [{"name": "n1", "address": "192.0.2.1"}] for group in found["__members_of_inventory"]
    }
    templar.available_variables = found | {"__members": members, "__pgbouncer_open": False}
    rules = templar.template(found["firewall_rules"])
    assert [rule["sources"] for rule in rules if 8407 in rule["ports"]] == [[found["vip_ipv4"]]]
    assert "vrrp" not in {rule["protocol"] for rule in rules}
    # All users may come from this address.
    assert found["vip_ipv4"] not in templar.template(found["haproxy_own_addresses"])
    assert templar.template(found["haproxy_ready_overlap_seconds"]) == 3
