"""Background and trigger runs across outages, edits and retries."""

import json
import re
import time

import pytest
from langflow_ha.dev.rig.flows import EMBEDDINGS
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import (
    add_trigger,
    asking,
    event_of,
    fire,
    gated,
    lose,
    needing_approval,
)

pytestmark = pytest.mark.rig
CALCULATE = 'call evaluate_expression with {"expression": "6*7"}'


@pytest.mark.core
@pytest.mark.patch(name="database_outages")
def test_a_run_that_goes_on_producing_events_outlasts_a_database_outage(rig, alice, model):
    answer = model.answer

    def with_400_tokens(path, request):
        kind, text = answer(path, request)
        return kind, re.sub(r'data: .*"content": "The ".*\n\n', lambda event: event[0] * 400, text)

    model.answer = with_400_tokens
    model.close()
    job = alice.background(alice.save(asking(rig, "Agent")), CALCULATE)
    model.reached()
    with rig.database.down():
        model.open().reached(2)
        time.sleep(3)
    outcome = alice.outcome(job)
    assert outcome["status"] == "completed", outcome
    assert outcome["output"]["text"].endswith(
        "The " * 400 + "tool returned: " + model.requests[1]["messages"][-1]["content"]
    )


@pytest.mark.core
@pytest.mark.patch(name="shared_queue")
def test_a_queued_run_uses_the_flow_as_it_is_saved_at_its_start(rig, alice, gate):
    def printing(text):
        canvas = rig.canvas()
        canvas.add("ChatOutput", input_value=canvas.add("TextInput", input_value=text))
        return canvas

    slow = alice.save(gated(rig, gate))
    for _ in range(5):
        alice.background(slow)
    gate.reached(5)
    edited, forged = alice.save(printing("old")), alice.save(printing("old"))
    jobs = [alice.background(flow) for flow in (edited, forged)]
    own = rig.canvas()
    own.add("ChatOutput", input_value=own.own_code("text = 'own ' + 'code'", own.add("ChatInput")))
    alice.call("PATCH", f"/api/v1/flows/{edited}", json={"data": printing("new").data})
    alice.call("PATCH", f"/api/v1/flows/{forged}", json={"data": own.data})
    gate.open()
    first, second = map(alice.outcome, jobs)
    assert first["output"]["text"] == "new"
    assert second["status"] == "failed" and "own code" not in json.dumps(second)


def test_a_heartbeat_neither_writes_the_job_nor_waits_for_it(rig, alice, gate):
    job = alice.background(alice.save(gated(rig, gate)))
    gate.reached()
    version = "SELECT xmin::text FROM job WHERE job_id = %s"
    before, beats = rig.database.sql(version, job), set()

    def beat():
        beats.update(rig.database.sql("SELECT renewed FROM langflow_ha_run WHERE job_id = %s", job))
        return len(beats) >= 3

    with rig.database.locked("job"):
        wait_for(beat, "two heartbeats", 30)
    assert rig.database.sql(version, job) == before


def test_a_lost_trigger_run_is_retried_only_if_its_owner_has_not_acted(
    rig, alice, gate, since_1_13
):
    triggers = [add_trigger(alice, gated(rig, gate, "ScheduleTrigger"))[1] for _ in range(3)]
    replayed, disabled, untouched = events = [fire(alice, trigger) for trigger in triggers]
    gate.reached(3)
    lose(rig, untouched["job_id"])

    def state(event):
        return event_of(alice, event["trigger_id"], event["id"])["state"]

    wait_for(lambda: {state(event) for event in events} == {"failed"}, "the failed events")
    gate.open()
    alice.call("POST", f"/api/v1/triggers/{triggers[0]}/replay", json={"event_id": replayed["id"]})
    alice.call("POST", f"/api/v1/triggers/{triggers[1]}/disable")
    assert rig.runs("retry", *(event["job_id"] for event in events)) == {
        "done": [untouched["job_id"]],
        "refused": {
            replayed["job_id"]: "its owner replayed its event",
            disabled["job_id"]: "its trigger is off or was deleted",
        },
    }
    wait_for(lambda: state(untouched) == "completed", "the retried event")
    gate.reached(5)


def test_a_retried_agent_starts_a_new_conversation(rig, alice, model, gate):
    flow = alice.save(needing_approval(rig, gate))
    job = alice.background(flow, f'call request with {{"url_input": "{gate.url}"}}')

    def approve():
        assert (outcome := alice.outcome(job))["status"] == "suspended", outcome
        (pending,) = alice.call("GET", "/api/v2/workflows/pending", params={"flow_id": flow})
        decision = {"request_id": pending["request_id"], "decision": {"action_id": "approve"}}
        alice.call("POST", f"/api/v2/workflows/{job}/resume", json=decision)

    approve()
    gate.reached()
    lose(rig, job)
    gate.open()
    rig.runs("retry", job)
    model.reached(2)
    assert not any(message.get("tool_calls") for message in model.requests[1]["messages"])
    approve()
    assert alice.outcome(job)["status"] == "completed"


def test_a_flows_ingestion_has_heartbeats_of_its_own(rig, node, alice, model, since_1_13):
    base = {
        "name": "handbook",
        "embedding_provider": EMBEDDINGS[0]["provider"],
        "embedding_model": EMBEDDINGS[0]["name"],
        "model_selection": EMBEDDINGS[0],
    }
    alice.call("POST", "/api/v1/knowledge_bases", json=base)
    canvas = rig.canvas()
    canvas.add("Knowledge", input_df=canvas.add("ChatInput"), knowledge_base="handbook")
    model.close()
    job = alice.background(alice.save(canvas), "Lunch starts at noon.")
    model.reached()
    ((ingestion,),) = rig.database.sql("SELECT job_id::text FROM job WHERE type = 'ingestion'")
    wait_for(lambda: ingestion in node.executing(), "the ingestion in the worker's list", 20)
    model.open()
    assert alice.outcome(job)["status"] == "completed"
    wait_for(lambda: not node.executing(), "an empty list of runs")
