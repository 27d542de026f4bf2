"""A run that was accepted stays as it was through edits, a disabled user, retention and a retry."""

import hmac
import subprocess
import time
from contextlib import contextmanager

import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import add_trigger, echo, event_of, fire, gated, lose, saying

pytestmark = pytest.mark.rig
PURGE = """
import asyncio
from langflow.services.deps import get_db_service, get_job_service, session_scope
from langflow.services.triggers.ledger import purge_events
from langflow.services.utils import register_all_service_factories

async def main():
    register_all_service_factories()
    get_db_service()
    await get_job_service().purge_terminal_jobs(older_than_days=30)
    async with session_scope() as session:
        await purge_events(session, retention_days=30)

asyncio.run(main())
"""
AGE = """
UPDATE job SET finished_timestamp = finished_timestamp - interval '40 days' WHERE flow_id = ANY (%s::uuid[]);
UPDATE trigger_event SET created_at = created_at - interval '40 days' WHERE trigger_id = %s
"""
# Disables a user in the transaction that claims their event or run.
DISABLING = """
CREATE FUNCTION disable() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  UPDATE "user" SET is_active = false WHERE id = '{user}';
  RETURN NULL;
END $$;
CREATE TRIGGER disable AFTER UPDATE ON {table} FOR EACH ROW WHEN ({claimed}) EXECUTE FUNCTION disable()
"""
# The first message's commit waits for a standby that does not exist.
WAITING_COMMIT = """
CREATE SEQUENCE commits;
CREATE FUNCTION waiting() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF nextval('commits') = 1 THEN SET LOCAL synchronous_commit = on; END IF;
  RETURN NULL;
END $$;
CREATE TRIGGER waiting AFTER INSERT ON message FOR EACH ROW EXECUTE FUNCTION waiting()
"""


@contextmanager
def queued(rig, *flows):
    """Keep the flows' runs in the queue."""
    for flow in flows:
        rig.database.sql("INSERT INTO langflow_ha_flow (flow_id, paused) VALUES (%s, true)", flow)
    try:
        yield
    finally:
        rig.database.sql("DELETE FROM langflow_ha_flow WHERE flow_id = ANY (%s::uuid[])", [*flows])


def edit(user, flow, canvas):
    user.call("PATCH", f"/api/v1/flows/{flow}", json={"data": canvas.data})


def change(rig, user, **fields):
    rig.admin.call("PATCH", f"/api/v1/users/{user.id}", json=fields)


def messages(user, flow):
    return [m["text"] for m in user.call("GET", f"/api/v1/monitor/messages?flow_id={flow}")]


@pytest.mark.core
@pytest.mark.patch(name="shared_queue")
@pytest.mark.parametrize("superuser", [False, True])
def test_queued_runs_execute_the_flow_as_it_was_accepted(rig, alice, gate, superuser):
    user, later = rig.admin if superuser else alice, rig.gates.new().open()
    flow = user.save(gated(rig, gate.open()))
    with queued(rig, flow):
        for number, canvas in enumerate((gated(rig, later), rig.canvas())):
            user.webhook(flow, json={"number": number}).raise_for_status()
            user.background(flow)
            edit(user, flow, canvas)
    assert rig.outcomes(flow) == ["completed"] * 4
    assert (len(gate.requests), len(later.requests)) == (2, 2)
    assert {"number": 0} in gate.requests and {"number": 1} in later.requests


@pytest.mark.core
def test_a_deleted_flow_a_disabled_user_and_a_withdrawn_right_stop_queued_runs(rig, alice, gate):
    demoted, disabled = rig.add_user(), rig.add_user()
    change(rig, demoted, is_superuser=True)
    own = rig.canvas()
    own.request(gate.open(), own.own_code("text = 'own'", own.add("ChatInput")))
    canvases = {alice: gated(rig, gate), disabled: gated(rig, gate), demoted: own}
    flows = {user: user.save(canvas) for user, canvas in canvases.items()}
    with queued(rig, *flows.values()):
        for user, flow in flows.items():
            user.webhook(flow, json={"a": 1}).raise_for_status()
            user.background(flow)
        alice.call("DELETE", f"/api/v1/flows/{flows[alice]}")
        change(rig, disabled, is_active=False)
        # The check must see the flow that would execute.
        edit(demoted, flows[demoted], saying(rig, "harmless"))
        change(rig, demoted, is_superuser=False)
    assert rig.outcomes(flows[disabled]) == rig.outcomes(flows[demoted]) == ["failed"] * 2
    wait_for(lambda: set(rig.statuses(flows[alice])) <= {"failed"}, "the deleted flow's runs")
    assert gate.requests == []


