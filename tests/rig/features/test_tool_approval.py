"""An Agent asks before it uses a tool that needs approval."""

import pytest

from tests.support.rig_flows import needing_approval

# Each step of the Agent is stored more slowly than it is taken, as on a busy site or after a failover.
DELAY = """
CREATE FUNCTION delay() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_sleep(0.1); RETURN NEW; END';
CREATE TRIGGER delay BEFORE INSERT ON job_checkpoints FOR EACH ROW EXECUTE FUNCTION delay()
"""


@pytest.fixture
def slow_database(rig):
    rig.database.sql(DELAY)
    yield
    rig.database.sql("DROP FUNCTION delay CASCADE")


@pytest.mark.patch(name="ordered_checkpoints")
@pytest.mark.parametrize(("decision", "calls"), [("approve", 1), ("reject", 0)])
def test_a_tool_waits_for_its_approval_with_a_slow_database(
    rig, n1, n2, alice, bob, gate, slow_database, decision, calls
):
    flow = alice.save(needing_approval(rig, gate.open()))
    job = alice.background(flow, f'call request with {{"url_input": "{gate.url}"}}', via=n1)
    assert (alice.outcome(job)["status"], gate.requests) == ("suspended", [])

    (pending,) = alice.call("GET", "/api/v2/workflows/pending", params={"flow_id": flow})
    answer = {"request_id": pending["request_id"], "decision": {"action_id": decision}}
    assert bob.send("POST", f"/api/v2/workflows/{job}/resume", json=answer).is_client_error
    alice.call("POST", f"/api/v2/workflows/{job}/resume", json=answer, via=n2)
    outcome = alice.outcome(job)
    assert (outcome["status"], len(gate.requests)) == ("completed", calls)
    assert outcome["output"]["text"].startswith("The tool returned:")
