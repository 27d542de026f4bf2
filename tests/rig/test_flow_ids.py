"""A flow's files and a user's files are stored under the bare ID of either."""

import json
import subprocess

import pytest
from langflow_ha.node.users import flow_ids

pytestmark = [pytest.mark.rig, pytest.mark.core]


@pytest.mark.parametrize("route", ["create", "put", "batch", "upload", "project"])
@pytest.mark.patch(name="distinct_ids")
def test_a_flow_cannot_take_a_users_id(rig, bob, route):
    owner = rig.add_user()
    owner.call("POST", "/api/v2/files", files={"file": ("note.txt", b"private")})
    flow = {"id": owner.id, "name": route, "data": {"nodes": [], "edges": []}}
    project = {"folder_name": "imported", "folder_description": "", "flows": [flow]}
    method, path, content = {
        "create": ("POST", "flows/", {"json": flow}),
        "put": ("PUT", f"flows/{owner.id}", {"json": flow}),
        "batch": ("POST", "flows/batch/", {"json": {"flows": [flow]}}),
        "upload": ("POST", "flows/upload/", {"files": {"file": ("f.json", json.dumps(flow))}}),
        "project": (
            "POST",
            "projects/upload/",
            {"files": {"file": ("p.json", json.dumps(project))}},
        ),
    }[route]
    answer = bob.send(method, f"/api/v1/{path}", **content)
    download = bob.send("GET", f"/api/v1/files/download/{owner.id}/note.txt")
    assert (download.status_code, answer.status_code) == (404, 400), answer.text


def test_an_existing_flow_with_a_users_id_is_named_and_can_be_deleted_safely(rig, node, bob):
    def named():
        argv = [node.venv / "bin/python", "-I", flow_ids.__file__]
        return subprocess.check_output(argv, env=node.environment, text=True)

    owner = rig.add_user()
    file = owner.call("POST", "/api/v2/files", files={"file": ("note.txt", b"private")})
    flow = bob.save(rig.canvas(), name="copy")
    rig.database.sql("UPDATE flow SET id = %s WHERE id = %s", owner.id, flow)
    expected = (
        f"the flow 'copy' ({owner.id}) of {bob.name!r} can read the files of {owner.name!r}\n"
    )
    assert named() == expected
    bob.call("DELETE", f"/api/v1/flows/{owner.id}")
    assert (named(), owner.send("GET", f"/api/v2/files/{file['id']}").text) == ("", "private")
