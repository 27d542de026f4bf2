"""What becomes of a webhook's body."""

import json
import re
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import add_trigger, echo, fire, gated, lose

pytestmark = pytest.mark.rig
MIB = 2**20


def bodies(rig, flow):
    query = "SELECT count(*) FROM job_checkpoints JOIN job USING (job_id) WHERE flow_id = %s"
    return rig.database.sql(query, flow)[0][0]


def with_api_toggle(rig, source):
    canvas = rig.canvas()
    parser = canvas.add("ParserComponent", input_data=canvas.add(source), mode="Stringify")
    parser["data"]["node"]["template"]["pattern"]["api_editable"] = True
    canvas.add("ChatOutput", input_value=parser)
    return canvas


@pytest.mark.core
def test_a_body_reaches_its_flow_unchanged(rig, alice, gate):
    flow = alice.save(gated(rig, gate.open()))
    body = {"text": "'; -- %(job)s \\ \u0001 報告 😀 " * 9000}
    assert alice.webhook(flow, content=json.dumps(body, ensure_ascii=False)).status_code == 202
    assert (rig.outcomes(flow), gate.requests, bodies(rig, flow)) == (["completed"], [body], 0)


@pytest.mark.core
@pytest.mark.patch(name="literal_tweaks")
def test_escapes_in_a_body_keep_their_meaning(rig, alice, gate):
    variable = {"name": "TICKET", "value": "other", "type": "Generic", "default_fields": []}
    alice.call("POST", "/api/v1/variables/", json=variable)
    flow = alice.save(gated(rig, gate.open()))
    body = {"text": "Hello,\nthe printer is off.", "name": "TICKET", "id": 2**63 + 1}
    body["more"] = ["\n", r"C:\new\table", "\\\n", '\t"{a}" {{b}}', "😀\0", 0.1, None]
    assert alice.webhook(flow, content=json.dumps(body, indent=1)).status_code == 202
    assert (rig.outcomes(flow), gate.requests) == (["completed"], [body])


def test_a_body_that_is_no_plain_object_reaches_its_flow(rig, alice, gate):
    flow = alice.save(gated(rig, gate.open()))
    for body, charset, wanted in [
        (rb'[1, {"a": "\n"}]', "", {"payload": [1, {"a": "\n"}]}),
        (b"5", "", {"payload": 5}),
        (rb"[INFO] C:\new", "", {"payload": r"[INFO] C:\new"}),
        (b"TICKET", "", {"payload": "TICKET"}),
        (rb'{"cut": "\ud83d"}', "", {"cut": "\ufffd"}),
        ('{"a": "é"}'.encode("utf-8-sig"), "", {"a": "é"}),
        ('{"a": "é"}'.encode("latin-1"), '; charset="ISO-8859-1"', {"a": "é"}),
    ]:
        headers = {"content-type": f"application/json{charset}"}
        assert alice.webhook(flow, content=body, headers=headers).status_code == 202
        assert (rig.outcomes(flow)[-1], gate.requests[-1]) == ("completed", wanted)


@pytest.mark.parametrize(("body", "cause"), [(b"", "empty"), (b"caf\xe9", "not UTF-8")])
def test_a_bad_body_is_refused_with_its_cause(rig, alice, gate, body, cause):
    flow = alice.save(gated(rig, gate))
    answer = alice.webhook(flow, content=body)
    assert (answer.status_code, rig.statuses(flow)) == (400, [])
    assert cause in answer.text


@pytest.mark.core
@pytest.mark.patch(name="event_inputs")
def test_a_webhook_runs_although_a_field_has_its_api_toggle_on(rig, alice):
    flow = alice.save(with_api_toggle(rig, "Webhook"))
    assert alice.webhook(flow, json={"a": 1}).status_code == 202
    assert rig.outcomes(flow) == ["completed"]
    # The toggle still closes the other fields to callers.
    request = {"tweaks": {"Webhook-0": {"data": "{}"}}}
    assert alice.send("POST", f"/api/v1/run/{flow}", json=request).status_code == 422


@pytest.mark.core
def test_a_trigger_runs_although_a_field_has_its_api_toggle_on(rig, alice, since_1_13):
    _, trigger = add_trigger(alice, with_api_toggle(rig, "ScheduleTrigger"))
    assert alice.outcome(fire(alice, trigger)["job_id"])["status"] == "completed"


