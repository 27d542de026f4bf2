"""A shared flow runs with what its authors have put in, and with nothing else of anybody's."""

import pytest
from langflow_ha.dev.rig.flows import MODEL

from tests.support import rig_knowledge
from tests.support.rig_flows import asking, echo, gated, said, saying, with_variable
from tests.support.rig_knowledge import LINES
from tests.support.rig_running import ask, build, history, last_message, prompts, unique
from tests.support.rig_sharing import (
    EDIT,
    RUN,
    VIEW,
    change,
    operator,
    project_of,
    reading,
    share,
    upload,
)

pytestmark = [pytest.mark.patch(name="shared_flows"), pytest.mark.usefixtures("since_1_13")]


@pytest.fixture(scope="module")
def alice(site):
    return site.add_user()


@pytest.fixture(scope="module")
def bob(site):
    return site.add_user()


def shared(owner, canvas, user, level, **fields):
    flow = owner.save(canvas, **fields)
    share(owner, flow, user, level, "flow")
    return flow


def add_variable(user, name):
    variable = {"name": name, "value": unique("value"), "type": "Generic", "default_fields": []}
    user.call("POST", "/api/v1/variables/", json=variable)
    return variable["value"]


def test_a_colleague_asks_the_owners_knowledge_base_in_a_chat_of_his_own(rig, alice, bob, model):
    base = rig_knowledge.create(alice)
    assert rig_knowledge.ingested(rig, rig_knowledge.upload(alice, base))
    flow = alice.starter("Document Q&A", knowledge_base=base)
    share(alice, flow, bob, RUN, "flow")
    ask(alice, flow, "Her question")
    model.requests.clear()
    assert last_message(build(bob, flow, "Where is the key?"))
    (prompt,) = prompts(model)
    assert LINES[1] in prompt and "Her question" not in prompt
    assert history(bob, flow, sender="User") == ["Where is the key?"]
    assert bob.send("GET", f"{rig_knowledge.BASES}/{base}").status_code == 404


def test_an_editor_cannot_add_a_knowledge_base_of_the_owners(rig, alice, bob, model):
    lent, private = (rig_knowledge.create(alice) for _ in range(2))
    assert rig_knowledge.ingested(rig, rig_knowledge.upload(alice, lent))
    flow = alice.starter("Knowledge Retrieval", knowledge_base=lent)
    share(alice, flow, bob, EDIT, "flow")
    path = f"/api/v1/flows/{flow}"
    graph = bob.call("GET", path)["data"]
    (field,) = filter(
        None, (n["data"]["node"]["template"].get("knowledge_base") for n in graph["nodes"])
    )
    field["value"] = private
    assert "only your own" in bob.send("PATCH", path, json={"data": graph}).text
    unsaved = {"flow_id": flow, "mode": "stream", "data": graph}
    assert "Nobody has put" in bob.send("POST", "/api/v2/workflows", json=unsaved).text
    field["value"] = lent
    graph["nodes"][0]["data"]["node"]["description"] = "edited"
    bob.call("PATCH", path, json={"data": graph})
    assert LINES[1] in bob.run(flow).text and LINES[1] in alice.run(flow).text


def test_each_author_lends_only_the_files_that_they_put_in(rig, alice, bob, n1, n2):
    hers, his, private = (
        upload(alice, "her plan"),
        upload(bob, "his note"),
        upload(alice, "her diary"),
    )
    flow = shared(alice, reading(rig, hers), bob, EDIT)
    assert "her plan" in said(bob.run(flow, via=n2))
    request = {"flow_id": flow, "mode": "stream", "data": reading(rig, private).data}
    answer = bob.send("POST", "/api/v2/workflows", json=request).text
    assert "error" in answer and "her diary" not in answer
    assert "only your own" in change(bob, flow, reading(rig, private)).text
    in_the_layout = reading(rig, hers)
    in_the_layout.data["nodes"][0]["selected"] = private["path"]
    assert "only your own" in change(bob, flow, in_the_layout).text
    change(bob, flow, reading(rig, hers, his)).raise_for_status()
    for user in (alice, bob):
        assert all(text in said(user.run(flow, via=n1)) for text in ("her plan", "his note"))
    change(alice, flow, reading(rig, private)).raise_for_status()
    assert said(bob.run(flow)) == "her diary"
    assert change(bob, flow, reading(rig, hers)).status_code == 400


def test_an_owner_cannot_read_a_file_of_the_colleague_who_runs_her_flow(rig, alice, bob):
    his = upload(bob, "his note")
    assert bob.run(shared(alice, reading(rig, his), bob, RUN)).is_error
    assert said(bob.run(bob.save(reading(rig, his)))) == "his note"


def test_nobodys_variables_reach_a_graph_that_another_has_written(rig, alice, bob, n1):
    name = unique("NAME")
    hers, his = add_variable(alice, name), add_variable(bob, name)
    flow = shared(alice, with_variable(rig, name), bob, EDIT)
    answer = bob.run(flow)
    assert answer.is_error and hers not in answer.text and his not in answer.text

    moved = with_variable(rig, name)
    moved.data["nodes"][0]["position"] = {"x": 9, "y": 9}
    assert change(bob, flow, moved).json()["data"]["nodes"][0]["position"]["x"] == 9
    assert said(alice.run(flow)) == hers

    moved.data["nodes"][1]["data"]["node"]["template"]["sender_name"]["value"] = "Bob"
    moved.data["nodes"][0]["data"]["node"]["frozen"] = True
    change(bob, flow, moved).raise_for_status()
    assert "only the site's variables" in alice.run(flow).text
    assert "only the site's variables" in str(alice.outcome(alice.background(flow)))
    steps = f"/api/v1/build/{flow}/vertices"
    alice.call("POST", steps, json=moved.data, via=n1)
    assert "only the site's" in alice.send("POST", f"{steps}/TextInput-0", json={}, via=n1).text
    assert operator(rig, "approve", name=flow, owner="")[0]["result"] == "approved"
    assert said(alice.run(flow)) == hers


