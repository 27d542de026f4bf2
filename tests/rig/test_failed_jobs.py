"""A job that fails has the reason in its row and in LangFlow's API."""

import json

import pytest
from langflow_ha.dev.rig.flows import EMBEDDINGS
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import add_trigger, failing, fire, gated, with_variable

pytestmark = pytest.mark.rig


def reason(rig, user, flow):
    assert rig.outcomes(flow) == ["failed"]
    ((job, error),) = rig.database.sql(
        "SELECT job_id::text, error FROM job WHERE flow_id = %s", flow
    )
    assert user.job(job)["detail"]["error_detail"] == error
    return error


@pytest.mark.core
@pytest.mark.parametrize("start", ["webhook", "run"])
def test_a_failed_job_names_the_component_and_its_error(rig, alice, start):
    flow = alice.save(failing(rig))
    alice.webhook(flow, json={"a": 1}) if start == "webhook" else alice.run(flow)
    error = reason(rig, alice, flow)
    assert (error["type"], error["component"]) == ("component_failed", "API Request")
    assert "Invalid URL" in error["detail"]


def test_a_webhook_says_why_its_flow_cannot_be_built(rig, alice, gate):
    canvas = gated(rig, gate)
    canvas.data["edges"][0]["source"] = "Removed-7"
    alice.webhook(flow := alice.save(canvas), json={"a": 1})
    assert "Removed-7" in reason(rig, alice, flow)["detail"]


def test_background_and_trigger_runs_keep_langflows_own_error(rig, alice, since_1_13):
    alice.background(flow := alice.save(failing(rig)))
    scheduled, trigger = add_trigger(alice, failing(rig, "ScheduleTrigger"))
    fire(alice, trigger)
    for each in (flow, scheduled):
        error = json.dumps(reason(rig, alice, each))
        assert "API Request" in error and "Invalid URL" in error


def test_an_upload_that_fails_before_its_start_has_the_reason(rig, alice, model, since_1_13):
    base = {
        "name": "refused",
        "embedding_provider": EMBEDDINGS[0]["provider"],
        "embedding_model": EMBEDDINGS[0]["name"],
        "model_selection": EMBEDDINGS[0],
    }
    alice.call("POST", "/api/v1/knowledge_bases", json=base)
    refuse = "CHECK (type <> 'ingestion' OR status <> 'in_progress') NOT VALID"
    rig.database.sql(f"ALTER TABLE job ADD CONSTRAINT no_start {refuse}")
    try:
        files = {"files": ("note.txt", b"Lunch starts at noon.")}
        job = alice.call("POST", "/api/v1/knowledge_bases/refused/ingest", files=files)["id"]
        query = "SELECT error ->> 'detail' FROM job WHERE job_id = %s AND status = 'failed'"
        ((detail,),) = wait_for(lambda: rig.database.sql(query, job), "the failure", 30)
    finally:
        rig.database.sql("ALTER TABLE job DROP CONSTRAINT no_start")
    assert "no_start" in detail
    shown = "SELECT job_metadata ->> 'error_message' FROM job WHERE job_id = %s"
    assert rig.database.sql(shown, job) == [(detail,)]


@pytest.mark.patch(name="reported_failures")
def test_a_background_run_whose_variable_is_missing_fails(rig, alice, since_1_13):
    alice.background(flow := alice.save(with_variable(rig, "MISSING")))
    assert "MISSING variable not found" in json.dumps(reason(rig, alice, flow))
