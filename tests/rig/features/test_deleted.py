"""An operator gives a user back what she has deleted, beside a second user who has things of the same names."""

import shlex

import pytest
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.inside.state import deleted

from tests.support.rig_flows import add_trigger, echo, failing, said, saying
from tests.support.rig_running import unique
from tests.support.rig_sharing import project_of, reading

pytestmark = [pytest.mark.kit, pytest.mark.usefixtures("since_1_13")]
FLOWS, FILES = "/api/v1/flows", "/api/v2/files"


@pytest.fixture(scope="module")
def ann(site):
    return site.add_user()


def store(user, name, text):
    return user.call("POST", FILES, files={"file": (name, text.encode())})


def age(rig, id_):
    statement = (
        "UPDATE langflow_ha_deleted SET deleted = deleted - %s * interval '1 day' WHERE id = %s"
    )
    rig.database.sql(statement, deleted.DAYS, id_)


def kept(rig, user):
    return rig.database.sql("SELECT kind FROM langflow_ha_deleted WHERE owner = %s", user.id)


def test_a_flow_comes_back_whole_in_its_project(site, rig, ann, bob, ask, command):
    name, project = unique("Bericht ü") + " '%s\"", project_of(ann)
    canvas = saying(rig, "Ann's text")
    canvas.data["note"] = "a NUL: \0"
    canvas.data["numbers"] = [2**70, 0.1]
    flow = ann.save(canvas, name=name, folder_id=project, endpoint_name=(endpoint := unique("e")))
    ann.call("POST", f"{FLOWS}/{flow}/versions/", json={"description": "first"})
    before = [ann.call("GET", f"{FLOWS}/{flow}{part}") for part in ("", "/versions/")]
    others = bob.save(echo(rig), name=name)
    for user, id_ in ((ann, flow), (bob, others)):
        user.call("DELETE", f"{FLOWS}/{id_}")

    quoted = shlex.quote(name)
    listed = {row["owner"]: row["id"] for row in ask(f"flows deleted {quoted}")}
    assert listed == {ann.name: flow, bob.name: others}
    assert "give --owner" in command(f"flows restore {quoted}", code=1)
    line = f"flows restore {quoted} --owner {ann.name}"
    assert "restored" in command(f"{line} --preview")
    assert ann.send("GET", f"{FLOWS}/{flow}").status_code == 404
    assert [ask(line)[0]["result"] for _ in range(2)] == ["restored", "exists"]

    assert [ann.call("GET", f"{FLOWS}/{flow}{part}") for part in ("", "/versions/")] == before
    assert [said(ann.run(endpoint, via=node)) for node in site.nodes] == ["Ann's text"] * 2
    assert bob.send("GET", f"{FLOWS}/{others}").status_code == 404
    assert [row["id"] for row in ask(f"flows deleted {quoted}")] == [others]
    assert ask(f"audit {quoted} --limit 1")[0]["action"] == "restore"


def test_a_project_comes_back_with_the_flows_that_were_deleted_with_it(rig, ann, ask):
    project = project_of(ann)
    earlier, first, second = (ann.save(echo(rig), folder_id=project) for _ in range(3))
    ann.call("DELETE", f"{FLOWS}/{earlier}")
    ann.call("DELETE", f"/api/v1/projects/{project}")

    def flows():
        return {flow["id"] for flow in ann.call("GET", f"/api/v1/projects/{project}")["flows"]}

    ask(f"flows restore {first}")
    assert flows() == {first}
    ask(f"flows restore {project}")
    assert flows() == {first, second}


def test_a_restore_changes_no_flow_that_has_taken_the_name(rig, ann, ask):
    fields = {"name": unique("flow"), "endpoint_name": unique("endpoint")}
    ann.call("DELETE", f"{FLOWS}/{(old := ann.save(saying(rig, 'old'), **fields))}")
    ann.save(saying(rig, "new"), **fields)
    (done,) = ask(f"flows restore {old}")
    assert done["name"] == f"{fields['name']} (restored)" and "endpoint" in done["note"]
    assert [said(ann.run(flow)) for flow in (old, fields["endpoint_name"])] == ["old", "new"]


