"""A name that is taken, or that the database cannot store, gets a clear answer."""

import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest

VARIABLES, PROJECTS, FILES = "/api/v1/variables/", "/api/v1/projects/", "/api/v2/files"


def variable(name):
    return {"name": name, "value": "a", "type": "Generic", "default_fields": []}


def together(user, route, body):
    with ThreadPoolExecutor(8) as pool:
        return list(pool.map(lambda _: user.send("POST", route, json=body), range(8)))


@pytest.mark.patch(name="unique_names")
def test_a_variable_exists_once(alice, bob):
    name = uuid.uuid4().hex
    answers = together(alice, VARIABLES, variable(name))
    other = alice.call("POST", VARIABLES, json=variable(uuid.uuid4().hex))["id"]
    renamed = alice.send("PATCH", VARIABLES + other, json={"id": other, "name": name})
    assert [each["name"] for each in alice.call("GET", VARIABLES)].count(name) == 1
    assert sorted(answer.status_code for answer in [*answers, renamed]) == [201] + [400] * 8
    bob.call("POST", VARIABLES, json=variable(name))


@pytest.mark.patch(name="unique_names")
def test_projects_of_one_name_that_arrive_together_are_numbered(alice):
    name = uuid.uuid4().hex
    names = {answer.json().get("name") for answer in together(alice, PROJECTS, {"name": name})}
    assert names == {name, *(f"{name} ({number})" for number in range(1, 8))}


@pytest.mark.patch(name="refused_values")
def test_a_rename_to_a_taken_name_is_refused(alice):
    uploads = ({"file": (f"{uuid.uuid4().hex}.txt", "a")} for _ in range(2))
    first, second = (alice.call("POST", FILES, files=each) for each in uploads)
    answer = alice.send("PUT", f"{FILES}/{second['id']}", params={"name": first["name"]})
    assert (answer.status_code, "another name" in answer.text) == (409, True)
    assert {first["name"], second["name"]} <= {file["name"] for file in alice.call("GET", FILES)}


@pytest.mark.patch(name="refused_values")
@pytest.mark.parametrize("route", [VARIABLES, PROJECTS, "/api/v1/flows/"])
def test_a_null_character_in_a_name_is_refused(alice, route):
    answer = alice.send("POST", route, json=variable("a\0b"))
    assert (answer.status_code, "null character" in answer.text) == (400, True), answer.text
