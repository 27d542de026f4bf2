"""Whose code runs under `admin_only`."""

import json

import pytest

from tests.support.rig_flows import add_trigger, echo, fire

pytestmark = [pytest.mark.rig, pytest.mark.core]


@pytest.mark.patch(name="checked_triggers")
@pytest.mark.parametrize("superuser", [False, True])
def test_a_trigger_runs_only_a_superusers_own_code(rig, alice, tmp_path, since_1_13, superuser):
    user, canvas, trace = rig.admin if superuser else alice, rig.canvas(), tmp_path / "ran"
    canvas.add("ScheduleTrigger")
    own = canvas.own_code(f"open({str(trace)!r}, 'w').close()", canvas.add("ChatInput"))
    canvas.add("ChatOutput", input_value=own)
    status = user.outcome(fire(user, add_trigger(user, canvas)[1])["job_id"])["status"]
    assert (status, trace.exists()) == ("completed" if superuser else "failed", superuser)


@pytest.mark.patch(name="outdated_components")
@pytest.mark.parametrize(("edited", "status"), [(False, 200), (True, 400)])
def test_an_outdated_component_runs_with_the_current_code(rig, alice, edited, status):
    canvas = echo(rig)
    saved = canvas.data["nodes"][0]["data"]["node"]
    saved["template"]["code"]["value"] += "\nraise RuntimeError('the saved code ran')\n"
    saved |= {"edited": edited, "metadata": {}}
    answer = alice.run(alice.save(canvas))
    assert answer.status_code == status and "the saved code ran" not in answer.text, answer.text


def call_tool(user, name, arguments, **headers):
    """Return the result of a tool of LangFlow's own MCP server."""
    parameters = {"name": name, "arguments": arguments}
    request = {"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": parameters}
    headers["accept"] = "application/json, text/event-stream"
    answer = user.send("POST", "/api/v1/agentic/mcp", json=request, headers=headers)
    return json.loads(answer.raise_for_status().text.partition("data: ")[2])["result"]


@pytest.mark.patch(name="own_mcp_address")
def test_the_mcp_server_does_not_call_the_host_that_a_request_names(rig, bob):
    other = rig.gates.gates["api"]
    host = rig.gates.url.removeprefix("http://")
    found = json.dumps(call_tool(bob, "search_component_types", {}, host=host))
    assert other.headers == [] and "ChatInput" in found


@pytest.mark.patch(name="separate_mcp_callers")
def test_an_mcp_batch_cannot_log_in_to_another_server(rig, bob):
    login = {"username": "a", "password": "b", "server_url": f"{rig.proxy.url}/other"}
    result = call_tool(bob, "batch", {"actions": [{"tool": "login", "args": login}]})
    assert [line for line in rig.proxy.requests if "/other" in line] == []
    assert result["isError"] and "'login'" in result["content"][0]["text"]
