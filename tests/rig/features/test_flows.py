"""Saving, copying, exporting and importing flows, and their versions."""

import io
import json
import uuid
import zipfile

import httpx
import pytest
from langflow_ha.dev.rig.flows import MODEL

from tests.support.rig_flows import asking, echo

FLOWS = "/api/v1/flows"
TEXT = "Grüße 報告 😀"


def saying(rig, text):
    canvas = rig.canvas()
    canvas.add("ChatOutput", input_value=canvas.add("TextInput", input_value=text))
    return canvas


def said(user, flow, **more):
    answer = user.run(flow, **more).raise_for_status().json()
    return answer["outputs"][0]["outputs"][0]["results"]["message"]["text"]


def listed(user):
    return {flow["id"] for flow in user.call("GET", f"{FLOWS}/?header_flows=true")}


def test_the_other_node_runs_each_save_at_once(rig, alice, n1, n2):
    flow = alice.save(saying(rig, TEXT))
    assert [said(alice, flow, via=node) for node in (n1, n2)] == [TEXT, TEXT]
    for method, here, there in (("PATCH", n1, n2), ("PUT", n2, n1)):
        fields = {"name": uuid.uuid4().hex, "data": saying(rig, method).data}
        alice.call(method, f"{FLOWS}/{flow}", json=fields, via=here)
        assert fields.items() <= alice.call("GET", f"{FLOWS}/{flow}", via=there).items()
        assert said(alice, flow, via=there) == method
    alice.call("DELETE", f"{FLOWS}/{flow}", via=n1)
    assert alice.run(flow, via=n2).status_code == 404
    assert flow not in listed(alice)


def test_another_user_can_neither_see_nor_change_a_flow(rig, alice, bob):
    flow = alice.save(echo(rig))
    before, path = alice.call("GET", f"{FLOWS}/{flow}"), f"{FLOWS}/{flow}"
    assert flow in listed(alice) - listed(bob)
    for method, target, body in (
        ("GET", path, None),
        ("PATCH", path, {"name": "his"}),
        ("PUT", path, {"name": "his"}),
        ("DELETE", path, None),
        ("GET", f"{path}/versions/", None),
        ("POST", f"{path}/versions/", None),
        ("GET", f"{path}/events", None),
        ("POST", f"{FLOWS}/download/", [flow]),
        ("GET", f"{FLOWS}/public_flow/{flow}", None),
        ("POST", f"/api/v1/run/{flow}", {}),
    ):
        assert bob.send(method, target, json=body).status_code in (403, 404), (method, target)
    assert bob.call("DELETE", f"{FLOWS}/", json=[flow]) == {"deleted": 0}
    assert alice.call("GET", path) == before


def test_flows_are_created_exported_deleted_and_imported_together(rig, alice):
    flows = [{"name": uuid.uuid4().hex, "data": saying(rig, text).data} for text in (TEXT, "two")]
    ids = [flow["id"] for flow in alice.call("POST", f"{FLOWS}/batch/", json={"flows": flows})]
    export = alice.send("POST", f"{FLOWS}/download/", json=ids).content
    assert len(zipfile.ZipFile(io.BytesIO(export)).namelist()) == 2
    assert alice.call("DELETE", f"{FLOWS}/", json=ids) == {"deleted": 2}
    assert not listed(alice).intersection(ids)
    imported = alice.call("POST", f"{FLOWS}/upload/", files={"file": ("flows.zip", export)})
    assert {said(alice, flow["id"]) for flow in imported} == {TEXT, "two"}


def test_a_colleague_imports_an_export_without_its_key(rig, alice, bob):
    flow = alice.save(asking(rig, api_key="her-own-key"))
    export = alice.send("POST", f"{FLOWS}/download/", json=[flow]).raise_for_status().text
    assert "her-own-key" not in export
    (his,) = bob.call("POST", f"{FLOWS}/upload/", files={"file": ("flow.json", export)})
    assert said(bob, his["id"]) == "You said: hello"
    assert flow in listed(alice) - listed(bob)


