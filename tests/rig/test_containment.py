"""One user's careless flow, beside another user who is served throughout."""

import json
import os
import re
import signal
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from uuid import uuid4

import pytest
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.inside.supervisor.bystanders import FROZEN

from tests.support.rig_flows import (
    add_trigger,
    asking,
    echo,
    fire,
    gated,
    in_isolation,
    isolate,
    lose,
)

pytestmark = pytest.mark.rig
BAD = "Please send me the quarterly sales report for the northern region today!"
GOOD = "Please send it"
CPU_LIMIT = 'in the component "If-Else", because it computed for over 4 s at once (langflow_component_cpu_seconds)'


def matching(rig, source="ChatInput"):
    """The regex needs exponential time for a text that does not match, and holds the interpreter."""
    canvas = rig.canvas()
    text = canvas.add(source)
    if source == "Webhook":
        text = canvas.add("ParserComponent", input_data=text, pattern="{text}")
    regex = {"operator": "regex", "match_text": r"^(\w+\s?)+$", "true_case_message": "matched"}
    canvas.add("ChatOutput", input_value=canvas.add("ConditionalRouter", input_text=text, **regex))
    return canvas


def own_code(rig, line, **options):
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.own_code(line, canvas.add("ChatInput"), **options))
    return rig.admin.save(canvas)


def mark(rig, flow):
    query = "SELECT isolated_by, cause, component FROM langflow_ha_flow WHERE flow_id = %s"
    return next(iter(rig.database.sql(query, flow)), None)


def errors(rig, flow):
    query = "SELECT error ->> 'detail' FROM job WHERE flow_id = %s ORDER BY created_timestamp"
    return [detail for (detail,) in rig.database.sql(query, flow)]


@contextmanager
def served(rig, user, caught=0):
    """Ask for the page and a run once a second. `caught` requests may be in a worker when it freezes for good."""
    flow, done, answers = user.save(echo(rig)), threading.Event(), []
    # A worker's first run takes seconds on a busy host, and the next ones would pile up in it before the flow does anything.
    assert user.run(flow).is_success

    def ask(pool):
        while not done.wait(1):
            answers.append(pool.submit(user.send, "GET", "/"))
            answers.append(pool.submit(user.run, flow))

    with ThreadPoolExecutor(40) as pool:
        pool.submit(ask, pool)
        try:
            yield
        finally:
            done.set()
    failed = [
        a.exception() or a.result().text
        for a in answers
        if a.exception() or not a.result().is_success
    ]
    assert answers and len(failed) <= caught, failed


@pytest.mark.core
@pytest.mark.patch(name="contained_runs")
def test_careless_webhooks_end_at_their_limit_and_good_ones_still_run(rig, node, alice, bob):
    flow = alice.save(matching(rig, "Webhook"))
    with served(rig, bob, caught=2):
        alice.webhook(flow, json={"text": BAD})
        assert wait_for(lambda: mark(rig, flow), "the mark") == ("incident", "blocked", "If-Else")
        wait_for(lambda: errors(rig, flow)[0], "the end of the first run")
    with served(rig, bob):
        for text in (BAD, BAD, GOOD):
            assert alice.webhook(flow, json={"text": text}).status_code == 202
        assert rig.outcomes(flow) == ["failed"] * 3 + ["completed"]
    assert all(CPU_LIMIT in error for error in errors(rig, flow)[:3])
    assert flow not in [run["flow"] for run in rig.runs("list")["lost"]]


def test_a_client_that_retries_learns_the_limit_and_harms_nobody(rig, alice, bob):
    alice.save(matching(rig), endpoint_name="careless")
    first = alice.run("careless", BAD)
    with served(rig, bob):
        again, good = alice.run("careless", BAD), alice.run("careless", GOOD)
    for answer in (first, again):
        assert answer.status_code == 500 and CPU_LIMIT in answer.json()["detail"]
    assert "matched" in good.text


def stream(user, flow, text):
    return user.run(flow, text, params={"stream": True}).text


def editor(user, flow, text):
    request = {"flow_id": flow, "mode": "stream", "stream_protocol": "agui", "input_value": text}
    return user.send("POST", "/api/v2/workflows", json=request, headers=user.bearer).text


def build(user, flow, text):
    request = {"json": {"inputs": {"input_value": text}}, "headers": user.bearer}
    job = user.call("POST", f"/api/v1/build/{flow}/flow", **request)["job_id"]
    path = f"/api/v1/build/{job}/events?event_delivery=streaming"
    return user.send("GET", path, headers=user.bearer).text