@pytest.mark.patch(name="waiting_triggers")
def test_a_disabled_users_trigger_refuses_events_and_keeps_the_accepted_ones(
    rig, alice, gate, since_1_13
):
    owner, later = rig.add_user(), rig.gates.new().open()
    flow, id_ = add_trigger(owner, gated(rig, gate.open(), "InboundWebhookTrigger"))
    trigger = f"/api/v1/triggers/{id_}"
    secret = owner.call("POST", f"{trigger}/signing-secret")["signing_secret"]
    owner.call("POST", f"{trigger}/enable")
    path = "/api/" + owner.call("GET", f"{trigger}/ingress")["ingress_url"].partition("/api/")[2]

    def deliver(number):
        now, body = str(int(time.time())), f'{{"number": {number}}}'
        signature = hmac.new(secret.encode(), f"v1:{now}:{body}".encode(), "sha256").hexdigest()
        headers = {"x-langflow-timestamp": now, "x-langflow-signature": f"v1={signature}"}
        return alice.send("POST", path, content=body, headers=headers).status_code

    with queued(rig, flow):
        # The trigger has one run at a time, so the second event has none yet.
        assert [deliver(1), deliver(2)] == [202] * 2
        wait_for(lambda: rig.statuses(flow), "the first event's run")
        edit(owner, flow, gated(rig, later, "InboundWebhookTrigger"))
        change(rig, owner, is_active=False)
        rig.database.sql("UPDATE trigger SET concurrency_limit = 2 WHERE id = %s", id_)
    refused = deliver(3)
    # Once a later event of another user has run, the dispatcher and the queue have passed these over.
    other, others = add_trigger(alice, gated(rig, rig.gates.new().open(), "ScheduleTrigger"))
    fire(alice, others)
    assert rig.outcomes(other) == ["completed"]
    assert (refused, rig.statuses(flow), gate.requests) == (404, ["queued"], [])

    change(rig, owner, is_active=True)
    gate.reached(2)
    assert (rig.outcomes(flow), later.requests) == (["completed"] * 2, [])
    assert sorted(each["payload"]["delivery"]["number"] for each in gate.requests) == [1, 2]


@pytest.mark.parametrize("table", ["trigger_event", "job"])
def test_an_event_that_is_claimed_as_its_owner_is_disabled_waits(rig, gate, table, since_1_13):
    owner, sql = rig.add_user(), rig.database.sql
    flow, trigger = add_trigger(owner, gated(rig, gate.open(), "ScheduleTrigger"))
    claimed = {
        "trigger_event": f"NEW.trigger_id = '{trigger}' AND NEW.state = 'claimed'",
        "job": f"NEW.flow_id = '{flow}' AND NEW.status = 'in_progress'",
    }[table]
    sql(DISABLING.format(user=owner.id, table=table, claimed=claimed))
    try:
        owner.call("POST", f"/api/v1/triggers/{trigger}/test", json={"payload": {"a": 1}})
        disabled = 'SELECT 1 FROM "user" WHERE id = %s AND NOT is_active'
        wait_for(lambda: sql(disabled, owner.id), "the claim")
        wait_for(lambda: not sql(f"SELECT 1 FROM {table} new WHERE {claimed}"), "the claim's end")
    finally:
        sql("DROP FUNCTION disable CASCADE")
    assert gate.requests == [] and rig.statuses(flow) == ["queued"] * (table == "job")
    change(rig, owner, is_active=True)
    gate.reached()
    assert rig.outcomes(flow) == ["completed"]


def test_a_disabled_users_schedule_catches_up_once(rig, alice, gate, since_1_13):
    owner, flows = rig.add_user(), {}
    # Half a day away, so no tick comes by itself.
    config = {"cron": f"0 {(time.gmtime().tm_hour + 12) % 24} * * *", "timezone": "UTC"}
    for user in (owner, alice):
        flows[user], trigger = add_trigger(user, gated(rig, gate.open(), "ScheduleTrigger"))
        user.call("PATCH", f"/api/v1/triggers/{trigger}", json={"config": config})
        user.call("POST", f"/api/v1/triggers/{trigger}/enable")
    both, sql = tuple(flows.values()), rig.database.sql
    planned = "SELECT 1 FROM trigger WHERE flow_id IN %s AND next_fire_at IS NOT NULL"
    wait_for(lambda: len(sql(planned, both)) == 2, "the schedules' next times")
    change(rig, owner, is_active=False)
    due = "UPDATE trigger SET next_fire_at = next_fire_at - interval '2 days' WHERE flow_id IN %s"
    sql(due, both)
    assert rig.outcomes(flows[alice]) == ["completed"]
    events = "SELECT 1 FROM trigger_event e JOIN trigger t ON t.id = trigger_id WHERE flow_id = %s"
    assert sql(events, flows[owner]) == []
    change(rig, owner, is_active=True)
    assert rig.outcomes(flows[owner]) == ["completed"]


