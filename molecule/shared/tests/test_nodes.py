"""Checks of each single node: units, sockets and files."""

from __future__ import annotations

import json
import re
import shlex
from pathlib import Path
from typing import Any

import pytest
import yaml
from langflow_ha import ROOT
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.containers.model import RELEASES
from langflow_ha.controller.platforms import platforms
from langflow_ha.dev.lab.model import Lab, NodeSpec

testinfra_hosts = ["ansible://cluster"]

UNITS = {
    "cluster": ("langflow-ha-agent", "langflow-ha-firewall", "prometheus-node-exporter"),
    "etcd": ("etcd",),
    "postgresql": ("patroni", "langflow-ha-backup-full.timer", "langflow-ha-backup-check.timer"),
    "minio": ("minio",),
    "langflow": ("backend-proxy", "langflow", "langflow-ha-runs"),
    "balancer": ("haproxy", "keepalived"),
    "monitoring": (
        "prometheus",
        "prometheus-alertmanager",
        "prometheus-blackbox-exporter",
        "langflow-ha-prometheus-long",
    ),
}
"""The units that run on the nodes of each group. Valkey is left out, because its unit names differ between Debian releases."""

FAST_FAILOVER = {"etcd": ("langflow-ha-failover",), "postgresql": ("langflow-ha-fence.path",)}
"""Further units by group, which run only on a site with three etcd members."""

EXPOSURE_MAX = {
    "langflow": 3.0,
    "minio": 3.0,
    "backend-proxy": 3.0,
    "langflow-ha-agent": 3.0,
    "langflow-ha-failover": 2.0,
    "langflow-ha-runs": 2.0,
    "prometheus": 3.0,
    "prometheus-alertmanager": 3.0,
    "langflow-ha-prometheus-long": 3.0,
}
"""The highest allowed `systemd-analyze security` exposure level of each unit that the kit installs."""

WILDCARD_PORTS = {22, 80, 443, 9190}
"""Ports that may listen on every address. LangFlow cannot bind its metrics port (9190) to one address, so the firewall protects it."""

SECRET_PLACES = (
    "/etc /opt/langflow-ha /usr/local /var/lib/langflow-ha /run/langflow-ha /var/log /tmp"
)


@pytest.fixture
def node(host: Any, lab: Lab) -> NodeSpec:
    return lab.node(host.check_output("hostname"))


def _members(lab: Lab, node: NodeSpec) -> tuple[str, ...]:
    return ("cluster", *node.groups)


def _units(lab: Lab, node: NodeSpec) -> list[str]:
    """Return the units of the table that must run on the node."""
    fast = sum("etcd" in other.groups for other in lab.nodes) >= 3
    tables = (UNITS, FAST_FAILOVER) if fast and "etcd" in node.groups else (UNITS,)
    return [u for group in _members(lab, node) for table in tables for u in table.get(group, ())]


def test_no_unit_has_failed(host: Any) -> None:
    assert host.check_output("systemctl --failed --plain --no-legend --no-pager") == ""


def test_units_run_and_start_at_boot(host: Any, lab: Lab, node: NodeSpec) -> None:
    wanted = _units(lab, node)
    if "valkey" in node.groups and lab.mode == "active_active":
        flavour = platforms()[RELEASES[node.os]].valkey
        wanted += [f"{flavour}-server", f"{flavour}-sentinel"]
    # One command for all units, because each command opens an SSH connection.
    for state in ("active", "enabled"):
        found = host.run(f"systemctl is-{state} {' '.join(wanted)}").stdout.split()
        assert dict(zip(wanted, found, strict=True)) == dict.fromkeys(wanted, state)