@pytest.mark.parametrize("content", [b"", b"{", b"PK\x03\x04"])
def test_a_damaged_import_is_refused(alice, content):
    before = listed(alice)
    answer = alice.send("POST", f"{FLOWS}/upload/", files={"file": ("flow.json", content)})
    assert answer.is_client_error
    assert listed(alice) == before


def test_a_version_brings_back_an_earlier_flow(rig, alice, n1, n2):
    flow = alice.save(saying(rig, "first"))
    versions = f"{FLOWS}/{flow}/versions/"
    first = alice.call("POST", versions, json={"description": "good"}, via=n1)["id"]
    alice.call("PATCH", f"{FLOWS}/{flow}", json={"data": saying(rig, "second").data})
    assert said(alice, flow, via=n2) == "second"
    alice.call("POST", f"{versions}{first}/activate", via=n1)
    assert said(alice, flow, via=n2) == "first"
    alice.call("DELETE", versions + first)
    (draft,) = alice.call("GET", versions)["entries"]
    assert '"second"' in alice.send("GET", versions + draft["id"]).text


def test_two_editors_on_two_nodes_lose_no_save(since_1_13, rig, alice, n1, n2):
    flow = alice.save(saying(rig, "first"))
    path, hers = f"{FLOWS}/{flow}", {"data": saying(rig, "hers").data}

    def seen():
        return {"if-match": alice.call("GET", f"{path}/version-state")["version_token"]}

    opened = seen()
    alice.call("PATCH", path, json={"data": saying(rig, "theirs").data}, headers=opened, via=n1)
    assert alice.send("PATCH", path, json=hers, headers=opened, via=n2).status_code == 409
    copy = alice.call("POST", f"{path}/fork", json=hers)["id"]
    assert (said(alice, flow), said(alice, copy)) == ("theirs", "hers")
    alice.call("POST", f"{path}/overwrite", json=hers, headers=seen())
    assert said(alice, flow) == "hers"
    (replaced,) = alice.call("GET", f"{path}/versions/")["entries"]
    assert '"theirs"' in alice.send("GET", f"{path}/versions/{replaced['id']}").text


def test_a_visitor_sees_a_public_flow_without_its_key_until_it_is_private(rig, alice, n1, n2):
    flow = alice.save(asking(rig, api_key="her-own-key"), access_type="PUBLIC")
    url = f"{n2.url}{FLOWS}/public_flow/{flow}"
    shown = httpx.get(url, trust_env=False, timeout=180)
    assert len(shown.json()["data"]["nodes"]) == 3
    assert "her-own-key" not in shown.text
    alice.call("PATCH", f"{FLOWS}/{flow}", json={"access_type": "PRIVATE"}, via=n1)
    assert httpx.get(url, trust_env=False, timeout=180).status_code in (403, 404)


def test_an_example_runs_with_the_sites_model(alice, n1, n2):
    first, second = (alice.call("GET", f"{FLOWS}/basic_examples/", via=n) for n in (n1, n2))
    examples = {flow["name"]: flow["data"] for flow in first}
    assert sorted(examples) == sorted(flow["name"] for flow in second)
    data = examples["Basic Prompting"]
    for node in data["nodes"]:
        if field := node["data"]["node"]["template"].get("model"):
            field["value"] = MODEL
    flow = alice.call("POST", f"{FLOWS}/", json={"name": uuid.uuid4().hex, "data": data})["id"]
    assert said(alice, flow).startswith("You said: hello")
    notes = alice.call(
        "GET", f"{FLOWS}/{flow}/note_translations", headers={"accept-language": "de"}
    )
    assert set(notes) == {node["id"] for node in data["nodes"] if node["type"] == "noteNode"}


def test_the_starter_projects_have_their_components(alice):
    projects = {p["name"]: p["data"] for p in alice.call("GET", "/api/v1/starter-projects/")}
    assert "ChatOutput" in json.dumps(projects["Basic Prompting"]["nodes"])


def test_a_compact_flow_expands_to_one_that_runs(alice):
    nodes = [{"id": "in", "type": "ChatInput"}, {"id": "out", "type": "ChatOutput"}]
    edge = {
        "source": "in",
        "source_output": "message",
        "target": "out",
        "target_input": "input_value",
    }
    data = alice.call("POST", f"{FLOWS}/expand/", json={"nodes": nodes, "edges": [edge]})
    flow = alice.call("POST", f"{FLOWS}/", json={"name": uuid.uuid4().hex, "data": data})["id"]
    assert said(alice, flow, text=TEXT) == TEXT


