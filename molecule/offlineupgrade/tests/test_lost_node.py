"""A node loses power during an offline upgrade. The operator follows docs/upgrade.md, "A node died"."""

import asyncio
import json
import os
import subprocess

import pytest
from lab_commands import inventory_of
from lab_fixtures import until
from lab_load import none_lost, steady_runs
from langflow_ha import ROOT
from langflow_ha.dev.demo.steps import tool
from langflow_ha.dev.lab import service

pytestmark = pytest.mark.anyio

VERSION = os.environ.get("UPGRADE_TO", "1.13.0")
SCHEMA = "/usr/local/lib/langflow-ha/langflow-admin schema >/dev/null 2>&1 && echo read"


def upgrade(site, accept, *options, at_migration=lambda: None):
    """Run upgrade.yml, and return its exit code and its output as one line."""
    variables = json.dumps({"upgrade_accept": accept, "upgrade_yes": "{{ site_name }}"})
    command = [ROOT / "scripts/behind", tool("ansible-playbook"), ROOT / "playbooks/upgrade.yml"]
    command += [*inventory_of(site), "-e", variables, *options]
    environment = os.environ | {"PYTHONUNBUFFERED": "1", "ANSIBLE_FORCE_COLOR": "0"}
    words = []
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env=environment) as process:
        for line in process.stdout:
            print(line, end="")
            words += line.split()
            if line.startswith("PLAY [5. Migrate"):
                at_migration()
    return process.returncode, " ".join(words)


async def test_the_others_finish_and_the_node_follows_when_it_returns(lab, site, status, on):
    summary = status()["summary"]
    groups = {node.name: node.groups for node in site.nodes if "langflow" in node.groups}
    # A balancer misses the undrain. Take the last, because the first may be the only editor.
    lost = max(groups, key=lambda name: ("balancer" in groups[name], name))
    victim, others = service.select(lab, [lost], every=False), sorted(groups.keys() - {lost})
    print(f"losing {lost}; the primary is {summary['postgresql_primaries']}")
    (site.inventory / "group_vars/all/version.yml").write_text(f"langflow_version: {VERSION}\n")

    def invocations():
        return [on(name, "systemctl show -P InvocationID langflow") for name in others]

    def ready():
        nodes = (node for node in status()["nodes"] if node["name"] in groups)
        return {n["name"]: (n["langflow_release"], n["traffic"]) for n in nodes if n["langflow"]}

    def operate():
        try:
            # The scenario's earlier steps test the flow report.
            code, out = upgrade(site, ["flows"], at_migration=lambda: service.power_off(victim))
            assert code != 0
            assert "The other nodes serve the new version" in out
            until(lambda: ready() == dict.fromkeys(others, (VERSION, "UP")), "the others serve")
            before = invocations()
            code, out = upgrade(site, ["health"], f"--limit=!{lost}")
            assert code == 0
            assert f"Every node except {lost} has" in out
        finally:
            service.power_on(victim)
        until(lambda: not any(n["error"] for n in status()["nodes"] if n["name"] == lost), "a boot")
        until(lambda: on(lost, SCHEMA, check=False).strip() == "read", f"{lost} has a database")
        assert lost not in ready()
        assert upgrade(site, ["health"])[0] == 0
        assert invocations() == before

    async with steady_runs(site, [each["name"] for each in summary.get("tenants", [])]) as senders:
        await asyncio.to_thread(operate)
        await none_lost(senders)
    until(lambda: ready() == dict.fromkeys(groups, (VERSION, "UP")), "all nodes serve")
    until(lambda: status()["verdict"]["can_fail_over"], "a healthy cluster", 600)
