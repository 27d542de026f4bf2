"""Builds, as the editor, its playground and the public playground make them."""

import base64
import uuid

import httpx
import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support.rig_flows import asking, echo
from tests.support.rig_running import (
    build,
    events,
    history,
    last_message,
    of_kind,
    prompts,
    publish,
    start_build,
    two_steps,
)

PUBLIC = "build_public_tmp"
PIXEL = (
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAAAAAA6fptVAAAACklEQVR4nGNgAAAAAgABSK+kcQAAAABJRU5ErkJggg=="
)


@pytest.fixture
def visitor():
    cookies = {"client_id": str(uuid.uuid4())}
    with httpx.Client(timeout=180, trust_env=False, cookies=cookies) as http:
        yield http


def test_a_builds_events_come_from_the_other_node_and_only_to_its_owner(rig, alice, bob, model):
    flow = alice.save(asking(rig, stream=True))
    job = start_build(alice, flow, "one two three")
    path = f"/api/v1/build/{job}/events"
    found = events(alice.send("GET", path).text)
    assert "".join(token["chunk"] for token in of_kind(found, "token")) == "You said: one two three"
    assert [vertex["build_data"]["valid"] for vertex in of_kind(found, "end_vertex")] == [True] * 3
    assert found[-1]["event"] == "end"
    assert bob.send("GET", path).status_code == 404
    assert bob.send("POST", f"/api/v1/build/{flow}/flow", json={}).status_code == 404
    assert history(alice, flow) == ["one two three", "You said: one two three"]


def test_a_build_can_answer_with_its_events_at_once(rig, alice):
    path = f"/api/v1/build/{alice.save(echo(rig))}/flow?event_delivery=direct"
    answer = alice.send("POST", path, json={"inputs": {"input_value": "direct"}})
    assert last_message(events(answer.text)) == "direct"


def test_polling_gets_each_event_once(rig, alice, n2):
    job, found = start_build(alice, alice.save(echo(rig)), "polled"), []
    path = f"/api/v1/build/{job}/events?event_delivery=polling"

    def ended():
        # The cookie keeps a browser's builds on one node.
        found.extend(events(alice.send("GET", path, via=n2).raise_for_status().text))
        return of_kind(found, "end")

    wait_for(ended, "the build's last event")
    assert [message["text"] for message in of_kind(found, "add_message")] == ["polled"] * 2


def test_the_editor_builds_unsaved_changes_up_to_one_component(rig, alice, gate):
    flow = alice.save(echo(rig))
    unsaved = two_steps(rig, gate.open(), later := rig.gates.new().open())
    path = f"/api/v1/build/{flow}/flow?event_delivery=direct&stop_component_id=APIRequest-1"
    request = {"data": unsaved.data}
    built = of_kind(events(alice.send("POST", path, json=request).text), "end_vertex")
    assert [vertex["build_data"]["id"] for vertex in built] == ["Webhook-0", "APIRequest-1"]
    assert (len(gate.requests), later.requests) == (1, [])


@pytest.mark.kit
def test_a_build_is_cancelled_from_the_other_node_and_only_by_its_owner(
    rig, alice, bob, gate, n1, n2
):
    flow = alice.save(two_steps(rig, gate, later := rig.gates.new().open()))
    job = alice.call("POST", f"/api/v1/build/{flow}/flow", json={}, via=n1)["job_id"]
    gate.reached()
    path = f"/api/v1/build/{job}/cancel"
    assert bob.send("POST", path).status_code == 404
    assert rig.statuses(flow) == ["in_progress"]
    assert alice.call("POST", path, via=n2)["success"]
    assert rig.outcomes(flow) != ["completed"]
    gate.open()
    assert later.requests == []


@pytest.mark.kit
def test_the_job_of_every_cancelled_build_ends(rig, alice, gate, n1, n2):
    """About every second one is cancelled again while it handles the first cancellation."""
    flow = alice.save(two_steps(rig, gate, rig.gates.new()))
    for count in range(1, 9):
        job = alice.call("POST", f"/api/v1/build/{flow}/flow", json={}, via=n1)["job_id"]
        gate.reached(count)
        alice.call("POST", f"/api/v1/build/{job}/cancel", via=n2)
    assert rig.outcomes(flow, 30) == ["failed"] * 8


