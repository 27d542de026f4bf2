r"""A `\n` is a line break where an author has typed it, and two characters where a caller has sent it."""

import json

import pytest

from tests.support.rig_flows import add_trigger, echo, fire, gated, said, saying

pytestmark = pytest.mark.rig
PATH = r"C:\new\table"


def tweaked(user, flow, text):
    request = {"tweaks": {"TextInput-0": {"input_value": text}}}
    return said(user.send("POST", f"/api/v1/run/{flow}", json=request))


@pytest.mark.patch(name="literal_tweaks")
def test_an_input_and_a_tweak_arrive_as_sent(rig, alice):
    assert said(alice.run(alice.save(echo(rig)), PATH)) == PATH
    flow = alice.save(saying(rig, "saved"))
    assert tweaked(alice, flow, PATH) == PATH
    for mode in ("sync", "background"):
        request = {"flow_id": flow, "mode": mode, "tweaks": {"TextInput-0": {"input_value": PATH}}}
        answer = alice.call("POST", "/api/v2/workflows", json=request)
        answer = answer if mode == "sync" else alice.outcome(answer["job_id"])
        assert answer["output"]["text"] == PATH


def test_what_an_author_has_typed_is_still_a_line_break(rig, alice):
    flow = alice.save(saying(rig, r"one\ntwo"))
    assert [said(alice.run(flow)), tweaked(alice, flow, r"one\ntwo")] == ["one\ntwo"] * 2


def test_json_that_is_pasted_into_a_webhook_component_keeps_its_fields(rig, alice, gate):
    canvas, body = gated(rig, gate.open()), {"text": "one\ntwo"}
    canvas.data["nodes"][0]["data"]["node"]["template"]["data"]["value"] = json.dumps(body)
    assert alice.run(alice.save(canvas)).is_success
    assert gate.requests == [body]


def test_a_triggers_event_arrives_as_sent(rig, alice, gate, since_1_13):
    _, trigger = add_trigger(alice, gated(rig, gate.open(), "ScheduleTrigger"))
    payload = {"text": "one\ntwo", "path": PATH}
    assert alice.outcome(fire(alice, trigger, payload)["job_id"])["status"] == "completed"
    assert [event["payload"] for event in gate.requests] == [payload | {"test": True}]