def test_a_waiting_event_executes_the_flow_as_it_was_accepted(rig, alice, gate, since_1_13):
    flow, trigger = add_trigger(alice, gated(rig, gate.open(), "ScheduleTrigger"))
    later = rig.gates.new().open()
    with queued(rig, flow):
        fire(alice, trigger)
        waiting = alice.call("POST", f"/api/v1/triggers/{trigger}/test", json={"payload": {"a": 2}})
        edit(alice, flow, gated(rig, later, "ScheduleTrigger"))
    wait_for(lambda: event_of(alice, trigger, waiting["id"])["state"] == "completed", "the event")
    assert (len(gate.requests), later.requests) == (2, [])


@pytest.mark.slow
@pytest.mark.patch(name="kept_lost_runs")
def test_lost_runs_outlast_retention_and_are_retried_as_they_were_accepted(
    rig, node, alice, gate, since_1_13
):
    hook, ended = alice.save(gated(rig, gate)), alice.save(echo(rig))
    scheduled, trigger = add_trigger(alice, gated(rig, gate, "ScheduleTrigger"))
    alice.outcome(alice.background(ended))
    alice.webhook(hook, json={"order": 7}).raise_for_status()
    event = fire(alice, trigger)
    gate.reached(2)
    lose(rig, event["job_id"])

    def lost():
        jobs = [run["job"] for run in rig.runs("list")["lost"] if run["flow"] in (hook, scheduled)]
        return len(jobs) == 2 and jobs

    jobs = wait_for(lost, "both lost runs")
    wait_for(lambda: event_of(alice, trigger, event["id"])["state"] == "failed", "the event's end")
    edit(alice, hook, saying(rig, "edited"))
    rig.database.sql(AGE, [hook, scheduled, ended], trigger)
    # LangFlow's own first sweep comes five minutes after its start.
    argv = [node.venv / "bin/python", "-c", PURGE]
    done = subprocess.run(argv, env=node.environment, cwd=node.home, capture_output=True, text=True)
    assert (done.returncode, rig.statuses(ended)) == (0, []), done.stderr[-3000:]

    gate.open()
    assert rig.runs("retry", *jobs) == {"done": sorted(jobs), "refused": {}}
    assert rig.outcomes(hook) + rig.outcomes(scheduled) == ["completed"] * 2
    assert (len(gate.requests), gate.requests.count({"order": 7})) == (4, 2)


def test_a_retry_replaces_the_lost_attempts_messages(rig, alice, gate):
    canvas = rig.canvas()
    note = canvas.add("Memory", mode="Store", message="a note", session_id="notes")
    outputs = note["data"]["node"]["outputs"]
    outputs[:] = [outputs[0] | {"name": "stored_messages", "method": "store_message"}]
    question = canvas.add("ChatInput", sender_name=note)
    request = canvas.add(
        "APIRequest", url_input=gate.url, method="POST", timeout=600, curl_input=question
    )
    canvas.add("ChatOutput", input_value=request)
    flow = alice.save(canvas)
    job = alice.background(flow, "a question")
    gate.reached()
    lose(rig, job)
    gate.open()
    rig.runs("retry", job)
    assert alice.outcome(job)["status"] == "completed"
    texts = messages(alice, flow)
    assert (texts.count("a note"), texts.count("a question"), len(texts)) == (1, 1, 3)


@pytest.mark.patch(name="database_outages")
def test_a_message_whose_commit_was_not_confirmed_is_stored_once(rig, alice):
    flow, sql = alice.save(echo(rig)), rig.database.sql

    def configure(*settings):
        for setting in settings:
            # The checkpointer tells the others that there is a standby to wait for.
            for statement in (f"ALTER SYSTEM {setting}", "SELECT pg_reload_conf()", "CHECKPOINT"):
                sql(statement, url=rig.database.admin_url)

    disconnect = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query = 'COMMIT'"
    sql(WAITING_COMMIT)
    try:
        configure("SET synchronous_commit = local", "SET synchronous_standby_names = absent")
        job = alice.background(flow, "once")
        wait_for(lambda: sql(disconnect), "the waiting commit")
    finally:
        configure("RESET synchronous_standby_names", "RESET synchronous_commit")
        sql("DROP FUNCTION waiting CASCADE; DROP SEQUENCE commits")
    assert alice.outcome(job)["status"] == "completed"
    assert messages(alice, flow) == ["once"] * 2, "one question and one answer"
