"""Ann leaves, and an operator gives her work to Bob, who has things of the same names. Carl works with her."""

import pytest
from langflow_ha.dev.rig.processes import wait_for

from tests.support import rig_knowledge
from tests.support.rig_flows import add_trigger, echo, fire, gated, said, saying, with_variable
from tests.support.rig_running import unique
from tests.support.rig_sharing import EDIT, RUN, change, project_of, reading, share

pytestmark = [pytest.mark.kit, pytest.mark.usefixtures("since_1_13")]
FILES, NAME = "/api/v2/files", "Preise ü.txt"


def store(user, text):
    return user.call("POST", FILES, files={"file": (NAME, text.encode())})


def searching(rig, base):
    canvas = rig.canvas()
    found = canvas.add("Knowledge", mode="Retrieve", knowledge_base=base, search_query="spare key")
    canvas.add("ChatOutput", input_value=(found, "retrieve_data"))
    return canvas


def add_variable(user, name, value):
    variable = {"name": name, "value": value, "type": "Generic", "default_fields": []}
    user.call("POST", "/api/v1/variables/", json=variable)


def erased(rig, user):
    return not rig.database.sql('SELECT 1 FROM "user" WHERE id = %s', user.id)


def test_bob_has_all_of_anns_work_also_after_her_account_is_removed(site, rig, ask, command):
    ann, bob, carl = (site.add_user() for _ in range(3))
    files, flows, base = {}, {}, unique("handbook")
    for user, lines in ((ann, rig_knowledge.LINES), (bob, ["Bob's spare key is lost."])):
        files[user] = store(user, f"prices of {user.name}")
        flows[user] = user.save(reading(rig, files[user]), name="Prices")
        upload = {"files": ("handbook.txt", "\n".join(lines).encode())}
        rig_knowledge.create(user, base)
        assert rig_knowledge.ingested(rig, rig_knowledge.upload(user, base, upload))
    project = project_of(ann)
    search = ann.save(searching(rig, base), folder_id=project)
    share(ann, project, carl, RUN)
    endpoint = unique("endpoint")
    ann.save(with_variable(rig, "GREETING"), endpoint_name=endpoint)
    add_variable(ann, "GREETING", "Ann's secret")
    gate = rig.gates.new().open()
    hook = ann.save(gated(rig, gate))
    triggered, trigger = add_trigger(ann, gated(rig, gate, "ScheduleTrigger"))
    ann.call("POST", f"/api/v1/triggers/{trigger}/enable")
    carls = carl.save(echo(rig))
    share(carl, carls, ann, EDIT, "flow")
    change(ann, carls, reading(rig, files[ann])).raise_for_status()
    command(f"users disable {ann.name}")
    assert "users transfer" in command(f"users remove {ann.name}", code=1)

    line, stored = f"users transfer {ann.name} {bob.id}", dict(site.bucket.objects)
    previewed = ask(f"{line} --preview")
    assert site.bucket.objects == stored and bob.send("GET", f"/api/v1/flows/{hook}").is_error
    done = ask(line)
    assert done == previewed
    notes = {(row["kind"], row["name"]): row["note"] for row in done if row["result"] == "stays"}
    assert notes == {
        ("variable", "GREETING"): f"{bob.name} must supply it",
        ("API key", "rig"): f"its callers need a key of {bob.name}",
    }
    assert {row["result"] for row in ask(line)} == {"stays"}
    ask(f"users remove {ann.name} --preview")
    assert ask(f"users remove {ann.name}")[0]["result"] == "removed"
    wait_for(lambda: erased(rig, ann), "the erasure")
    assert ask(f"users remove {ann.name}")[0]["result"] == "no such user"

    for node in site.nodes:
        for user in (ann, bob):
            assert said(bob.run(flows[user], via=node)) == f"prices of {user.name}"
        assert said(carl.run(carls, via=node)) == f"prices of {ann.name}"
        for user in (bob, carl):
            found = said(user.run(search, via=node))
            assert "blue door" in found and "lost" not in found
    assert bob.send("GET", f"{FILES}/{files[ann]['id']}").text == f"prices of {ann.name}"
    assert rig_knowledge.chunks(bob, base) == ["Bob's spare key is lost."]
    assert "Ann's secret" not in bob.run(endpoint).text
    add_variable(bob, "GREETING", "Bob's own")
    assert said(bob.run(endpoint)) == "Bob's own"
    bob.webhook(hook, json={"order": 7}).raise_for_status()
    fire(bob, trigger)
    assert rig.outcomes(hook) == rig.outcomes(triggered) == ["completed"]
    assert {"order": 7} in gate.requests


def test_a_transfer_that_would_break_or_endanger_something_is_refused(site, rig, bob, command):
    ann, endpoint, gate = site.add_user(), unique("endpoint"), rig.gates.new()
    flow = ann.save(saying(rig, "Ann's"), endpoint_name=endpoint)
    bob.save(echo(rig), endpoint_name=endpoint)
    ann.webhook(hook := ann.save(gated(rig, gate)), json={"a": 1})
    gate.reached()
    refusal = command(f"users transfer {ann.name} {bob.name}", code=1)
    assert endpoint in refusal and "1 runs" in refusal
    gate.open()
    assert rig.outcomes(hook) == ["completed"]
    assert "superuser" in command(f"users transfer {ann.name} admin", code=1)
    assert "different" in command(f"users transfer {ann.name} {ann.id}", code=1)
    assert "needs the account" in command("users remove admin --erase", code=1)
    assert said(ann.run(flow)) == "Ann's"
    command(f"users remove {ann.name} --erase")
    wait_for(lambda: erased(rig, ann), "the erasure")
