"""Background and trigger runs across outages and retries."""

import re
import time

import pytest
from langflow_ha.dev.rig.flows import EMBEDDINGS, MODEL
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


def approve(user, flow, job):
    assert (outcome := user.outcome(job))["status"] == "suspended", outcome
    (pending,) = user.call("GET", "/api/v2/workflows/pending", params={"flow_id": flow})
    decision = {"request_id": pending["request_id"], "decision": {"action_id": "approve"}}
    user.call("POST", f"/api/v2/workflows/{job}/resume", json=decision)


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
    approve(alice, flow, job)
    gate.reached()
    lose(rig, job)
    gate.open()
    rig.runs("retry", job)
    model.reached(2)
    assert not any(message.get("tool_calls") for message in model.requests[1]["messages"])
    approve(alice, flow, job)
    assert alice.outcome(job)["status"] == "completed"


@pytest.mark.patch(name="separate_checkpoints")
def test_two_agents_with_approvals_have_a_conversation_each(rig, alice, model, gate):
    canvas = needing_approval(rig, gate.open())
    tool, _, first, _ = canvas.data["nodes"]
    task = f'call request with {{"url_input": "{gate.url}"}}'
    settings = {"model": MODEL, "tools": tool, "n_messages": 0, "system_prompt": first}
    canvas.add("ChatOutput", input_value=canvas.add("Agent", input_value=task, **settings))
    flow = alice.save(canvas)
    job = alice.background(flow, task)
    for _ in range(2):
        approve(alice, flow, job)
    assert (alice.outcome(job)["status"], len(gate.requests)) == ("completed", 2)
    roles = [[message["role"] for message in request["messages"]] for request in model.requests]
    assert [each.count("tool") for each in roles] == [0, 1, 0, 1]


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
