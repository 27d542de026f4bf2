"""The v2 API for runs, in each of its modes."""

import uuid

import httpx
import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import asking, echo
from tests.support.rig_running import events, history, last_message, of_kind, publish, two_steps

WORKFLOWS = "/api/v2/workflows"


def test_the_default_mode_answers_with_the_result(rig, alice, bob, n1):
    flow = alice.save(echo(rig))
    request = {"flow_id": flow, "input_value": "at once"}
    for node in rig.nodes:
        result = alice.call("POST", WORKFLOWS, json=request, via=node)
        assert (result["status"], result["errors"]) == ("completed", [])
        assert result["output"]["text"] == "at once"
    assert alice.job(result["job_id"], via=n1)["status"] == "completed"
    assert bob.send("POST", WORKFLOWS, json=request).status_code == 404
    assert history(alice, flow) == ["at once"] * 4


def test_a_stream_has_the_models_tokens_in_both_protocols(rig, alice, model):
    flow = alice.save(asking(rig, stream=True))
    request = {"flow_id": flow, "input_value": "one two", "mode": "stream"}
    found = events(alice.send("POST", WORKFLOWS, json=request).text)
    assert "".join(token["chunk"] for token in of_kind(found, "token")) == "You said: one two"
    found = events(alice.send("POST", WORKFLOWS, json=request | {"stream_protocol": "agui"}).text)
    deltas = [event["delta"] for event in found if event["type"] == "TEXT_MESSAGE_CONTENT"]
    assert "".join(deltas).endswith("You said: one two")
    assert found[-1]["type"] == "RUN_FINISHED"


def test_a_background_runs_result_and_events_are_on_both_nodes(rig, alice, bob):
    job = alice.background(alice.save(echo(rig)), "later")
    for node in rig.nodes:
        assert (
            last_message(events(alice.send("GET", f"{WORKFLOWS}/{job}/events", via=node).text))
            == "later"
        )
        assert alice.outcome(job, via=node)["output"]["text"] == "later"
    assert bob.send("GET", WORKFLOWS, params={"job_id": job}).status_code == 404
    assert bob.send("GET", f"{WORKFLOWS}/{job}/events").status_code == 404


def test_a_repeated_submission_with_one_key_runs_once(rig, alice):
    flow = alice.save(echo(rig))
    request = {"flow_id": flow, "mode": "background", "idempotency_key": uuid.uuid4().hex}
    first, second = (alice.send("POST", WORKFLOWS, json=request, via=node) for node in rig.nodes)
    assert second.status_code == 409 or second.json()["job_id"] == first.json()["job_id"]
    assert rig.outcomes(flow) == ["completed"]


@pytest.mark.kit
def test_a_background_run_is_stopped_from_the_other_node(rig, alice, bob, gate, n1, n2):
    flow = alice.save(two_steps(rig, gate, later := rig.gates.new().open()))
    job = alice.background(flow, via=n1)
    gate.reached()
    assert bob.send("POST", f"{WORKFLOWS}/stop", json={"job_id": job}).status_code == 404
    assert alice.job(job)["status"] == "in_progress"
    alice.call("POST", f"{WORKFLOWS}/stop", json={"job_id": job}, via=n2)
    # The status changes at once. The last event comes when the run has stopped.
    path = f"{WORKFLOWS}/{job}/events"
    wait_for(lambda: "cancelled" in alice.send("GET", path).text, "the run's last event", 30)
    gate.open()
    assert (alice.outcome(job)["status"], later.requests) == ("cancelled", [])


def test_a_run_waits_for_its_owners_decision_and_goes_on_from_the_other_node(
    rig, alice, bob, n1, n2
):
    canvas = rig.canvas()
    question = canvas.add("HumanInput", prompt=canvas.add("ChatInput"))
    for choice in ("approve", "reject"):
        canvas.add("ChatOutput", input_value=(question, f"branch_{choice}"), sender_name=choice)
    flow = alice.save(canvas)
    job = alice.background(flow, "Order 40 valves?", via=n1)
    assert alice.outcome(job)["status"] == "suspended"
    pending = f"{WORKFLOWS}/pending?flow_id={flow}"
    (request,) = alice.call("GET", pending)
    assert (request["job_id"], request["prompt"]) == (job, "Order 40 valves?")
    decision = {"request_id": request["request_id"], "decision": {"action_id": "approve"}}
    resume = f"{WORKFLOWS}/{job}/resume"
    assert bob.call("GET", pending) == []
    assert bob.send("POST", resume, json=decision).status_code == 404
    alice.call("POST", resume, json=decision, via=n2)
    assert alice.send("POST", resume, json=decision, via=n1).status_code == 409
    wait_for(lambda: alice.job(job)["status"] == "completed", "the end of the resumed run")
    assert history(alice, flow, sender_name="approve") == ["Order 40 valves?"]
    assert history(alice, flow, sender_name="reject") == alice.call("GET", pending) == []


def test_a_visitor_streams_a_flow_once_it_is_public(rig, alice, n2):
    flow = alice.save(echo(rig))
    url, request = f"{n2.url}{WORKFLOWS}/public", {"flow_id": flow, "input_value": "open"}
    cookies = {"client_id": str(uuid.uuid4())}
    with httpx.Client(timeout=180, trust_env=False, cookies=cookies) as visitor:
        assert visitor.post(url, json=request).status_code in (403, 404)
        publish(alice, flow)
        assert last_message(events(visitor.post(url, json=request).text)) == "open"
    assert history(alice, flow) == []
