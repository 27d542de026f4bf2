"""LangFlow's MCP servers through the real `mcp` client, and the servers that flows call."""

import base64
import json

import pytest

from tests.support.rig_flows import echo
from tests.support.rig_provided import mcp_answer
from tests.support.rig_running import ask, history, text_of, unique

MCP, SERVERS = "/api/v1/mcp", "/api/v2/mcp/servers"
FLOWS, UNVERSIONED, EDITOR = f"{MCP}/streamable", "/api/mcp/streamable", "/api/v1/agentic/mcp"


async def sessions(url, steps):
    import httpx
    from mcp import ClientSession, McpError
    from mcp.client.streamable_http import streamable_http_client

    results = []
    for key, path, method, *arguments in steps:
        async with (
            httpx.AsyncClient(headers={"x-api-key": key}, timeout=120) as http,
            streamable_http_client(url + path, http_client=http) as (read, write, _),
            ClientSession(read, write) as client,
        ):
            await client.initialize()
            try:
                results.append((await getattr(client, method)(*arguments)).model_dump(mode="json"))
            except McpError as error:
                results.append({"error": str(error)})
    return results


@pytest.fixture
def mcp(site):
    """Each step is a user, a server's path, and a method of the client with its arguments."""
    return lambda *steps: site.client(sessions, site.url, [(u.key, *rest) for u, *rest in steps])


@pytest.fixture
def project(alice):
    return alice.call("POST", "/api/v1/projects/", json={"name": unique("project")})["id"]


def names(listing):
    return {tool["name"] for tool in listing["tools"]}


def texts(result):
    assert not result["isError"], result
    return [content["text"] for content in result["content"]]


def test_a_users_flows_are_tools_for_that_user(rig, alice, bob, mcp):
    name = unique("tool")
    flow = alice.save(echo(rig), name=name)
    hers, his, answer, refusal = mcp(
        (alice, UNVERSIONED, "list_tools"),
        (bob, FLOWS, "list_tools"),
        (alice, FLOWS, "call_tool", name, {"input_value": "over MCP"}),
        (bob, FLOWS, "call_tool", name, {"input_value": "from Bob"}),
    )
    assert (name in names(hers), name in names(his)) == (True, False)
    assert (texts(answer), refusal["isError"]) == (["over MCP"], True)
    assert history(alice, flow) == ["over MCP"] * 2


def test_a_projects_server_offers_the_chosen_flows(rig, alice, bob, mcp, project):
    chosen, other = (alice.save(echo(rig), folder_id=project, mcp_enabled=False) for _ in range(2))
    settings, server = f"{MCP}/project/{project}", f"{MCP}/project/{project}/streamable"

    def offering(flow):
        return {"settings": [{"id": flow, "mcp_enabled": True, "action_name": "repeat"}]}

    alice.call("PATCH", settings, json=offering(chosen))
    assert bob.send("PATCH", settings, json=offering(other)).status_code == 404
    assert [tool["id"] for tool in alice.call("GET", settings)["tools"]] == [chosen]
    listing, answer = mcp(
        (alice, server, "list_tools"),
        (alice, server, "call_tool", "repeat", {"input_value": "again"}),
    )
    assert (names(listing), texts(answer)) == ({"repeat"}, ["again"])
    assert bob.send("GET", settings).status_code == 404
    request = {"jsonrpc": "2.0", "id": 1, "method": "tools/list"}
    assert bob.send("POST", server, json=request).status_code in (401, 403, 404)


def test_a_projects_page_shows_its_servers_public_address(site, alice, project):
    path = f"{MCP}/project/{project}"
    shown = alice.call("GET", f"{path}/composer-url")
    assert shown["streamable_http_url"] == f"{site.url}{path}/streamable"
    assert not any(each["installed"] for each in alice.call("GET", f"{path}/installed"))


