"""The flow report with the real LangFlow. LAB_NEW_VERSION names a newer, prepared release; nothing is upgraded."""

import json
import os
import re
import shlex
import subprocess
from contextlib import AsyncExitStack

import pytest
from lab_commands import inventory_of
from langflow_ha import ROOT
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio

NEW = os.environ.get("LAB_NEW_VERSION")
PACKAGE = "$(echo /opt/langflow/current/venv/lib/*/site-packages)/lab_removed.py"
OLD = "/srv/langflow-report"
NAME = "planted {{ 6 * 7 }}"


def langflow_nodes(site):
    return [node for node in site.nodes if "langflow" in node.groups]


def importing(module):
    component = {"template": {"code": {"value": f"import {module}\n"}}}
    data = {"id": "Custom-1", "type": "CustomComponent", "node": component}
    return {"nodes": [{"id": "Custom-1", "data": data}], "edges": []}


def play(site, name, *options):
    command = [tool("ansible-playbook"), ROOT / "playbooks" / name, *inventory_of(site), *options]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    print(done.stdout, done.stderr)
    return done.returncode, " ".join(done.stdout.split())


async def test_report_covers_the_default_instance_and_a_tenant(site, on, user, acme):
    """Only the running release has the module lab_removed, as if the new one had dropped a package."""
    async with AsyncExitStack() as cleanup:
        for node in langflow_nodes(site):
            on(node.name, f"install -m 644 /dev/null {PACKAGE}")
            cleanup.callback(on, node.name, f"rm {PACKAGE}")
        for client in (user, acme):
            for name, module in ((NAME, "lab_removed"), ("planted broken", "lab_absent")):
                body = {"name": name, "data": importing(module)}
                flow = await client.call("POST", "/api/v1/flows/", json=body)
                cleanup.push_async_callback(client.call, "DELETE", f"/api/v1/flows/{flow['id']}")
        options = ["-e", "flow_report_limit=0"]
        if NEW:
            options += ["-e", json.dumps({"upgrade_accept": ["health", "backup", "langflow"]})]
            code, out = play(site, "upgrade.yml", "--check", *options, f"-elangflow_version={NEW}")
        else:
            code, out = play(site, "upgrade_prepare.yml", *options)
    assert out.count(f"{'will stop' if NEW else 'fine'}: {NAME}") == 2
    assert out.count("already broken: planted broken") == 2
    assert "Tenant acme:" in out
    assert (code != 0, "[flows]" in out) == (bool(NEW), bool(NEW))


def test_adoption_check_refuses_a_flow_that_will_stop(site, on, tmp_path):
    """LangFlow's migration command creates the old instance's database, with this site's key and superuser."""
    node = langflow_nodes(site)[-1].name
    insert = f"""
import sqlite3
with sqlite3.connect("{OLD}/langflow.db") as db:
    db.execute("INSERT INTO flow (id, name, data, user_id) SELECT id, ?, ?, id FROM user",
               {(NAME, json.dumps(importing("langchain_chroma")))!r})
"""
    host = {"ansible_host": f"{{{{ hostvars['{node}'].ansible_host }}}}"}
    inventory = tmp_path / "old.json"
    inventory.write_text(json.dumps({"adopt_source": {"hosts": {"old": host}}}))
    settings = json.dumps({"adopt_source_directory": OLD, "adopt_replace": True})
    script = f"""
install -d -o langflow -g langflow {OLD}
printf 'LANGFLOW_%s\\n' DATABASE_URL=sqlite:///{OLD}/langflow.db CONFIG_DIR={OLD} \
    STORAGE_TYPE=local PROMETHEUS_ENABLED=false > {OLD}.env
/usr/local/lib/langflow-ha/langflow-admin --environment {OLD}.env migration
runuser -u langflow -- python3 -c {shlex.quote(insert)}
"""
    try:
        on(node, script)
        code, out = play(site, "adopt.yml", "--check", "-i", inventory, "-e", settings)
    finally:
        on(node, f"rm -rf {OLD} {OLD}.env")
    assert re.search(rf"will stop: {re.escape(NAME)} .{{,120}}langchain_chroma", out)
    assert code != 0 and "[flows] 1 of the stored flows" in out
