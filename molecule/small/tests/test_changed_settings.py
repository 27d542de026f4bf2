"""settings.yml reaches every node, and restarts nothing."""

import json

import pytest

pytestmark = pytest.mark.anyio
STARTS = "systemctl show -p InvocationID langflow.service prometheus-alertmanager.service"
RECEIVERS = (
    "amtool --alertmanager.url=https://{}:9093 --http.config.file=/etc/prometheus/amtool-http.yml"
    " config show"
)


async def test_a_variable_and_a_receiver_come_and_go(site, user, on, code, playbook):
    (watcher,) = (node for node in site.nodes if "monitoring" in node.groups)

    async def state():
        values = []
        for node in site.nodes:
            if "langflow" in node.groups:
                listed = await user.on(node.name).call("GET", "/api/v1/variables/")
                values += [each["value"] for each in listed if each["name"] == "GREETING"]
        return values, "webhook_configs" in on(watcher.name, RECEIVERS.format(watcher.address))

    starts = [on(node.name, STARTS) for node in site.nodes]
    change = {
        "langflow_shared_variables": [{"name": "GREETING", "value": code}],
        "alert_critical_webhook_urls": ["http://127.0.0.1:9/pager"],
    }
    playbook("settings.yml", "-e", json.dumps(change))
    assert await state() == ([code, code], True)
    playbook("settings.yml")
    assert await state() == ([], False)
    assert [on(node.name, STARTS) for node in site.nodes] == starts
