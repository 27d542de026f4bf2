"""Schedules and signed webhooks. Each wait for a dispatch takes up to five seconds, so a test makes few."""

import hmac
import json
import time

import httpx
import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import add_trigger, echo, gated

pytestmark = pytest.mark.usefixtures("since_1_13")
TRIGGERS = "/api/v1/triggers"


def signed(secret, body):
    now, content = str(int(time.time())), json.dumps(body)
    signature = hmac.new(secret.encode(), f"v1:{now}:{content}".encode(), "sha256").hexdigest()
    headers = {"x-langflow-timestamp": now, "x-langflow-signature": f"v1={signature}"}
    return {"content": content, "headers": headers, "timeout": 60, "trust_env": False}


def test_a_due_schedule_runs_its_flow_once_although_two_nodes_dispatch(rig, alice, gate):
    flow, id_ = add_trigger(alice, gated(rig, gate.open(), "ScheduleTrigger"))
    trigger = f"{TRIGGERS}/{id_}"
    # Half a day away, so no tick comes by itself.
    cron = f"0 {(time.gmtime().tm_hour + 12) % 24} * * *"
    alice.call("PATCH", trigger, json={"config": {"cron": cron, "timezone": "UTC"}})
    assert alice.call("POST", f"{trigger}/enable")["state"] == "active"

    def due():
        # Instead of waiting for a day.
        query = "UPDATE trigger SET next_fire_at = next_fire_at - interval '1 day' WHERE id = %s AND next_fire_at > now() RETURNING id"
        return rig.database.sql(query, id_)

    wait_for(due, "the schedule's next time", 60)
    assert rig.outcomes(flow) == ["completed"]
    (event,) = alice.call("GET", f"{trigger}/events")
    assert [request["payload"] for request in gate.requests] == [event["payload"]]
    assert event["payload"]["cron"] == cron


def test_signed_tested_and_replayed_events_each_run_the_pinned_version_once(rig, alice, gate):
    flow, id_ = add_trigger(alice, gated(rig, gate.open(), "InboundWebhookTrigger"))
    trigger = f"{TRIGGERS}/{id_}"
    version = alice.call("POST", f"/api/v1/flows/{flow}/versions/", json={})["id"]
    alice.call("POST", f"{trigger}/pin", json={"flow_version_id": version})
    draft = gated(rig, unused := rig.gates.new().open(), "InboundWebhookTrigger")
    alice.call("PATCH", f"/api/v1/flows/{flow}", json={"data": draft.data})
    alice.call("PATCH", trigger, json={"concurrency_limit": 3})
    old, secret = (alice.call("POST", f"{trigger}/signing-secret")["signing_secret"] for _ in "12")
    alice.call("POST", f"{trigger}/enable")
    url = alice.call("GET", f"{trigger}/ingress")["ingress_url"]

    assert httpx.post(url, **signed(old, {"order": 0})).status_code == 404
    delivery = signed(secret, {"order": 1})
    assert [httpx.post(url, **delivery).status_code for _ in rig.nodes] == [202] * 2
    (event,) = alice.call("GET", f"{trigger}/events")
    alice.call("POST", f"{trigger}/replay", json={"event_id": event["id"]})
    alice.call("POST", f"{trigger}/test", json={"payload": {"order": 2}})
    gate.reached(3)
    assert (rig.outcomes(flow), unused.requests) == (["completed"] * 3, [])
    payloads = [request["payload"] for request in gate.requests]
    assert sorted(each.get("delivery", each)["order"] for each in payloads) == [1, 1, 2]

    alice.call("POST", f"{trigger}/disable")
    assert httpx.post(url, **signed(secret, {"order": 3})).status_code == 404
    assert len(alice.call("GET", f"{trigger}/events")) == 3


def test_only_a_flows_owner_manages_its_triggers(rig, alice, bob):
    flow = alice.save(echo(rig))
    request = {"flow_id": flow, "name": "hook", "kind": "inbound_webhook"}
    assert bob.send("POST", TRIGGERS, json=request).status_code == 404
    created = alice.call("POST", TRIGGERS, json=request)
    trigger, listing = f"{TRIGGERS}/{created['id']}", f"{TRIGGERS}?flow_id={flow}"
    for method, path, body in (
        *(
            ("GET", path, None)
            for path in (listing, trigger, f"{trigger}/events", f"{trigger}/ingress")
        ),
        *(
            ("POST", f"{trigger}/{verb}", {})
            for verb in ("enable", "disable", "test", "signing-secret")
        ),
        ("POST", f"{trigger}/pin", {"flow_version_id": None}),
        ("POST", f"{trigger}/replay", {"event_id": created["id"]}),
        ("PATCH", trigger, {"name": "Bob's"}),
        ("DELETE", trigger, None),
    ):
        assert bob.send(method, path, json=body).status_code == 404, path
    assert alice.call("GET", listing) == [alice.call("GET", trigger)] == [created]
    alice.call("DELETE", trigger)
    assert alice.call("GET", listing) == []
