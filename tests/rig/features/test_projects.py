"""Projects, with their export and import."""

import uuid

import pytest

from tests.support.rig_flows import echo

PROJECTS = "/api/v1/projects"


def name():
    return uuid.uuid4().hex


def flows_of(user, project, **more):
    return {flow["id"] for flow in user.call("GET", f"{PROJECTS}/{project}", **more)["flows"]}


@pytest.fixture
def project(alice):
    return alice.call("POST", f"{PROJECTS}/", json={"name": name()})["id"]


def test_a_project_holds_its_flows_and_takes_them_along_when_deleted(rig, alice, project, n1, n2):
    moved, outside = alice.save(echo(rig)), alice.save(echo(rig))
    alice.call("PATCH", f"/api/v1/flows/{moved}", json={"folder_id": project}, via=n1)
    for method in ("PATCH", "PUT"):
        alice.call(method, f"{PROJECTS}/{project}", json={"name": (new := name())}, via=n1)
        names = {p["id"]: p["name"] for p in alice.call("GET", f"{PROJECTS}/", via=n2)}
        assert names[project] == new
        assert flows_of(alice, project, via=n2) == {moved}
    alice.call("DELETE", f"{PROJECTS}/{project}", via=n1)
    assert [alice.run(flow, via=n2).status_code for flow in (moved, outside)] == [404, 200]


def test_another_user_can_neither_see_nor_change_a_project(rig, alice, bob, project):
    flow, path = alice.save(echo(rig), folder_id=project), f"{PROJECTS}/{project}"
    assert project not in bob.send("GET", f"{PROJECTS}/").text
    for method, target in (
        ("GET", path),
        ("PATCH", path),
        ("PUT", path),
        ("DELETE", path),
        ("GET", f"{PROJECTS}/download/{project}"),
    ):
        assert bob.send(method, target, json={"name": "his"}).status_code in (403, 404), method
    bob.send("POST", f"{PROJECTS}/", json={"name": name(), "flows_list": [flow]})
    assert flows_of(alice, project) == {flow}


@pytest.mark.parametrize("routes", [PROJECTS, "/api/v1/folders"])
def test_an_exported_project_is_restored_after_its_deletion(rig, alice, routes):
    """The folders' routes are those of older clients, and redirect."""

    def send(method, path, **more):
        return alice.send(method, routes + path, follow_redirects=True, **more).raise_for_status()

    project = send("POST", "/", json={"name": name()}).json()["id"]
    send("PATCH", f"/{project}", json={"description": "kept"})
    assert send("GET", f"/{project}").json()["description"] == "kept"
    names = {name(), f"Grüße 報告 {name()}"}
    for flow in names:
        alice.save(echo(rig), name=flow, folder_id=project)
    export = send("GET", f"/download/{project}").content
    send("DELETE", f"/{project}")
    assert project not in send("GET", "/").text
    flows = send("POST", "/upload/", files={"file": (f"{name()}.zip", export)}).json()
    assert {flow["name"] for flow in flows} == names
    assert flows_of(alice, flows[0]["folder_id"]) == {flow["id"] for flow in flows}
    assert '"restored"' in alice.run(flows[0]["id"], "restored").text


def test_a_deployment_replaces_a_projects_flows_once(since_1_13, rig, alice, bob, project, n1, n2):
    old, new = alice.save(echo(rig), folder_id=project), str(uuid.uuid4())
    snapshot = alice.call("GET", f"{PROJECTS}/{project}/deployment-snapshot")
    assert [flow["id"] for flow in snapshot["flows"]] == [old]
    operation = f"{PROJECTS}/{project}/replacement-operations/{uuid.uuid4()}"
    content = {"description": "", "flows": [{"id": new, "name": name(), "data": echo(rig).data}]}
    result = alice.call("PUT", operation, json=content, via=n1)
    assert flows_of(alice, project, via=n2) == {new}
    later = alice.save(echo(rig), folder_id=project)
    assert alice.call("PUT", operation, json=content, via=n2) == result
    assert alice.call("GET", operation, via=n2) == result
    assert flows_of(alice, project) == {new, later}
    assert bob.send("GET", operation).status_code == 404