def test_opening_an_edited_flow_sends_no_key_to_the_editors_address(rig, alice, bob, gate):
    name, canvas = unique("KEY"), rig.canvas()
    secret, flow = add_variable(alice, name), shared(alice, echo(rig), bob, EDIT)
    template = canvas.add("ext:ollama:ChatOllamaComponent@official", base_url=gate.open().url)[
        "data"
    ]["node"]["template"]
    template["api_key"] |= {"value": name, "load_from_db": True}

    def sent_by_a_refresh():
        gate.headers.clear()
        request = {"code": template["code"]["value"], "template": template, "field": "base_url"}
        request["field_value"] = gate.url
        alice.send(
            "POST", "/api/v1/custom_component/update", json=request, params={"flow_id": flow}
        )
        assert gate.headers
        return secret in str(gate.headers)

    assert sent_by_a_refresh()
    change(bob, flow, canvas).raise_for_status()
    assert not sent_by_a_refresh()


def test_an_agents_tool_loses_the_owners_workspace_once_a_colleague_has_edited(
    rig, alice, bob, model
):
    canvas = rig.canvas()
    tool = canvas.add("FileSystemTool")
    node = tool["data"]["node"]
    toolset = {
        "name": "component_as_tool",
        "method": "to_toolkit",
        "types": ["Tool"],
        "selected": "Tool",
    }
    node |= {"tool_mode": True, "outputs": [node["outputs"][0] | toolset]}
    agent = canvas.add(
        "Agent", input_value=canvas.add("ChatInput"), model=MODEL, tools=tool, n_messages=0
    )
    canvas.add("ChatOutput", input_value=agent)
    flow, read = shared(alice, canvas, bob, EDIT), 'call read_file with {"path": "a.txt"}'
    ask(alice, flow, 'call write_file with {"path": "a.txt", "content": "her draft"}')
    assert "her draft" in ask(alice, flow, read)
    agent["data"]["node"]["template"]["system_prompt"]["value"] = "Be brief."
    change(bob, flow, canvas).raise_for_status()
    assert "The tool returned" in (answer := ask(alice, flow, read)) and "her draft" not in answer


def test_a_secret_in_a_field_works_for_an_editor_who_cannot_get_it(rig, alice, bob, model):
    secret = unique("secret")
    flow = shared(alice, asking(rig, api_key=secret), bob, EDIT)
    path = f"/api/v1/flows/{flow}"
    assert ask(bob, flow, "hello") and model.headers[-1]["authorization"] == f"Bearer {secret}"
    seen = bob.call("GET", path)
    current = {"if-match": seen["version_token"]}
    answers = [
        bob.send("POST", f"{path}/overwrite", json={"data": seen["data"]}, headers=current),
        bob.send("POST", f"{path}/fork", json={}),
        bob.send("POST", "/api/v1/flows/download/", json=[flow]),
        bob.send("GET", "/api/v1/flows/"),
    ]
    assert all(answer.is_success and secret not in answer.text for answer in answers)
    seen["data"]["nodes"][1]["data"]["node"]["template"]["system_message"]["value"] = "other"
    assert bob.send("PATCH", path, json={"data": seen["data"]}).status_code == 400
    assert secret in alice.send("GET", path).text


def test_an_editor_cannot_publish_add_a_trigger_or_get_code_run_by_an_administrator(
    rig, admin, bob, gate
):
    project = project_of(admin)
    path = share(admin, project, bob, EDIT)
    flow, code = admin.save(echo(rig), folder_id=project), rig.canvas()
    code.own_code("pass", code.add("ChatInput"))
    for fields, why in (
        ({"access_type": "PUBLIC"}, "access_type"),
        ({"data": gated(rig, gate, "ScheduleTrigger").data}, "triggers"),
        ({"data": code.data}, "another user's flow"),
    ):
        assert why in bob.send("PATCH", f"/api/v1/flows/{flow}", json=fields).text
    assert said(admin.run(flow)) == "hello"
    new = bob.save(with_variable(rig, "NAME"), folder_id=project, access_type="PUBLIC")
    stored = admin.call("GET", f"/api/v1/flows/{new}")
    assert (stored["user_id"], stored["access_type"]) == (admin.id, "PRIVATE")
    assert "only the site's variables" in admin.run(new).text
    admin.call("DELETE", path)


def test_a_waiting_run_needs_the_share_when_it_starts(rig, alice, bob, gate, n1):
    flow = alice.save(gated(rig, gate.open()))
    path = share(alice, flow, bob, RUN, "flow")
    assert bob.outcome(bob.background(flow))["status"] == "completed"
    rig.runs("pause", flow)
    job = bob.background(flow)
    assert rig.database.sql("SELECT user_id::text FROM langflow_ha_run WHERE job_id = %s", job) == [
        (bob.id,)
    ]
    alice.call("PATCH", path, json={"permission_level": VIEW})
    rig.runs("release", flow)
    assert rig.outcomes(flow) == ["completed", "failed"] and len(gate.requests) == 1


def test_an_endpoints_name_means_ones_own_flow(rig, alice, bob):
    name = unique("endpoint")
    shared(alice, saying(rig, "hers"), bob, RUN, endpoint_name=name)
    assert bob.run(name).status_code == 404
    bob.save(saying(rig, "his"), endpoint_name=name)
    assert [said(user.run(name)) for user in (alice, bob)] == ["hers", "his"]