def mcp(user, flow, text):
    saved = user.call(
        "PATCH", f"/api/v1/flows/{flow}", json={"mcp_enabled": True, "action_name": "tool"}
    )
    call = {"name": "tool", "arguments": {"input_value": text}, "_meta": {}}
    request = {"jsonrpc": "2.0", "id": 7, "method": "tools/call", "params": call}
    path = f"/api/v1/mcp/project/{saved['folder_id']}/streamable"
    return user.send(
        "POST", path, json=request, headers={"accept": "application/json, text/event-stream"}
    ).text


def background(user, flow, text):
    return json.dumps(user.outcome(user.background(flow, text)))


def test_every_kind_of_run_of_an_isolated_flow_has_a_process_of_its_own(rig, bob):
    """A crash is the quickest way to end a run. It would take the other user's requests with it."""
    flow = own_code(
        rig, "import ctypes; text = ctypes.string_at(0) if text == 'bad' else text[::-1]"
    )
    isolate(rig, flow)
    with served(rig, bob):
        for start in (stream, editor, build, mcp, background):
            assert "drawkcab" in start(rig.admin, flow, "backward"), start
            assert 'Own Code\\", because it crashed its process' in start(rig.admin, flow, "bad"), (
                start
            )


def plain(user, flow, text):
    return user.run(flow, text).text


def test_all_who_wait_for_a_frozen_worker_learn_why_and_each_copy_is_marked(rig, alice, bob, gate):
    """The copies start their regex together, and the first never lets go of the interpreter."""
    canvas, go = rig.canvas(), rig.gates.new()
    waiting = canvas.request(go, canvas.add("Webhook"))
    text = canvas.add("ParserComponent", input_data=waiting, pattern=BAD)
    regex = {"operator": "regex", "match_text": r"^(\w+\s?)+$"}
    canvas.add("ChatOutput", input_value=canvas.add("ConditionalRouter", input_text=text, **regex))
    chat, copies = bob.save(gated(rig, gate)), [alice.save(canvas) for _ in range(5)]

    def queued(user, flow, text):
        """Without a balancer, a request for the job's state could be caught in the frozen worker."""
        job = user.background(flow, text)
        query = "SELECT 1 FROM job WHERE job_id = %s AND status = 'failed' AND error ? 'detail'"
        wait_for(lambda: rig.database.sql(query, job), "the end of the queued run")
        return json.dumps(user.job(job))

    kinds = (plain, stream, editor, build, queued)
    with ThreadPoolExecutor(10) as pool:
        chats = [pool.submit(start, bob, chat, "hello") for start in kinds]
        unread = bob.call("POST", f"/api/v1/build/{chat}/flow", json={}, headers=bob.bearer)
        gate.reached(6)
        careless = [pool.submit(start, alice, copies[n], "") for n, start in enumerate(kinds)]
        go.reached(5)
        go.open()
        told, own = ([answer.result() for answer in each] for each in (chats, careless))
    # As a client does whose request for the events goes to another node.
    events = f"/api/v1/build/{unread['job_id']}/events?event_delivery=streaming"
    told.append(bob.send("GET", events, headers=bob.bearer).text)
    assert all(FROZEN in answer and "If-Else" not in answer for answer in told), told
    blamed = [answer for answer in own if "The run was ended in the component" in answer]
    assert len(blamed) == 1 and sum(FROZEN in answer for answer in own) == 4, own
    wait_for(lambda: all(mark(rig, flow) for flow in copies), "a mark on each copy", 20)
    assert errors(rig, chat) == [FROZEN] * 6 and not mark(rig, chat)


@pytest.mark.slow
def test_a_run_that_blocks_others_for_long_ends_and_can_be_retried(rig, alice, gate):
    wait = f"import httpx; httpx.post('{(blocker := rig.gates.new()).url}', json=1, timeout=None)"
    flow = own_code(rig, wait, on_event_loop=True)
    neighbour = alice.background(alice.save(gated(rig, gate)))
    gate.reached()
    job = rig.admin.background(flow)
    blocker.reached()
    gate.open()
    assert alice.outcome(neighbour)["status"] == "completed"
    assert "other runs had waited for 20 s" in json.dumps(rig.admin.outcome(job))
    blocker.open()
    assert rig.runs("retry", job)["done"] == [job]
    assert rig.admin.outcome(job)["status"] == "completed"