def test_a_flow_is_built_one_component_at_a_time(rig, alice, bob, model, n2):
    # The cookie keeps a browser's builds on one node.
    flow, pinned = alice.save(asking(rig, stream=True)), {"via": n2}
    path, request = f"/api/v1/build/{flow}", {"inputs": {"input_value": "step by step"}}
    ready = alice.call("POST", f"{path}/vertices", **pinned)["ids"]
    for vertex in ("ChatInput-0", "LanguageModelComponent-1", "ChatOutput-2"):
        assert ready == [vertex]
        built = alice.call("POST", f"{path}/vertices/{vertex}", json=request, **pinned)
        ready = built["next_vertices_ids"]
    assert built["data"]["results"]["message"]["text"] == "You said: step by step"
    # The answer came whole, so nothing is left to stream.
    stream = events(alice.send("GET", f"{path}/ChatOutput-2/stream", **pinned).text)
    assert stream[-1] == {"message": "Stream closed"}
    for method, rest in (
        ("POST", "vertices"),
        ("POST", "vertices/ChatOutput-2"),
        ("GET", "ChatOutput-2/stream"),
    ):
        assert bob.send(method, f"{path}/{rest}", **pinned).status_code == 404


def test_a_chats_attachments_reach_the_model(rig, alice, bob, model):
    flow = alice.save(asking(rig))
    files = [
        alice.call("POST", f"/api/v1/files/upload/{flow}", files={"file": file})["file_path"]
        for file in (("note.txt", b"The code is 4711."), ("dot.png", base64.b64decode(PIXEL)))
    ]
    assert last_message(build(alice, flow, "Read this", files=files)).startswith("You said:")
    (prompt,) = prompts(model)
    assert "The code is 4711." in prompt
    assert f"data:image/png;base64,{PIXEL}" in prompt
    model.requests.clear()
    request = {"inputs": {"input_value": "Read this"}, "files": files}
    path = f"/api/v1/build/{bob.save(asking(rig))}/flow?event_delivery=direct"
    built = of_kind(events(bob.send("POST", path, json=request).text), "end_vertex")
    assert ([vertex["build_data"]["valid"] for vertex in built], model.requests) == ([False], [])


def test_a_visitor_chats_with_a_flow_only_while_it_is_public(rig, alice, visitor, n1, n2):
    flow = alice.save(echo(rig))
    start = f"{n1.url}/api/v1/{PUBLIC}/{flow}/flow"
    request = {"inputs": {"input_value": "a visitor's question"}}
    assert visitor.post(start, json=request).status_code in (403, 404)
    publish(alice, flow)
    job = visitor.post(start, json=request).raise_for_status().json()["job_id"]
    answer = visitor.get(f"{n2.url}/api/v1/{PUBLIC}/{job}/events")
    assert last_message(events(answer.text)) == "a visitor's question"
    assert history(alice, flow) == []
    alice.call("PATCH", f"/api/v1/flows/{flow}", json={"access_type": "PRIVATE"}, via=n2)
    assert visitor.post(start, json=request).status_code in (403, 404)


def test_a_visitor_cancels_their_own_build_and_no_private_one(rig, alice, gate, visitor):
    flow = publish(alice, alice.save(two_steps(rig, gate, later := rig.gates.new().open())))
    first, second = (f"{node.url}/api/v1/{PUBLIC}" for node in rig.nodes)
    job = visitor.post(f"{first}/{flow}/flow", json={}).raise_for_status().json()["job_id"]
    private = start_build(alice, flow, "private")
    gate.reached(2)
    assert visitor.get(f"{second}/{private}/events").status_code == 404
    assert visitor.post(f"{second}/{private}/cancel").status_code == 404
    with visitor.stream("GET", f"{first}/{job}/events") as stream:
        assert visitor.post(f"{second}/{job}/cancel").json()["success"]
        # The stream ends when the build has stopped.
        stream.raise_for_status().read()
    gate.open()
    assert events(alice.send("GET", f"/api/v1/build/{private}/events").text)[-1]["event"] == "end"
    assert len(later.requests) == 1
