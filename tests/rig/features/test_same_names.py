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