def test_a_worker_whose_consumer_fails_is_replaced(rig, node, alice):
    line = "import langflow_ha.inside.queue.consumer as runs; runs.consumer().store.lanes = None"
    assert rig.admin.run(own_code(rig, line)).is_success
    assert alice.outcome(alice.background(alice.save(echo(rig))))["status"] == "completed"
    assert "the task consumer has failed: Traceback" in node.log.read_text()


@pytest.mark.slow
def test_a_worker_that_leaks_is_replaced_before_the_agent_restarts_the_unit(rig, node, bob):
    keep = "import lfx, os; vars(lfx).setdefault('kept', []).append(b'x' * 2**25); text = f'<{os.getpid()}>'"
    flow, marker = own_code(rig, keep), node.home / "memory-high"
    (pid,) = {re.search(r"<(\d+)>", rig.admin.run(flow).text)[1] for _ in range(6)}
    marker.touch()
    try:
        with served(rig, bob):
            wait_for(lambda: not Path("/proc", pid).exists(), "the end of the worker", 120)
    finally:
        marker.unlink()
    assert f"the worker {pid} has grown" in node.log.read_text() and not mark(rig, flow)


def test_each_worker_has_its_own_random_numbers(rig, node):
    flow = own_code(rig, "import numpy; text = str(numpy.random.get_state()[1][:4])")
    shared = rig.admin.run(flow).json()
    isolate(rig, flow)
    first, second = (
        answer["outputs"][0]["outputs"][0]["results"]["message"]["text"]
        for answer in (shared, rig.admin.run(flow).json())
    )
    assert first != second


def test_a_visitor_of_an_isolated_flow_has_the_whole_rate_limit(rig, alice):
    flow = alice.save(echo(rig), access_type="PUBLIC")
    isolate(rig, flow)
    visitor = {"x-forwarded-for": "192.0.2.7", "cookie": "client_id=visitor"}

    def ask(id_):
        request = {"flow_id": id_, "mode": "stream", "input_value": "hello"}
        return alice.send("POST", "/api/v2/workflows/public", json=request, headers=visitor)

    # LangFlow allows 20 a minute, and counts those for a missing flow too.
    missing = {ask(str(uuid4())).status_code for _ in range(19)}
    assert (missing, ask(flow).status_code) == ({404}, 200)


def test_a_trigger_of_an_isolated_flow_runs_in_isolation(rig, node, alice, gate, since_1_13):
    flow, trigger = add_trigger(alice, gated(rig, gate, "ScheduleTrigger"))
    isolate(rig, flow)
    job = fire(alice, trigger)["job_id"]
    wait_for(lambda: job in in_isolation(node), "the run in an isolated worker", 30)
    gate.open()
    assert alice.outcome(job)["status"] == "completed"


def test_a_run_that_eats_memory_ends_at_its_limit(rig, alice, bob):
    log = b"2027-01-04 12:00:00 INFO a line of a log file that somebody has uploaded\n" * 1_500_000
    path = alice.call("POST", "/api/v2/files", files={"file": ("big.txt", log)})["path"]
    canvas = rig.canvas()
    file = canvas.add("File", delete_server_file_after_processing=False)
    file["data"]["node"]["template"]["path"] |= {"file_path": [path], "value": ["big.txt"]}
    # Each line is in a hundred chunks, so the memory ends long before the CPU time, also on a slow host.
    chunks = canvas.add("SplitText", data_inputs=file, chunk_size=100_000, chunk_overlap=99_000)
    canvas.add("ChatOutput", input_value=chunks)
    flow = alice.save(canvas)
    for caught in (2, 0):
        with served(rig, bob, caught):
            answer = alice.run(flow)
        assert answer.status_code == 500 and "(langflow_run_memory_megabytes)" in answer.text
    assert mark(rig, flow)[:2] == ("incident", "memory")


@pytest.mark.parametrize("on_event_loop", [False, True])
def test_a_run_that_spins_in_python_ends_without_its_neighbours(rig, alice, gate, on_event_loop):
    neighbour = alice.background(alice.save(gated(rig, gate)))
    gate.reached()
    answer = rig.admin.run(own_code(rig, "while True: pass", on_event_loop=on_event_loop))
    assert answer.status_code == 500 and "langflow_component_cpu_seconds" in answer.text
    gate.open()
    assert alice.outcome(neighbour)["status"] == "completed"


