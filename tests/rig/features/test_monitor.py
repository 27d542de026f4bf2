"""What runs leave behind: messages, sessions, builds, transactions and traces."""

from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import asking, echo
from tests.support.rig_running import ask, build, history, publish, unique

MONITOR = "/api/v1/monitor"
MESSAGES, TRACES = f"{MONITOR}/messages", f"{MONITOR}/traces"


def test_only_their_owner_reads_edits_and_deletes_messages(rig, alice, bob):
    flow = alice.save(echo(rig))
    ask(alice, flow, "first")
    question, answer = (m["id"] for m in alice.call("GET", MESSAGES, params={"flow_id": flow}))
    assert history(bob, flow) == []
    assert question not in {message["id"] for message in bob.call("GET", MESSAGES)}
    assert bob.send("PUT", f"{MESSAGES}/{question}", json={"text": "Bob's"}).status_code == 404
    bob.send("DELETE", MESSAGES, json=[question, answer])
    alice.call("PUT", f"{MESSAGES}/{answer}", json={"text": "edited"})
    assert history(alice, flow) == ["first", "edited"]
    alice.call("DELETE", MESSAGES, json=[question])
    assert history(alice, flow) == ["edited"]


def test_only_their_owner_lists_renames_and_deletes_sessions(rig, alice, bob):
    flow = alice.save(echo(rig))
    old, second, third, new = (unique("chat") for _ in range(4))
    for session in (old, second, third):
        ask(alice, flow, session, session_id=session)

    def sessions(user):
        return set(user.call("GET", f"{MESSAGES}/sessions", params={"flow_id": flow}))

    rename = f"{MESSAGES}/session/{old}?new_session_id={new}"
    assert bob.send("PATCH", rename).status_code == 404
    bob.send("DELETE", f"{MESSAGES}/session/{second}")
    bob.send("DELETE", f"{MESSAGES}/sessions", json=[third])
    assert (sessions(alice), sessions(bob)) == ({old, second, third}, set())
    alice.call("PATCH", rename)
    alice.call("DELETE", f"{MESSAGES}/session/{second}")
    assert sessions(alice) == {new, third}
    alice.call("DELETE", f"{MESSAGES}/sessions", json=[third])
    assert history(alice, flow) == history(alice, flow, session_id=new) == [old] * 2


def test_a_user_keeps_their_own_chat_with_anothers_public_flow(rig, alice, bob):
    flow = publish(alice, alice.save(echo(rig)))
    shared, source = f"{MESSAGES}/shared", {"source_flow_id": flow}
    build(bob, flow, "Bob's question", session="chat", route="build_public_tmp")

    def texts(user):
        return [message["text"] for message in user.call("GET", shared, params=source)]

    assert (texts(bob), texts(alice), history(alice, flow)) == (["Bob's question"] * 2, [], [])
    edit = f"{shared}/{bob.call('GET', shared, params=source)[1]['id']}"
    assert alice.send("PUT", edit, params=source, json={"text": "Alice's"}).status_code == 404
    bob.call("PUT", edit, params=source, json={"text": "edited"})
    (session,) = bob.call("GET", f"{shared}/sessions", params=source)
    bob.call("PATCH", f"{shared}/session/{session}", params=source | {"new_session_id": "new"})
    assert bob.call("GET", f"{shared}/sessions", params=source) == ["new"]
    alice.send("DELETE", f"{shared}/session/new", params=source)
    assert texts(bob) == ["Bob's question", "edited"]
    bob.call("DELETE", f"{shared}/session/new", params=source)
    assert texts(bob) == []


def test_a_run_records_each_components_result_and_its_log(rig, alice, bob):
    flow = alice.save(echo(rig))
    alice.background(flow, "logged")
    builds, log = (f"{MONITOR}/{route}?flow_id={flow}" for route in ("builds", "transactions"))

    def built(user):
        return user.call("GET", builds)["vertex_builds"]

    def logged(user):
        return {entry["vertex_id"]: entry for entry in user.call("GET", log)["items"]}

    wait_for(lambda: len(built(alice)) == len(logged(alice)) == 2, "both components' records", 30)
    assert built(bob) == logged(bob) == {}
    bob.send("DELETE", builds)
    assert built(alice)["ChatOutput-1"][0]["data"]["results"]["message"]["text"] == "logged"
    assert "logged" in str(logged(alice)["ChatOutput-1"]["outputs"])
    alice.call("DELETE", builds)
    assert built(alice) == {}


def test_a_trace_shows_the_models_call_to_the_flows_owner(rig, alice, bob, model):
    flow = alice.save(asking(rig))
    for text in ("first", "second"):
        ask(alice, flow, text, session_id=text)

    def traces(user):
        found = user.call("GET", TRACES, params={"flow_id": flow})["traces"]
        return {trace["sessionId"]: f"{TRACES}/{trace['id']}" for trace in found}

    wait_for(lambda: len(traces(alice)) == 2, "both traces", 30)
    first = traces(alice)["first"]
    assert traces(bob) == {}
    for method, path in (("GET", first), ("DELETE", first), ("DELETE", f"{TRACES}?flow_id={flow}")):
        assert bob.send(method, path).status_code == 404
    trace = alice.call("GET", first)
    assert (trace["status"], trace["totalTokens"] > 0) == ("ok", True)
    assert "You said: first" in str(trace["spans"])
    alice.call("DELETE", first)
    assert list(traces(alice)) == ["second"]
    alice.call("DELETE", TRACES, params={"flow_id": flow})
    assert traces(alice) == {}


def test_a_superuser_sees_that_builds_use_the_shared_queue(rig, alice, admin):
    assert admin.call("GET", f"{MONITOR}/job_queue")["backend"] == "redis"
    assert alice.send("GET", f"{MONITOR}/job_queue").status_code == 403