def test_a_trigger_comes_back_paused(rig, ann, ask):
    flow, trigger = add_trigger(ann, failing(rig, "ScheduleTrigger"))
    ann.call("POST", f"/api/v1/triggers/{trigger}/enable")
    ann.call("DELETE", f"{FLOWS}/{flow}")
    assert "paused" in ask(f"flows restore {flow}")[0]["note"]
    assert ann.call("GET", f"/api/v1/triggers/{trigger}")["state"] == "paused"
    assert ann.call("POST", f"/api/v1/triggers/{trigger}/enable")["state"] == "active"


@pytest.mark.patch(name="deleted_files")
def test_a_file_comes_back_by_each_way_of_deleting_it(site, rig, bob, ask):
    ann, name = site.add_user(), f"{unique('Preise')} ü+%.txt"
    file, others = store(ann, name, "Ann's prices"), store(bob, name, "Bob's prices")
    flow = ann.save(reading(rig, file))
    ways = ({"path": f"{FILES}/{file['id']}"}, {"path": f"{FILES}/batch/", "json": [file["id"]]})
    for way in (*ways, {"path": FILES}):
        ann.call("DELETE", **way)
        assert "Ann's prices" not in ann.run(flow).text
        assert [row["name"] for row in ask(f"files deleted --owner {ann.name}")] == [name]
        ask(f"files restore {shlex.quote(name)} --preview")
        assert ann.call("GET", FILES) == []
        results = [ask(f"files restore {shlex.quote(name)}")[0]["result"] for _ in range(2)]
        assert results == ["restored", "exists"]
        assert [said(ann.run(flow, via=node)) for node in site.nodes] == ["Ann's prices"] * 2

    ann.call("DELETE", f"{FILES}/{file['id']}")
    newer = store(ann, name, "newer prices")
    assert ask(f"files restore {file['id']}")[0]["name"] == name.replace(".txt", " (restored).txt")
    owned = ((ann, file), (ann, newer), (bob, others))
    texts = [user.send("GET", f"{FILES}/{each['id']}").text for user, each in owned]
    assert texts == ["Ann's prices", "newer prices", "Bob's prices"]


def test_what_is_purged_or_too_old_is_gone(site, rig, ask, command):
    ann = site.add_user()
    files = [store(ann, f"{name}.txt", f"{ann.id} {name}") for name in ("old", "purged", "last")]
    old, purged = (ann.save(echo(rig)) for _ in range(2))
    ann.call("POST", f"{FLOWS}/{purged}/versions/", json={})
    ann.call("DELETE", f"{FLOWS}/", json=[old, purged])
    ann.call("DELETE", f"{FILES}/batch/", json=[file["id"] for file in files[:2]])
    for id_ in (old, files[0]["id"]):
        age(rig, id_)
    assert "no flow" in command(f"flows restore {old}", code=1)
    assert [len(ask(f"flows purge {purged}")) for _ in range(2)] == [1, 0]
    ask(f"files purge purged.txt --owner {ann.name}")
    ann.call("DELETE", f"{FILES}/{files[2]['id']}")
    wait_for(lambda: kept(rig, ann) == [("file",)], "the cleanup")
    contents = [text for key, text in site.bucket.objects.items() if ann.id in key]
    assert contents == [f"{ann.id} last".encode()]


def test_an_erasure_is_final(site, rig, admin, ask):
    ann = site.add_user()
    ann.save(echo(rig))
    ann.call("DELETE", f"{FLOWS}/{ann.save(echo(rig))}")
    ann.call("DELETE", f"{FILES}/{store(ann, 'diary.txt', 'private')['id']}")
    assert len(kept(rig, ann)) == 2
    admin.call("DELETE", f"/api/v1/users/{ann.id}")
    assert ann.name not in [row["owner"] for row in ask("flows deleted")]
    wait_for(
        lambda: not rig.database.sql('SELECT 1 FROM "user" WHERE id = %s', ann.id), "the erasure"
    )
    assert kept(rig, ann) == [] and not [key for key in site.bucket.objects if ann.id in key]
