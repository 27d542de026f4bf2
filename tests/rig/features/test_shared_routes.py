"""A second user tries every route that names something of an owner's: as a stranger, at each level, and afterwards."""

import re
from uuid import uuid4

import pytest

from tests.rig.features.test_routes import excluded
from tests.support import rig_knowledge
from tests.support.rig_flows import add_trigger, asking, echo, gated, saying
from tests.support.rig_running import ask, unique
from tests.support.rig_sharing import VIEW, operator, project_of, share, upload

pytestmark = [pytest.mark.patch(name="shared_flows"), pytest.mark.usefixtures("since_1_13")]
FLOW, PROJECT = "/api/v1/flows/{flow_id}", "/api/v1/projects/{project_id}"
IN_THE_BODY = {
    "DELETE /api/v1/flows",
    "POST /api/v1/flows/download",
    "POST /api/v1/responses",
    "POST /api/v2/workflows",
}
VIEWING = {
    f"GET {FLOW}",
    f"GET {FLOW}/note_translations",
    f"GET {FLOW}/version-state",
    f"POST {FLOW}/fork",
    "POST /api/v1/flows/download",
    f"GET {PROJECT}",
    "GET /api/v1/projects/download/{project_id}",
}
RUNNING = VIEWING | {
    "POST /api/v1/build/{flow_id}/flow",
    "POST /api/v1/run/{flow_id_or_name}",
    "POST /api/v1/run/advanced/{flow_id_or_name}",
    "POST /api/v1/responses",
    "POST /api/v2/workflows",
}
EDITING = RUNNING | {f"PATCH {FLOW}", f"POST {FLOW}/overwrite", f"DELETE {FLOW}"}
# They create what is missing.
UPSERTS = {f"PUT {FLOW}", f"PUT {PROJECT}"}


class Things:
    """Something of each kind that a route can name. `private` is in all of it that no share gives away."""

    def __init__(self, rig, owner):
        self.private, self.project = unique("private"), project_of(owner)
        self.flow = owner.save(echo(rig), folder_id=self.project)
        owner.save(asking(rig, api_key=self.private), folder_id=self.project)
        owner.save(saying(rig, self.private))
        ask(owner, self.flow, self.private, session_id=self.private)
        scheduled, trigger = add_trigger(owner, gated(rig, rig.gates.new(), "ScheduleTrigger"))
        owner.call("PATCH", f"/api/v1/flows/{scheduled}", json={"folder_id": self.project})
        variable = {"name": "V", "value": self.private, "type": "Generic", "default_fields": []}
        attached = {"file": ("a.png", self.private.encode())}
        attached = owner.call("POST", f"/api/v1/files/upload/{self.flow}", files=attached)
        self.names = {
            "flow_id": self.flow,
            "flow_id_or_name": self.flow,
            "project_id": self.project,
            "trigger_id": trigger,
            "job_id": owner.background(self.flow, self.private),
            "file_id": upload(owner, self.private)["id"],
            "file_name": attached["file_path"].partition("/")[2],
            "kb_name": rig_knowledge.create(owner),
            "variable_id": owner.call("POST", "/api/v1/variables/", json=variable)["id"],
            "version_id": owner.call("POST", f"/api/v1/flows/{self.flow}/versions/", json={})["id"],
            "message_id": owner.call("GET", "/api/v1/monitor/messages")[0]["id"],
        }
        owner.outcome(self.names["job_id"])


def chosen(site, names):
    """Deletions come last, and that of the flow after all others."""

    def names_something(route):
        named = set(re.findall(r"{(\w+)", route))
        in_query = route.startswith("GET /api/v1/monitor/") and not named
        return (named and named <= names.keys()) or in_query or route in IN_THE_BODY

    routes = filter(names_something, site.routes.all() - excluded())
    return sorted(routes, key=lambda r: (r.startswith("DELETE"), "/api/v1/flows" in r, -len(r), r))


def attempt(user, route, names, node):
    """Each request is valid, so that it reaches the check of the user's rights."""
    (method, path), flow = route.split(), names["flow_id"]
    path += "/" * bool(re.search(r"/(flows|download|versions)$", path))
    # With `flow_id`, also a route for something else runs in a request that may see other users' rows.
    request = {"params": {"flow_id": flow, "name": "renamed"}, "via": node}
    if "upload/" in path or path.endswith("/ingest"):
        request["files"] = {"file": ("a.txt", b"a"), "files": ("a.txt", b"a")}
    elif re.search("/flows/(download/)?$", path):
        request["json"] = [flow]
    elif method != "GET":
        bodies = {
            "/responses": {"model": flow, "input": "hi"},
            "/workflows": {"flow_id": flow, "input_value": "hi"},
            "/resume": {"request_id": "1", "decision": {"action_id": "approve"}},
            "/replay": {"event_id": flow},
            "/events": {"type": "flow_updated"},
            "/overwrite": {"data": {"nodes": [], "edges": []}},
            "{variable_id}": {"id": names["variable_id"], "value": "changed"},
            "{project_id}": {"name": unique("changed"), "settings": []},
            "{flow_id}": {"name": unique("changed")},
        }
        request["json"] = next((body for end, body in bodies.items() if path.endswith(end)), {})
    if path.endswith("/overwrite"):
        state = user.send("GET", f"/api/v1/flows/{flow}/version-state", via=node).json()
        request["headers"] = {"if-match": state.get("version_token", flow)}
    return user.send(method, path.format(**names), **request)


def works(answer):
    """The Responses API reports an error with 200."""
    return answer.is_success and '"error":{' not in answer.text


def test_each_level_opens_its_routes_and_no_other(site, rig, n1, n2):
    alice, bob, team = site.add_user(), site.add_user(), unique("team")
    things = Things(rig, alice)
    routes = chosen(site, things.names)
    assert len(routes) > 80

    def tried(names):
        answers = {route: attempt(bob, route, names, n2) for route in routes}
        assert [route for route, answer in answers.items() if things.private in answer.text] == []
        return answers

    def statuses():
        return {route: answer.status_code for route, answer in tried(things.names).items()}

    def opened():
        answers = tried(things.names).items()
        return {
            route
            for route, a in answers
            if works(a) and (route in UPSERTS or not works(missing[route]))
        }

    missing = {
        r: attempt(bob, r, {name: str(uuid4()) for name in things.names}, n2) for r in routes
    }
    closed = {route: answer.status_code for route, answer in missing.items()} | dict.fromkeys(
        UPSERTS, 404
    )
    assert statuses() == closed
    path = share(alice, things.project, bob, VIEW, via=n1)
    assert opened() == VIEWING
    alice.call("DELETE", path, via=n1)
    assert bob.send("GET", f"/api/v1/flows/{things.flow}", via=n2).status_code == 404

    operator(rig, "fill-teams", members=[(team, bob.name)])
    project = {
        "kind": "project",
        "name": things.project,
        "owner": "",
        "scope": "team",
        "target": team,
    }
    operator(rig, "share", level="run", **project)
    assert opened() == RUNNING
    operator(rig, "share", level="edit", **project)
    operator(rig, "change-members", members=[(team, bob.name)], adding=False)
    assert statuses() == closed
    operator(rig, "change-members", members=[(team, bob.name)], adding=True)
    assert opened() == EDITING
    assert alice.send("GET", f"/api/v1/flows/{things.flow}").status_code == 404
