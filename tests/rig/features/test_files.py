"""A user's files and a flow's files, in the object store."""

import io
import json
import os
import uuid
import zipfile
from urllib.parse import quote

import pytest

from tests.support.rig_flows import echo

FILES = "/api/v2/files"


def upload(user, name, content, **more):
    return user.call("POST", FILES, files={"file": (name, content)}, **more)


def attach(user, flow, files, **more):
    """Return the end of the file's URLs."""
    sent = user.call("POST", f"/api/v1/files/upload/{flow}", files=files, **more)
    return f"{flow}/{sent['file_path'].partition('/')[2]}"


def keys_of(site, content):
    return {key for key, stored in site.bucket.objects.items() if stored == content}


def read_by_a_flow(rig, user, flow, path, node):
    canvas = rig.canvas()
    file = canvas.add("File")
    file["data"]["node"]["template"]["path"]["file_path"] = [path]
    canvas.add("ChatOutput", input_value=file)
    user.call("PATCH", f"/api/v1/flows/{flow}", json={"data": canvas.data})
    return user.run(flow, via=node).text


@pytest.mark.parametrize(
    ("name", "size"),
    [("a.txt", 100), ("Grüße 報告 (1) 50% +&.txt", 100), ("large.bin", 20 * 2**20)],
)
def test_a_file_comes_back_unchanged_from_the_other_node(site, alice, n1, n2, name, size):
    content = os.urandom(size)
    path = f"{FILES}/{upload(alice, name, content, via=n1)['id']}"
    (key,) = keys_of(site, content)
    assert alice.send("GET", path, via=n2).content == content
    alice.call("DELETE", path, via=n2)
    assert alice.send("GET", path, via=n1).status_code == 404
    # It is set aside for a restore; test_deleted.py follows it from there.
    assert key not in site.bucket.objects


def test_a_second_file_of_the_same_name_keeps_the_first(alice):
    name = f"{uuid.uuid4().hex}.txt"
    ids = [upload(alice, name, content)["id"] for content in (b"first", b"second")]
    assert [alice.send("GET", f"{FILES}/{id_}").text for id_ in ids] == ["first", "second"]


def test_a_renamed_file_keeps_its_content(alice):
    id_, name = upload(alice, "draft.txt", b"text")["id"], uuid.uuid4().hex
    alice.call("PUT", f"{FILES}/{id_}", params={"name": name})
    assert {file["id"]: file["name"] for file in alice.call("GET", FILES)}[id_] == name
    assert alice.send("GET", f"{FILES}/{id_}").text == "text"


def test_files_are_downloaded_and_deleted_together(site, alice):
    user, contents = site.add_user(), {f"{n}.txt": uuid.uuid4().bytes for n in "abc"}
    hers = upload(alice, "a.txt", b"hers")["id"]
    a, b, c = (upload(user, name, content)["id"] for name, content in contents.items())
    archive = zipfile.ZipFile(
        io.BytesIO(user.send("POST", f"{FILES}/batch/", json=[a, b, c]).content)
    )
    assert {name: archive.read(name) for name in archive.namelist()} == contents
    keys = {key for content in contents.values() for key in keys_of(site, content)}
    user.call("DELETE", f"{FILES}/batch/", json=[a, b])
    assert [file["id"] for file in user.call("GET", FILES)] == [c]
    user.call("DELETE", FILES)
    assert user.call("GET", FILES) == []
    assert len(keys) == 3 and not keys & site.bucket.objects.keys()
    assert alice.send("GET", f"{FILES}/{hers}").text == "hers"


def test_only_its_owner_and_her_flows_read_a_file(rig, alice, bob, n1, n2):
    secret = uuid.uuid4().hex
    file = upload(alice, "plan.txt", secret.encode(), via=n1)
    path = f"{FILES}/{file['id']}"
    assert file["id"] not in bob.send("GET", FILES).text
    for method in ("GET", "PUT", "DELETE"):
        assert bob.send(method, path, params={"name": "his"}).status_code == 404
    for method in ("POST", "DELETE"):
        assert bob.send(method, f"{FILES}/batch/", json=[file["id"]]).is_error
    assert secret not in read_by_a_flow(rig, bob, bob.save(echo(rig)), file["path"], n2)
    assert secret in read_by_a_flow(rig, alice, alice.save(echo(rig)), file["path"], n2)


def test_a_chats_picture_is_shown_by_the_other_node_to_its_owner(site, rig, alice, bob, n1, n2):
    flow, content = alice.save(echo(rig)), b"\x89PNG\r\n\x1a\n" + uuid.uuid4().bytes
    picture = {"file": ("Grüße 1.png", content)}
    path = attach(alice, flow, picture, via=n1)
    listed = alice.call("GET", f"/api/v1/files/list/{flow}", via=n2)["files"]
    assert [f"{flow}/{name}" for name in listed] == [path]
    for method, route in (("GET", "download"), ("GET", "images"), ("DELETE", "delete")):
        assert bob.send(method, f"/api/v1/files/{route}/{quote(path)}").status_code == 404
    assert bob.send("POST", f"/api/v1/files/upload/{flow}", files=picture).status_code == 404
    for route in ("download", "images"):
        assert alice.send("GET", f"/api/v1/files/{route}/{quote(path)}", via=n2).content == content
    alice.call("DELETE", f"/api/v1/files/delete/{quote(path)}")
    assert content not in site.bucket.objects.values()


@pytest.mark.parametrize(
    "route",
    ["files/upload", pytest.param("upload", marks=pytest.mark.patch(name="distinct_uploads"))],
)
def test_a_flow_reads_its_upload_on_each_node(site, rig, alice, route):
    flow, text = alice.save(echo(rig)), uuid.uuid4().hex
    sent = alice.call("POST", f"/api/v1/{route}/{flow}", files={"file": ("note.txt", text)})
    for node in site.nodes:
        assert text in read_by_a_flow(rig, alice, flow, sent["file_path"], node)


@pytest.mark.patch(name="former_owners")
def test_a_deleted_flows_files_come_back_only_to_its_owner(rig, alice, bob):
    def imports(user, flow):
        export = {
            "file": ("flow.json", json.dumps({"id": flow, "name": flow, "data": echo(rig).data}))
        }
        return user.send("POST", "/api/v1/flows/upload/", files=export)

    with_file, without = alice.save(echo(rig)), alice.save(echo(rig))
    download = "/api/v1/files/download/" + attach(alice, with_file, {"file": ("a.txt", "hers")})
    alice.call("DELETE", "/api/v1/flows/", json=[with_file, without])
    refusal = imports(bob, with_file)
    assert bob.send("GET", download).status_code == 404
    assert "Leave out the flow's id" in refusal.text
    assert imports(bob, without).json()[0]["id"] == without
    imports(alice, with_file).raise_for_status()
    assert alice.send("GET", download).text == "hers"