def test_no_log_has_the_body_of_a_request_that_waited_for_a_lock(rig, node, alice, gate):
    hook, chat = alice.save(gated(rig, gate.open())), alice.save(echo(rig))
    with ThreadPoolExecutor() as pool, rig.database.locked("job, job_checkpoints"):
        sent = pool.submit(alice.webhook, hook, json={"card": "MARKER"})
        job = pool.submit(alice.background, chat, "MARKER")
        time.sleep(7)
        pool.shutdown(wait=False)
    assert (sent.result().status_code, rig.outcomes(hook)) == (202, ["completed"])
    assert alice.outcome(job.result())["status"] == "completed"
    log = rig.database.log.read_text()
    assert re.search("duration: .*INSERT INTO job", log)
    assert "MARKER" not in log + node.log.read_text()


@pytest.mark.parametrize("chunked", [False, True])
def test_a_body_above_the_limit_gets_413(rig, alice, gate, chunked):
    flow, piece = alice.save(gated(rig, gate)), "報告".encode() * MIB
    answer = alice.webhook(flow, content=iter([piece] * 18) if chunked else piece * 18)
    assert (answer.status_code, rig.statuses(flow)) == (413, [])
    assert "langflow_webhook_max_megabytes" in answer.text


@pytest.mark.patch(name="stored_webhooks")
def test_a_body_is_stored_in_its_own_size(rig, alice, gate):
    flow, body = alice.save(gated(rig, gate)), json.dumps({"t": "報" * MIB}, ensure_ascii=False)
    # LangFlow would need seconds to execute it.
    rig.runs("pause", flow)
    assert alice.webhook(flow, content=body).status_code == 202
    query = (
        "SELECT octet_length(blob) FROM job_checkpoints JOIN job USING (job_id) WHERE flow_id = %s"
    )
    assert rig.database.sql(query, flow)[0][0] < len(body.encode()) + 1000
    rig.runs("cancel", flow)
    assert (rig.outcomes(flow), bodies(rig, flow)) == (["cancelled"], 0)


def test_the_body_of_a_failed_run_is_deleted(rig, alice):
    canvas = rig.canvas()
    parser = canvas.add("ParserComponent", input_data=canvas.add("Webhook"), pattern="{")
    canvas.add("ChatOutput", input_value=parser)
    flow = alice.save(canvas)
    assert alice.webhook(flow, json={"a": 1}).status_code == 202
    assert (rig.outcomes(flow), bodies(rig, flow)) == (["failed"], 0)


def test_a_lost_run_keeps_its_body_until_it_is_dismissed_or_its_flow_deleted(
    rig, node, alice, gate
):
    dismissed, deleted, retried = flows = [alice.save(gated(rig, gate)) for _ in range(3)]
    for flow in flows:
        alice.webhook(flow, json={"flow": flow})
    gate.reached(3)
    lose(rig, wait_for(lambda: next(iter(node.executing()), None), "the list of runs"))

    # A run whose row changes after the daemon's poll is declared lost only after the next one.
    def all_lost():
        jobs = {run["flow"]: run["job"] for run in rig.runs("list")["lost"]}
        return jobs.keys() >= set(flows) and jobs

    jobs = wait_for(all_lost, "all three lost runs", 30)
    gate.open()
    rig.runs("dismiss", jobs[dismissed])
    assert [bodies(rig, flow) for flow in flows] == [0, 1, 1]
    alice.call("DELETE", f"/api/v1/flows/{deleted}")
    wait_for(lambda: not bodies(rig, deleted), "the deletion of the body", 40)
    rig.runs("retry", jobs[retried])
    assert (rig.outcomes(retried), gate.requests[3:]) == (["completed"], [{"flow": retried}])


@pytest.mark.patch(name="whole_records")
def test_many_records_reach_the_chat_whole_and_the_trace_in_part(rig, alice):
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("Webhook"))
    staff = [{"id": n, "_salary": n} for n in range(3000)]
    flow, sent = alice.save(canvas), {"staff": staff, "note": "x" * 1_000_001}
    alice.webhook(flow, json=sent).raise_for_status()
    assert rig.outcomes(flow) == ["completed"]
    [(text,)] = rig.database.sql("SELECT text FROM message WHERE flow_id = %s", flow)
    assert json.loads(text.removeprefix("```json").removesuffix("```")) == sent
    spans = (
        "SELECT s.outputs::text FROM span s JOIN trace t ON t.id = s.trace_id"
        " WHERE t.flow_id = %s AND s.name = 'Webhook'"
    )
    [(traced,)] = wait_for(lambda: rig.database.sql(spans, flow), "the trace")
    assert '"id": 998' in traced and "[truncated 2001 items]" in traced
    assert json.loads(traced)["output_data"]["data"]["note"] == "x" * 1_000_000 + "..."
