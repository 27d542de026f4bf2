"""A node with object storage, an outbound proxy, PgBouncer's settings and a time limit for v1 runs."""

import shutil
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import echo, gated, in_isolation, isolate
from tests.support.rig_special import DEADLINE_SECONDS

pytestmark = pytest.mark.rig


@pytest.fixture(autouse=True)
def _alone(special):
    if special.old:
        special.old.remove()


def text_of(user, flow, text="hello"):
    """Run a flow in the background, where the node has no time limit."""
    outcome = user.outcome(user.background(flow, text))
    assert outcome["status"] == "completed", outcome
    return outcome["output"]["text"]


def printing(canvas, source):
    canvas.add("ChatOutput", input_value=source)
    return canvas


@pytest.mark.core
@pytest.mark.patch(name="no_version_check")
def test_a_start_does_not_contact_the_internet(special):
    wait_for(lambda: "Open Langflow" in special.node.log.read_text(), "the banner", 30)
    assert [line for line in special.rig.proxy.requests if line.startswith("CONNECT")] == []


@pytest.mark.core
@pytest.mark.patch(name="private_storage_keys")
def test_the_file_storage_has_its_keys_and_flows_do_not(special):
    admin = special.rig.admin
    file = special.user.call("POST", "/api/v2/files", files={"file": ("a.txt", b"stored")})
    assert special.bucket.objects[f"files/{file['path']}"] == b"stored"
    canvas = special.rig.canvas()
    line = "import boto3; text = f'keys: {boto3.Session().get_credentials()}'"
    flow = admin.save(printing(canvas, canvas.own_code(line, canvas.add("ChatInput"))))
    assert "keys: None" in text_of(admin, flow)


@pytest.mark.core
@pytest.mark.patch(name="outbound_proxy")
def test_a_request_with_a_pinned_address_uses_the_proxy(special):
    # LangFlow pins only names. This one is the proxy's own address, 127.0.0.2, and needs no DNS.
    url = f"http://127.2:{special.rig.proxy.server_port}/pinned"
    canvas = special.rig.canvas()
    printing(canvas, canvas.add("URLComponent", urls=[url]))
    special.user.outcome(special.user.background(special.user.save(canvas)))
    assert [line for line in special.rig.proxy.requests if "pinned" in line] == [f"GET {url}"]


@pytest.mark.core
@pytest.mark.patch(name="shared_files")
def test_an_append_continues_a_file_that_is_not_on_this_node(special):
    user, canvas = special.user, special.rig.canvas()
    settings = {"file_name": "log", "append_mode": True, "local_format": "txt"}
    printing(canvas, canvas.add("SaveToFile", input=canvas.add("ChatInput"), **settings))
    flow = user.save(canvas)
    for line in ("one", "two"):
        text_of(user, flow, line)
        for folder in Path(special.node.environment["LANGFLOW_CONFIG_DIR"]).glob(f"*{user.id}"):
            shutil.rmtree(folder)
    (last,) = (file for file in user.call("GET", "/api/v2/files") if file["name"] == "log (1)")
    assert user.send("GET", f"/api/v2/files/{last['id']}").text.split() == ["one", "two"]


@pytest.mark.patch(name="side_pools")
def test_behind_pgbouncer_the_record_writer_keeps_no_connection(special):
    sql, flow = special.rig.database.sql, special.user.save(echo(special.rig))
    sql("""
        CREATE TABLE writer (pid int);
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN INSERT INTO writer VALUES (pg_backend_pid()); RETURN NULL; END';
        CREATE TRIGGER note AFTER INSERT ON transaction EXECUTE FUNCTION note()""")
    text_of(special.user, flow)
    wait_for(lambda: sql("SELECT pid FROM writer"), "the records", 20)
    connected = "SELECT pid FROM writer JOIN pg_stat_activity USING (pid)"
    wait_for(lambda: not sql(connected), "the end of the writer's connection", 5)


@pytest.mark.patch(name="run_deadline")
def test_a_v1_run_ends_at_its_deadline(special):
    flow = special.user.save(gated(special.rig, special.rig.gates.new()))
    began = time.monotonic()
    answer = special.user.run(flow, timeout=DEADLINE_SECONDS + 10)
    assert answer.status_code == 500 and time.monotonic() - began >= DEADLINE_SECONDS
    assert f"time limit of {DEADLINE_SECONDS} s" in answer.text


def test_without_valkey_a_build_of_an_isolated_flow_has_its_events(special):
    rig, user, gate = special.rig, special.user, special.rig.gates.new()
    flow = user.save(gated(rig, gate))
    isolate(rig, flow, via=special.node)
    job = user.call("POST", f"/api/v1/build/{flow}/flow", json={}, headers=user.bearer)["job_id"]
    gate.reached()
    wait_for(lambda: in_isolation(special.node), "the run in an isolated worker", 10)
    gate.open()
    events = user.send(
        "GET", f"/api/v1/build/{job}/events?event_delivery=streaming", headers=user.bearer
    )
    assert events.text.count('"event": "end_vertex"') == 3


# The last test, because it leaves the node stopped. Other files that use `special` must sort before this one.
@pytest.mark.core
@pytest.mark.patch(name="graceful_stop")
def test_a_stop_waits_for_a_run_without_a_client(special):
    rig, gate = special.rig, special.rig.gates.new()
    flow = special.user.save(gated(rig, gate))
    special.user.background(flow)
    gate.reached()
    with ThreadPoolExecutor() as pool:
        stopping = pool.submit(special.node.stop)
        time.sleep(3)
        waited = not stopping.done()
        gate.open()
    assert (waited, rig.statuses(flow), len(gate.requests)) == (True, ["completed"], 1)
