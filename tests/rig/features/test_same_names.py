"""No upload replaces another file that has, or had, its name."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.support.rig_flows import echo

pytestmark = pytest.mark.patch(name="distinct_uploads")
FILES = "/api/v2/files"


def upload(user, name, content, route=FILES, **more):
    return user.call("POST", route, files={"file": (name, content)}, **more)


def contents(user, files):
    return [user.send("GET", f"{FILES}/{file['id']}").text for file in files]


@pytest.mark.parametrize(("length", "append"), [(32, False), (251, False), (32, True)])
def test_a_renamed_file_outlives_a_new_one_of_its_former_name(alice, length, append):
    name = uuid.uuid4().hex.ljust(length, "x") + ".txt"
    first = upload(alice, name, "first")
    alice.call("PUT", f"{FILES}/{first['id']}", params={"name": uuid.uuid4().hex})
    second = upload(alice, name, "second", params={"append": append})
    assert contents(alice, [first, second]) == ["first", "second"]
    alice.call("DELETE", f"{FILES}/{second['id']}")
    assert contents(alice, [first]) == ["first"]


def test_files_of_one_name_that_arrive_together_are_all_kept(alice):
    stem, texts = uuid.uuid4().hex, ["a.txt", "b.txt", "c.txt", "d.txt", "e.csv", "f.md"]
    with ThreadPoolExecutor(len(texts)) as pool:
        files = list(pool.map(lambda text: upload(alice, stem + text[1:], text), texts))
    assert contents(alice, files) == texts


@pytest.mark.parametrize("route", ["/api/v1/files/upload/{}", f"{FILES}?ephemeral=true"])
def test_attachments_of_one_name_are_all_kept(site, rig, alice, route):
    route, pictures = route.format(alice.save(echo(rig))), [uuid.uuid4().bytes for _ in range(6)]
    with ThreadPoolExecutor(len(pictures)) as pool:
        files = pool.map(lambda picture: upload(alice, "image.png", picture, route), pictures)
    paths = [file.get("path") or file["file_path"] for file in files]
    assert [site.bucket.objects[f"files/{path}"] for path in paths] == pictures


def test_renames_and_uploads_of_one_name_at_the_same_time_change_no_file(alice):
    name, texts = f"{uuid.uuid4().hex}.txt", [str(number) for number in range(8)]

    def upload_and_rename(text):
        file = upload(alice, name, text)
        alice.call("PUT", f"{FILES}/{file['id']}", params={"name": uuid.uuid4().hex})
        return file

    with ThreadPoolExecutor(4) as pool:
        files = list(pool.map(upload_and_rename, texts))
    assert contents(alice, files) == texts


def test_an_upload_keeps_an_attachment_that_an_earlier_release_stored_under_its_name(site, alice):
    name = f"{uuid.uuid4().hex}.txt"
    site.bucket.objects[key := f"files/{alice.id}/{name}"] = b"attached"
    assert contents(alice, [upload(alice, name, "new")]) == ["new"]
    assert site.bucket.objects[key] == b"attached"


@pytest.mark.parametrize("action", ["append", "delete", "delete several"])
def test_two_files_to_which_an_earlier_release_gave_one_object_are_independent(
    site, rig, alice, action
):
    renamed, newer = (upload(alice, f"{uuid.uuid4().hex}.txt", "shared") for _ in range(2))
    rig.database.sql("UPDATE file SET path = %s WHERE id = %s", newer["path"], renamed["id"])
    if action == "append":
        upload(alice, f"{newer['name']}.txt", " and more", params={"append": True})
        assert contents(alice, [newer]) == ["shared and more"]
    elif action == "delete":
        alice.call("DELETE", f"{FILES}/{newer['id']}")
    else:
        alice.call("DELETE", f"{FILES}/batch/", json=[newer["id"]])
    assert contents(alice, [renamed]) == ["shared"]
    alice.call("DELETE", f"{FILES}/{renamed['id']}")
    assert (f"files/{newer['path']}" in site.bucket.objects) == (action == "append")
