"""What the tests of sharing have in common."""

from langflow_ha.node.tickets.cli import execute

from tests.support.rig_running import unique

SHARES = "/api/v1/authz/shares"
VIEW, RUN, EDIT = "read", "execute", "write"


def project_of(user):
    return user.call("POST", "/api/v1/projects/", json={"name": unique("project")})["id"]


def share(owner, id_, user, level, kind="project", **more):
    """Return the share's path."""
    fields = {"resource_type": kind, "resource_id": id_, "permission_level": level}
    fields |= {"scope": "user", "target_id": user.id}
    return f"{SHARES}/{owner.call('POST', SHARES, json=fields, **more)['id']}"


def change(user, flow, canvas):
    return user.send("PATCH", f"/api/v1/flows/{flow}", json={"data": canvas.data})


def upload(user, text):
    return user.call(
        "POST", "/api/v2/files", files={"file": (f"{unique('file')}.txt", text.encode())}
    )


def reading(rig, *files):
    canvas = rig.canvas()
    node = canvas.add("File")
    node["data"]["node"]["template"]["path"]["file_path"] = [file["path"] for file in files]
    canvas.add("ChatOutput", input_value=node)
    return canvas


def operator(rig, verb, **arguments):
    """Run the node's side of `langflow-ha shares`, `teams` or `users link`."""
    return execute(rig.database.url, verb, **arguments)["rows"]
