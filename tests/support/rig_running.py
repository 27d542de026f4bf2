"""What the feature tests share to run flows and read their answers."""

import json
import uuid


def unique(prefix):
    return f"{prefix}_{uuid.uuid4().hex[:8]}"


def events(text):
    """Return the JSON objects of a stream, whether of JSON lines or of server-sent events."""
    lines = (line.removeprefix("data:").strip() for line in text.splitlines())
    return [json.loads(line) for line in lines if line.startswith("{")]


def of_kind(found, kind):
    return [event["data"] for event in found if event.get("event") == kind]


def last_message(found):
    assert not of_kind(found, "error")
    return of_kind(found, "add_message")[-1]["text"]


def text_of(result):
    """Return the chat output of a v1 run."""
    return result["outputs"][0]["outputs"][0]["results"]["message"]["text"]


def ask(user, flow, text, **fields):
    return text_of(user.call("POST", f"/api/v1/run/{flow}", json={"input_value": text, **fields}))


def start_build(user, flow, text, session=None, route="build", **fields):
    request = {"inputs": {"input_value": text, "session": session}, **fields}
    return user.call("POST", f"/api/v1/{route}/{flow}/flow", json=request)["job_id"]


def build(user, flow, text, session=None, route="build", **fields):
    """Run a flow as the playground does, and return its events."""
    job = start_build(user, flow, text, session, route, **fields)
    return events(user.send("GET", f"/api/v1/{route}/{job}/events").raise_for_status().text)


def history(user, flow, **filters):
    messages = user.call("GET", "/api/v1/monitor/messages", params={"flow_id": flow, **filters})
    return [message["text"] for message in messages]


def publish(user, flow):
    user.call("PATCH", f"/api/v1/flows/{flow}", json={"access_type": "PUBLIC"})
    return flow


def two_steps(rig, first, second):
    """A flow that posts to one gate and then to another, so a test can tell whether it went on."""
    canvas = rig.canvas()
    request = canvas.request(second, canvas.request(first, canvas.add("Webhook")))
    canvas.add("ChatOutput", input_value=request)
    return canvas


def prompts(model):
    """Return the text of each chat request that reached the model."""
    chats = (request["messages"] for request in model.requests if "messages" in request)
    return [json.dumps(messages, ensure_ascii=False) for messages in chats]