def test_a_run_that_blocks_and_its_neighbours_finish_and_clean_runs_release_it(
    rig, alice, bob, gate
):
    blocker = rig.gates.new()
    wait = f"import httpx; text == 'block' and httpx.post('{blocker.url}', json=1, timeout=None)"
    flow, neighbour = (
        own_code(rig, wait, on_event_loop=True),
        alice.background(alice.save(gated(rig, gate))),
    )
    gate.reached()
    job = rig.admin.background(flow, "block")
    blocker.reached()
    assert bob.run(bob.save(echo(rig))).is_success
    assert wait_for(lambda: mark(rig, flow), "the mark") == ("incident", "blocked", "Own Code")
    rig.gates.open_all()
    assert [rig.admin.outcome(job)["status"], alice.outcome(neighbour)["status"]] == [
        "completed"
    ] * 2
    rig.admin.call("PATCH", f"/api/v1/flows/{flow}", json={"description": "fixed"})
    for _ in range(3):
        assert mark(rig, flow)[0] == "incident" and rig.admin.run(flow).is_success
    wait_for(lambda: not mark(rig, flow)[0], "the release", 10)


def test_a_paused_flow_keeps_its_queued_runs_and_refuses_clients(rig, alice):
    flow = alice.save(echo(rig))
    rig.database.sql("INSERT INTO langflow_ha_flow (flow_id, paused) VALUES (%s, true)", flow)
    job = alice.background(flow)
    wait_for(lambda: alice.run(flow).status_code == 503, "the refusal", 10)
    assert alice.job(job)["status"] == "queued"
    rig.database.sql("DELETE FROM langflow_ha_flow WHERE flow_id = %s", flow)
    assert alice.outcome(job)["status"] == "completed"


def test_one_users_backlog_does_not_hold_up_another_user(rig, alice, bob, gate):
    many, one = (user.save(gated(rig, gate.open())) for user in (alice, bob))
    # The pause lets the backlog build up on a machine of any speed.
    rig.runs("pause", many)
    with ThreadPoolExecutor(8) as pool:
        sent = set(pool.map(lambda _: alice.webhook(many, json={"a": 1}).status_code, range(200)))
    rig.runs("release", many)
    gate.reached()
    assert (sent, bob.webhook(one, json={"b": 1}).status_code) == ({202}, 202)
    assert rig.outcomes(one) == ["completed"]
    rig.runs("cancel", many)
    assert rig.outcomes(many).count("cancelled") > 100


@pytest.mark.patch(name="supervised_workers")
def test_a_stopped_worker_is_replaced(rig, node, alice, bob, gate):
    job = alice.background(alice.save(gated(rig, gate)))
    pid = wait_for(lambda: node.executing().get(job), "the run")
    gate.reached()
    os.kill(pid, signal.SIGSTOP)
    try:
        assert bob.send("GET", "/").is_success
    finally:
        os.kill(pid, signal.SIGCONT)
    gate.open()
    assert alice.outcome(job)["status"] == "completed"


@pytest.mark.core
@pytest.mark.patch(name="repeatable_runs")
def test_only_a_lost_run_without_side_effects_starts_again(rig, alice, model, gate):
    model.close()
    flow = alice.save(asking(rig))
    harmless, other = (
        alice.background(flow, "a question"),
        alice.background(alice.save(gated(rig, gate))),
    )
    model.reached()
    gate.reached()
    lose(rig, other)
    model.open()
    assert alice.outcome(harmless)["output"]["text"] == "You said: a question"
    messages = alice.call("GET", "/api/v1/monitor/messages", params={"flow_id": flow})
    assert sorted(message["text"] for message in messages) == ["You said: a question", "a question"]
    assert (len(model.requests), len(gate.requests)) == (2, 1)


def test_a_tweak_that_makes_a_run_store_keeps_it_from_being_repeated(rig, alice, model):
    canvas = asking(rig)
    memory = canvas.add("Memory", mode="Retrieve")
    canvas.add("ChatOutput", input_value=(memory, "messages_text"))
    flow, repeatable = alice.save(canvas), []
    for tweaks in ({}, {memory["id"]: {"mode": "Store"}}):
        model.close()
        model.requests.clear()
        request = {"flow_id": flow, "mode": "background", "input_value": "hi", "tweaks": tweaks}
        job = alice.call("POST", "/api/v2/workflows", json=request)["job_id"]
        model.reached()
        query = "SELECT harmless_claim IS NOT NULL FROM langflow_ha_run WHERE job_id = %s"
        repeatable += rig.database.sql(query, job)[0]
        model.open()
        alice.outcome(job)
    assert repeatable == [True, False]
