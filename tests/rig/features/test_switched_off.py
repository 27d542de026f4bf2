"""The ways to run a flow that are off by default: each refuses a valid request, and runs nothing."""

from tests.support.rig_flows import echo
from tests.support.rig_running import history


def test_the_assistant_and_its_runs_are_off_also_for_a_superuser(since_1_13, rig, admin):
    flow = admin.save(echo(rig))
    assert admin.call("GET", "/api/v1/agentic/check-config")["enabled"] is False
    request = {"flow_id": flow, "input_value": "hello", "instruction": "hello"}
    for method, path in (
        ("POST", "agentic/assist"),
        ("POST", "agentic/assist/stream"),
        ("POST", "agentic/assist/run"),
        ("POST", "agentic/execute/LangflowAssistant"),
        ("POST", "agentic/sessions/reset"),
        ("GET", "agentic/files?path=note.txt"),
        ("POST", f"run/session/{flow}"),
    ):
        answer = admin.send(method, f"/api/v1/{path}", json=request, headers=admin.bearer)
        assert (answer.status_code, "is not available" in answer.text) == (404, True), path
    assert history(admin, flow) == []


def test_a2a_is_off_also_for_a_flow_that_offers_it(rig, alice):
    flow = alice.save(echo(rig), flow_type="agent", a2a_enabled=True)
    assert alice.call("GET", f"/api/v1/flows/{flow}")["a2a_enabled"]
    message = {"messageId": "1", "role": "user", "parts": [{"kind": "text", "text": "hello"}]}
    request = {"jsonrpc": "2.0", "id": 1, "method": "message/send", "params": {"message": message}}
    assert alice.send("POST", f"/api/v1/a2a/{flow}/jsonrpc", json=request).status_code == 404
    for path in ("agents", f"{flow}/.well-known/agent-card.json"):
        assert alice.send("GET", f"/api/v1/a2a/{path}").status_code == 404
    assert history(alice, flow) == []


def test_the_old_transport_of_mcp_is_off(alice):
    project = f"project/{alice.call('GET', '/api/v1/projects/')[0]['id']}"
    for method, path in (
        *((method, path) for method in ("HEAD", "GET") for path in ("sse", f"{project}/sse")),
        *(("POST", path) for path in ("", project, f"{project}/")),
    ):
        answer = alice.send(method, f"/api/v1/mcp/{path}")
        assert answer.status_code == 404
    for method, path in (("HEAD", "sse"), ("GET", "sse"), ("POST", "")):
        assert alice.send(method, f"/api/mcp/{path}").status_code == 404
