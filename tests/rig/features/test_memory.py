"""Memory bases, which take in a flow's chats."""

import json

import pytest
from langflow_ha.dev.rig.flows import EMBEDDINGS
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import echo
from tests.support.rig_running import ask, build, last_message, prompts, unique

MEMORIES = "/api/v1/memories"
FACT = "My dog is called Pixel."


def create(user, flow, **fields):
    (model,) = EMBEDDINGS
    request = {"embedding_provider": model["provider"], "embedding_model": model["name"]}
    request |= {"name": unique("memory"), "flow_id": flow} | fields
    return f"{MEMORIES}/{user.call('POST', MEMORIES, json=request)['id']}"


def taken_in(user, memory):
    messages = user.call("GET", f"{memory}/messages")["items"]
    return [message["text"] for message in messages if message["ingested_at"]]


def ingestions(rig, flow):
    """Wait for a flow's first ingestion and for the end of all, and return their statuses."""
    query = "SELECT status FROM job WHERE flow_id = %s AND type = 'ingestion'"
    wait_for(lambda: rig.database.sql(query, flow), "an ingestion", 30)
    rig.outcomes(flow)
    return [status for (status,) in rig.database.sql(query, flow)]


def test_memory_chatbot_finds_what_was_said_in_another_chat(rig, alice, model):
    name = unique("memory")
    flow = alice.starter("Memory Chatbot", memory_base=name, filter_by_session=False)
    memory = create(alice, flow, name=name, threshold=1)
    build(alice, flow, FACT, session=unique("chat"))
    assert ingestions(rig, flow) == ["completed"]
    assert FACT in taken_in(alice, memory)
    model.requests.clear()
    question = 'call retrieve with {"search_query": "dog"}'
    assert "The tool returned" in last_message(build(alice, flow, question, session=unique("chat")))
    asked, answered = prompts(model)
    assert (FACT in asked, FACT in answered) == (False, True)


@pytest.mark.kit
def test_a_memory_base_takes_in_a_chat_on_request(rig, alice, model):
    flow, chat = alice.save(echo(rig)), unique("chat")
    memory = create(alice, flow)
    ask(alice, flow, FACT, session_id=chat)

    def waiting():
        sessions = alice.call("GET", f"{memory}/sessions")["items"]
        return [session["session_id"] for session in sessions if session["pending_count"]]

    assert wait_for(waiting, "the chat's session") == [chat]
    assert taken_in(alice, memory) == []
    alice.call("POST", f"{memory}/flush", json={"session_id": chat})
    assert ingestions(rig, flow) == ["completed"]
    assert (taken_in(alice, memory), waiting()) == ([FACT] * 2, [])
    assert alice.call("GET", f"{memory}/mismatch") == {"mismatch_detected": False}

    model.requests.clear()
    assert len(alice.call("POST", f"{memory}/regenerate")["job_ids"]) == 1
    assert ingestions(rig, flow) == ["completed"] * 2
    assert FACT in json.dumps(model.requests)

    alice.call("DELETE", f"/api/v1/monitor/messages/session/{chat}")
    assert taken_in(alice, memory) == []


@pytest.mark.patch(name="memory_locks")
def test_a_memory_base_takes_in_each_turn_of_a_chat_on_either_node(rig, alice, model):
    flow = alice.save(echo(rig))
    memory, said = create(alice, flow, threshold=1), []
    for node in rig.nodes * 2:
        said.append(unique("turn"))
        alice.run(flow, said[-1], via=node).raise_for_status()
        wait_for(lambda: said[-1] in taken_in(alice, memory), "the turn's ingestion", 30)
    assert sorted(taken_in(alice, memory)) == sorted(said * 2)


def test_only_its_owner_sees_changes_and_deletes_a_memory_base(rig, alice, bob, model):
    flow = alice.save(echo(rig))
    memory = create(alice, flow)
    for method, rest in (
        *(("GET", rest) for rest in ("", "/sessions", "/messages", "/mismatch")),
        *(("POST", rest) for rest in ("/flush", "/regenerate")),
        ("PATCH", ""),
        ("DELETE", ""),
    ):
        request = {"session_id": "chat", "threshold": 1}
        assert bob.send(method, memory + rest, json=request).status_code == 404
    with pytest.raises(RuntimeError, match="404"):
        create(bob, flow)
    alice.call("PATCH", memory, json={"name": "renamed"})
    found = alice.call("GET", memory)
    assert (found["name"], found["threshold"], found["backend_type"]) == ("renamed", 50, "postgres")

    def listed(user):
        return [each["name"] for each in user.call("GET", f"{MEMORIES}?flow_id={flow}")["items"]]

    assert (listed(alice), listed(bob)) == (["renamed"], [])
    alice.call("DELETE", memory)
    assert listed(alice) == []