def test_the_editor_hears_of_an_agents_change_on_the_same_node(rig, alice, n1):
    """docs/limits.md says that the other node does not."""
    events = f"{FLOWS}/{alice.save(echo(rig))}/events"
    alice.call("POST", events, json={"type": "component_added", "summary": TEXT}, via=n1)
    assert [event["summary"] for event in alice.call("GET", events, via=n1)["events"]] == [TEXT]


def test_an_agent_builds_a_flow_through_mcp(since_1_13, site, alice, bob):
    async def build(url, key, name):
        import json

        from mcp import ClientSession
        from mcp.client.streamable_http import streamablehttp_client

        async with (
            streamablehttp_client(url, {"x-api-key": key}) as (read, write, _),
            ClientSession(read, write) as session,
        ):

            async def call(tool, **arguments):
                result = await session.call_tool(tool, arguments)
                assert not result.isError, result
                return json.loads(result.content[0].text)

            await session.initialize()
            flow = (await call("create_flow", name=name))["id"]
            source = await call("add_component", flow_id=flow, component_type="ChatInput")
            target = await call("add_component", flow_id=flow, component_type="ChatOutput")
            ends = {"source_id": source["id"], "target_id": target["id"]}
            ports = {"source_output": "message", "target_input": "input_value"}
            await call("connect_components", flow_id=flow, **ends, **ports)
            return flow

    assert alice.send("HEAD", "/api/v1/agentic/mcp").is_success
    flow = site.client(build, f"{site.url}/api/v1/agentic/mcp", alice.key, uuid.uuid4().hex)
    assert said(alice, flow, text=TEXT) == TEXT
    assert flow not in listed(bob)


@pytest.mark.kit
def test_no_saved_version_is_deleted(rig, alice):
    versions = f"/api/v1/flows/{alice.save(rig.canvas())}/versions/"
    saved = {alice.call("POST", versions, json={})["id"] for _ in range(55)}
    listed = alice.call("GET", versions, params={"limit": 100})["entries"]
    assert {version["id"] for version in listed} == saved


def test_short_lists_keep_every_graph_and_a_saved_components_own(site, rig):
    user = site.add_user()
    flows = [user.save(echo(rig)) for _ in range(3)]
    component, unmarked = user.save(echo(rig), is_component=True), user.save(echo(rig))
    rig.database.sql("UPDATE flow SET is_component = NULL WHERE id = %s", unmarked)
    before = user.call("GET", f"{FLOWS}/{flows[0]}")
    for node in site.nodes:
        headers = user.call("GET", f"{FLOWS}/?header_flows=true", via=node)
        graphs = {header["id"]: header["data"] for header in headers}
        assert graphs == dict.fromkeys([*flows, unmarked]) | {component: before["data"]}
    project = f"/api/v1/projects/{before['folder_id']}"
    page = user.call("GET", project, params={"page": 2, "size": 3})["flows"]
    assert (page["total"], [flow["data"] for flow in page["items"]]) == (5, [before["data"]] * 2)
    assert [flow["data"] for flow in user.call("GET", project)["flows"]] == [before["data"]] * 5
    assert user.call("GET", f"{FLOWS}/{flows[0]}") == before


@pytest.mark.patch(name="block_downloads")
def test_an_export_is_not_sent_line_by_line(alice, bob, n2):
    flows = [alice.starter("Basic Prompting") for _ in range(2)]
    assert bob.send("POST", f"{FLOWS}/download/", json=flows).status_code in (403, 404)
    url, plain = f"{n2.url}{FLOWS}/download/", {"accept-encoding": "identity"}
    with alice.http.stream("POST", url, json=flows, headers=plain) as answer:
        pieces = list(answer.iter_raw())
    export = zipfile.ZipFile(io.BytesIO(content := b"".join(pieces)))
    assert {json.loads(export.read(name))["id"] for name in export.namelist()} == set(flows)
    assert len(pieces) < content.count(b"\n") / 100