def test_units_are_hardened(host: Any, lab: Lab, node: NodeSpec) -> None:
    mine = _units(lab, node)
    limits = {unit: limit for unit, limit in EXPOSURE_MAX.items() if unit in mine}
    report = host.run(f"systemd-analyze security --no-pager {' '.join(limits)}").stdout
    levels = dict(re.findall(r"Overall exposure level for (\S+)\.service: ([0-9.]+)", report))
    assert levels.keys() == limits.keys(), report
    assert {unit: level for unit, level in levels.items() if float(level) > limits[unit]} == {}


def test_only_the_front_door_listens_everywhere(host: Any, node: NodeSpec) -> None:
    listening = host.check_output("ss -Hlnt").splitlines()
    assert listening
    wrong = []
    for line in listening:
        address, _, port = line.split()[3].rpartition(":")
        address = address.strip("[]").partition("%")[0]
        everywhere = address in ("0.0.0.0", "*", "::")
        local = address == "::1" or address.startswith("127.")
        own = address in (node.address, node.address6)
        if not (local or own or (everywhere and int(port) in WILDCARD_PORTS)):
            wrong.append(line)
    assert wrong == []


def test_secrets_are_not_readable_by_everybody(
    host: Any, node: NodeSpec, secrets: dict[str, str], tmp_path: Path
) -> None:
    patterns = tmp_path / "patterns"
    patterns.write_text("\n".join(secrets.values()), "ascii")
    # On the command line, test_shown.py would report the patterns as leaked secrets.
    Engine().run("cp", str(patterns), f"{node.container}:/root/patterns")
    search = f"grep -rslFf /root/patterns {SECRET_PLACES}; rm /root/patterns"
    found = host.run(search).stdout.split()
    assert found, "no file of the node holds a secret: the search is broken"
    modes = host.check_output(f"stat --format='%a %n' {' '.join(map(shlex.quote, found))}")
    assert [line for line in modes.splitlines() if line.split()[0][-1] != "0"] == []


def test_secrets_are_on_no_command_line_and_in_no_journal(
    host: Any, secrets: dict[str, str]
) -> None:
    lines = host.check_output("ps -eo args")
    journal = host.check_output("journalctl --boot --no-pager --all --output=with-unit")
    for name, value in secrets.items():
        assert value not in lines, f"{name} is on a command line"
        if value in journal:
            leaks = [line.replace(value, name) for line in journal.splitlines() if value in line]
            pytest.fail(f"{name} is in the journal:\n" + "\n".join(leaks[:3]), pytrace=False)


def test_facts_hold_no_secret(host: Any, secrets: dict[str, str]) -> None:
    """The kit caches facts in memory, but an operator's Ansible may cache them in files."""
    facts = json.dumps(host.ansible("setup")["ansible_facts"])
    assert [name for name, value in secrets.items() if value in facts] == []


def test_the_kits_python_is_in_one_archive(host: Any) -> None:
    """No program of release 0.4.0 is left, and no new one lies beside the archive."""
    previous = yaml.safe_load((ROOT / "roles/node_code/vars/main.yml").read_text())
    assert host.run(f"ls -d {shlex.join(previous['__node_code_previous'])}").stdout == ""
    places = "/etc/backend-proxy /opt/langflow-ha/bin /usr/local/*/*langflow-ha* /usr/local/libexec"
    scripts = host.run(
        f"grep -rlI --exclude=migrate_secret_key.py '^#!.*python' {places}"
    ).stdout.split()
    assert scripts == ["/usr/local/sbin/langflow-ha-config-copy"]


def test_langflows_own_production_preflight_passes(host: Any, node: NodeSpec) -> None:
    if "langflow" not in node.groups:
        pytest.skip("no LangFlow on this node")
    result = host.run("/usr/local/lib/langflow-ha/langflow-admin preflight")
    assert result.rc == 0, result.stdout + result.stderr


def test_langflows_settings_are_private(host: Any, node: NodeSpec) -> None:
    if "langflow" not in node.groups:
        pytest.skip("no LangFlow on this node")
    assert host.file("/etc/langflow/langflow.env").mode == 0o600
    assert host.file("/opt/langflow/current").is_symlink