def test_a_remote_user_cannot_configure_a_program_on_a_node(alice, n1, project):
    # What a site's balancer adds for a client on another host.
    remote = {"via": n1, "headers": {"x-forwarded-for": "192.0.2.1"}}
    path = f"{MCP}/project/{project}/install"
    answer = alice.send("POST", path, json={"client": "cursor"}, **remote)
    assert "only be installed from a local connection" in answer.text


def test_no_server_keeps_a_session_that_would_tie_a_client_to_a_node(site, alice, project):
    for path in (FLOWS, UNVERSIONED, EDITOR, f"{MCP}/project/{project}/streamable"):
        assert alice.send("HEAD", path).is_success
        accept = {"accept": "text/event-stream"}
        with alice.http.stream("GET", site.url + path, headers=accept) as stream:
            assert (stream.status_code, stream.headers.get("mcp-session-id")) == (200, None)
        assert alice.send("DELETE", path).status_code == 405


@pytest.mark.patch(name="mcp_resources")
def test_a_flows_file_is_read_unchanged_and_only_by_its_owner(rig, alice, bob, mcp, project):
    flow, content = alice.save(echo(rig), folder_id=project), "Grüße".encode() + b"\x00\xff"
    upload = {"file": ("note.txt", content)}
    stored = alice.call("POST", f"/api/v1/files/upload/{flow}", files=upload)["file_path"]
    file = f"{flow}/{stored.rpartition('/')[2]}"
    server = f"{MCP}/project/{project}/streamable"
    # The server ignores the address's host.
    uri = f"{alice.node.url}/api/v1/files/download/{file}"
    listing, *reads, refusal = mcp(
        (alice, server, "list_resources"),
        (alice, server, "read_resource", uri),
        (alice, FLOWS, "read_resource", uri),
        (bob, FLOWS, "read_resource", uri),
    )
    assert [found["uri"].partition("/download/")[2] for found in listing["resources"]] == [file]
    assert "access denied" in refusal["error"]
    assert [base64.b64decode(read["contents"][0]["blob"]) for read in reads] == [content] * 2


def test_langflows_own_server_edits_and_runs_the_callers_flows(rig, alice, bob, mcp):
    flow, name = alice.save(echo(rig)), unique("renamed")
    listing, _, refusal, run = mcp(
        (alice, EDITOR, "list_tools"),
        (alice, EDITOR, "call_tool", "rename_flow", {"flow_id": flow, "name": name}),
        (bob, EDITOR, "call_tool", "rename_flow", {"flow_id": flow, "name": "Bob's"}),
        (alice, EDITOR, "call_tool", "run_flow", {"flow_id": flow, "input_value": "run"}),
    )
    assert not {"login", "run_assistant"} & names(listing)
    assert (alice.call("GET", f"/api/v1/flows/{flow}")["name"], refusal["isError"]) == (name, True)
    assert text_of(json.loads(texts(run)[0])) == "run"


def test_only_a_superuser_adds_a_server_whose_tools_a_flow_calls(rig, admin, alice, gate):
    name = unique("wiki")
    path = f"{SERVERS}/{name}"
    gate.open().answer = lambda _, sent: ("application/json", mcp_answer(sent or {}, "a page"))
    admin.call("POST", path, json={"url": gate.url})
    admin.call("PATCH", path, json={"headers": {"X-Token": "the-token"}})
    for method in ("POST", "PATCH", "DELETE"):
        assert alice.send(method, path, json={"url": gate.url}).status_code == 403
    assert admin.call("GET", path)["url"] == gate.url
    assert gate.url not in alice.send("GET", path).text
    assert name not in {server["name"] for server in alice.call("GET", SERVERS)}
    canvas = rig.canvas()
    tool = canvas.add("MCPTools", mcp_server={"name": name}, tool="look_up")
    canvas.add("ChatOutput", input_value=tool)
    assert "a page" in ask(admin, admin.save(canvas), "hello")
    assert {headers.get("x-token") for headers in gate.headers} == {"the-token"}
    admin.call("DELETE", path)
    assert name not in {server["name"] for server in admin.call("GET", SERVERS)}
