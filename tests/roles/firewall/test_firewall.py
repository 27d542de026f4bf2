"""The firewall's rules as the role writes them."""

from __future__ import annotations

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar, trust_as_template
from langflow_ha import ROOT

ROLE = ROOT / "roles/firewall"


def test_firewall_accepts_dhcpv6_replies_and_multicast_listener_queries() -> None:
    """Connection tracking sees DHCPv6 replies and a router's multicast listener queries as unsolicited."""
    known = {"firewall_rules": [], "firewall_extra_rules": [], "ansible_managed": ""}
    rules = trust_as_template((ROLE / "templates/firewall.nft.j2").read_text())
    accepted = [
        line
        for line in str(Templar(DataLoader(), known).template(rules)).splitlines()
        if " accept" in line
    ]
    assert any("udp dport 546" in line for line in accepted)
    assert any("mld-listener-query" in line for line in accepted)


def test_extra_rules_open_their_ports_to_their_sources() -> None:
    extra = [
        {"name": "zabbix", "ports": [10050], "sources": ["198.18.0.9", "fd00::/8"]},
        {"name": "snmp", "protocol": "udp", "ports": [161], "sources": ["198.18.0.0/24"]},
    ]
    known = {"firewall_rules": [], "firewall_extra_rules": extra, "ansible_managed": ""}
    rules = trust_as_template((ROLE / "templates/firewall.nft.j2").read_text())
    lines = str(Templar(DataLoader(), known).template(rules)).splitlines()
    assert [line.strip() for line in lines if "saddr {" in line] == [
        'ip saddr { 198.18.0.9 } tcp dport { 10050 } accept comment "zabbix"',
        'ip6 saddr { fd00::/8 } tcp dport { 10050 } accept comment "zabbix"',
        'ip saddr { 198.18.0.0/24 } udp dport { 161 } accept comment "snmp"',
    ]
