"""JSON works up to the limit on nesting. Beyond it, it is refused and nothing is stored."""

import io
import json
import zipfile

import pytest
from langflow_ha.inside.web.nesting import LIMIT, REFUSAL

from tests.support.rig_flows import add_trigger, echo, gated

pytestmark = pytest.mark.rig
JSON = {"content-type": "application/json"}


def nested(levels):
    return '{"a":' * levels + "1" + "}" * levels


def refused(answer):
    return (answer.status_code, answer.json()) == (400, {"detail": REFUSAL})


def test_a_webhook_runs_up_to_the_limit(rig, alice, gate):
    flow = alice.save(gated(rig, gate.open()))
    for levels in (LIMIT + 1, 30_000):
        assert refused(alice.webhook(flow, content=nested(levels)))
    assert alice.webhook(flow, content=nested(LIMIT)).status_code == 202
    assert (rig.outcomes(flow), gate.requests) == (["completed"], [json.loads(nested(LIMIT))])
    assert alice.send("GET", "/api/v1/monitor/builds", params={"flow_id": flow}).is_success


@pytest.mark.patch(name="nesting_limit")
def test_a_flow_is_saved_and_imported_up_to_the_limit(rig, alice):
    def flow(levels):
        return (
            f'{{"name": "deep", "data": {{"nodes": [], "edges": [], "a": {nested(levels - 2)}}}}}'
        )

    with zipfile.ZipFile(archive := io.BytesIO(), "w") as files:
        files.writestr("deep.json", flow(300))
    project = f'{{"folder_name": "deep", "flows": [{flow(300)}]}}'
    for levels in (LIMIT + 1, 2000):
        assert refused(alice.send("POST", "/api/v1/flows/", content=flow(levels), headers=JSON))
    for kind, text in (("flows", flow(300)), ("projects", project)):
        for file in (("deep.json", text), ("deep.zip", archive.getvalue())):
            assert refused(alice.send("POST", f"/api/v1/{kind}/upload/", files={"file": file}))
    stored = "SELECT name FROM flow WHERE name = 'deep' UNION SELECT name FROM folder WHERE name = 'deep'"
    assert not rig.database.sql(stored)

    saved = alice.call("POST", "/api/v1/flows/", content=flow(LIMIT), headers=JSON)["id"]
    assert alice.call("GET", f"/api/v1/flows/{saved}")["data"] == json.loads(flow(LIMIT))["data"]


def test_no_request_for_a_run_may_be_deeper(rig, alice):
    flow, deep = alice.save(echo(rig)), nested(300)
    for path, more in {
        f"/api/v1/run/{flow}": "",
        f"/api/v1/build/{flow}/flow": "",
        "/api/v1/mcp/streamable": "",
        "/api/v2/workflows": f'"flow_id": "{flow}", "mode": "background", ',
    }.items():
        headers = JSON | {"accept": "application/json, text/event-stream"}
        request = f'{{{more}"tweaks": {deep}}}'
        assert refused(alice.send("POST", path, content=request, headers=headers)), path
    assert refused(alice.send("POST", f"/api/v1/run/{flow}", files={"tweaks": (None, deep)}))
    assert rig.statuses(flow) == []


def test_no_event_of_a_trigger_may_be_deeper(rig, alice, gate, since_1_13):
    _, id_ = add_trigger(alice, gated(rig, gate, "InboundWebhookTrigger"))
    trigger, event = f"/api/v1/triggers/{id_}", f'{{"payload": {nested(300)}}}'
    alice.call("POST", f"{trigger}/signing-secret")
    ingress = alice.call("GET", f"{trigger}/ingress")["ingress_url"]
    for path in (f"{trigger}/test", ingress[ingress.index("/api/") :]):
        assert refused(alice.send("POST", path, content=event, headers=JSON)), path
    assert alice.call("GET", f"{trigger}/events") == []
