"""Uploads with append=true, in the object store."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

FILES = "/api/v2/files"
pytestmark = pytest.mark.patch(name="appended_files")


def append(user, name, text, **more):
    return user.send("POST", FILES, params={"append": True}, files={"file": (name, text)}, **more)


def content(user, answer):
    assert answer.status_code == 201, answer.text
    return user.send("GET", f"{FILES}/{answer.json()['id']}").text


def test_each_node_continues_the_users_own_file(alice, bob, n1, n2):
    name = f"{uuid.uuid4().hex}.txt"
    first = alice.send("POST", FILES, files={"file": (name, b"one\n")}, via=n1)
    assert content(bob, append(bob, name, b"his\n")) == "his\n"
    append(alice, name, b"two\n", via=n2)
    last = append(alice, name, b"three\n", via=n1)
    assert content(alice, last) == content(alice, first) == "one\ntwo\nthree\n"
    assert last.json()["size"] == 14


def test_appends_at_once_make_one_file_with_every_line(alice):
    name, lines = f"{uuid.uuid4().hex}.txt", [f"line {n}" for n in range(12)]
    with ThreadPoolExecutor(len(lines)) as pool:
        answers = list(pool.map(lambda line: append(alice, name, f"{line}\n".encode()), lines))
    for answer in answers:
        assert sorted(content(alice, answer).splitlines()) == sorted(lines)


def test_appends_end_at_the_size_limit_of_an_upload(rig, alice):
    name = f"{uuid.uuid4().hex}.txt"
    first = append(alice, name, b"kept")
    limit = alice.call("GET", "/api/v1/config")["max_file_size_upload"] * 2**20
    rig.database.sql("UPDATE file SET size = %s WHERE id = %s", limit, first.json()["id"])
    refused = append(alice, name, b"more")
    assert (refused.status_code, "Begin a new file" in refused.text) == (413, True)
    assert content(alice, first) == "kept"
