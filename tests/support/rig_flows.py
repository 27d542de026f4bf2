"""Flows of stock components for the rig's tests."""

import json
import time

from langflow_ha.dev.rig.flows import MODEL
from langflow_ha.dev.rig.processes import wait_for


def echo(rig):
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("ChatInput"))
    return canvas


def saying(rig, text):
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("TextInput", input_value=text))
    return canvas


def with_variable(rig, name):
    """A flow that says the value of a variable."""
    canvas = saying(rig, name)
    canvas.data["nodes"][0]["data"]["node"]["template"]["input_value"]["load_from_db"] = True
    return canvas


def said(answer):
    """Return the text of a v1 run's answer."""
    assert answer.is_success, answer.text
    return answer.json()["outputs"][0]["outputs"][0]["results"]["message"]["text"]


def gated(rig, gate, source="Webhook"):
    """A flow that posts its input to a gate."""
    canvas = rig.canvas()
    request = canvas.request(gate, canvas.add(source))
    canvas.add("ChatOutput", input_value=request)
    return canvas


def failing(rig, source="Webhook"):
    canvas = rig.canvas()
    request = canvas.add("APIRequest", body=canvas.add(source), url_input="no address")
    canvas.add("ChatOutput", input_value=request)
    return canvas


def asking(rig, kind="LanguageModelComponent", **values):
    canvas = rig.canvas()
    answer = canvas.add(kind, input_value=canvas.add("ChatInput"), model=MODEL, **values)
    canvas.add("ChatOutput", input_value=answer)
    return canvas


def needing_approval(rig, gate):
    """An Agent whose tool `request` posts to a gate, once a person has approved."""
    canvas = rig.canvas()
    tool = canvas.add("APIRequest", url_input=gate.url, method="POST", timeout=600)
    node = tool["data"]["node"]
    node["tool_mode"] = True
    toolset = {"name": "component_as_tool", "method": "to_toolkit", "types": ["Tool"]}
    node["outputs"] = [node["outputs"][0] | toolset | {"selected": "Tool"}]
    action = {"name": "request", "description": "d", "tags": ["make_api_request"], "status": True}
    actions = [action | {"approval_actions": ["approve", "reject"]}]
    node["template"]["tools_metadata"] = {
        "name": "tools_metadata",
        "type": "tools",
        "show": True,
        "value": actions,
    }
    node["template"]["body"]["value"] = [{"key": "a", "value": "b"}]
    agent = canvas.add(
        "Agent", input_value=canvas.add("ChatInput"), model=MODEL, tools=tool, n_messages=0
    )
    canvas.add("ChatOutput", input_value=agent)
    return canvas


def add_trigger(user, canvas):
    """Save a flow whose first node is a trigger, and return the IDs of the flow and the trigger."""
    flow = user.save(canvas)
    (trigger,) = user.call("GET", "/api/v1/triggers", params={"flow_id": flow})
    return flow, trigger["id"]


def fire(user, trigger, payload=None):
    """Send a test event, and return it once it has a job."""
    request = {"payload": payload or {"a": 1}}
    event = user.call("POST", f"/api/v1/triggers/{trigger}/test", json=request)
    return wait_for(
        lambda: (found := event_of(user, trigger, event["id"]))["job_id"] and found, "the dispatch"
    )


def event_of(user, trigger, id_):
    return next(e for e in user.call("GET", f"/api/v1/triggers/{trigger}/events") if e["id"] == id_)


def isolate(rig, flow, via=None):
    """Workers read the marks once a second."""
    rig.runs("isolate", flow, via=via)
    time.sleep(1.5)


def in_isolation(node):
    """Return the jobs that execute outside the node's shared workers."""
    shared = json.loads((node.runtime / "status.json").read_text())["shared"]
    return [job for job, pid in node.executing().items() if pid not in shared]


def lose(rig, job):
    """Kill a run's worker, and wait until the run is listed as lost and the node serves again."""
    rig.nodes[0].kill_worker_of(job)
    wait_for(lambda: job in [run["job"] for run in rig.runs("list")["lost"]], "the lost run")
    rig.nodes[0].ready()
