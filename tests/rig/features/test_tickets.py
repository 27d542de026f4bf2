"""An operator answers tickets about two ordinary users with `langflow-ha`."""

import re
import time

import pytest
from langflow_ha import ROOT
from langflow_ha.dev.rig.processes import wait_for
from langflow_ha.node.langflow_exporter import users as exporter
from langflow_ha.node.lib.database import Connection

from tests.support import rig_knowledge
from tests.support.rig_flows import add_trigger, asking, echo, failing, said
from tests.support.rig_running import build, publish, unique
from tests.support.rig_sharing import RUN, project_of, share

pytestmark = [pytest.mark.kit, pytest.mark.usefixtures("since_1_13")]
ON_MACHINES = ("status", "profile")
AWKWARD = "[red]O'Neil\"s %s \x1b[2J"


@pytest.fixture(scope="module")
def ann(site):
    return site.add_user()


def new_key(user, name):
    return user.call("POST", "/api/v1/api_key/", json={"name": name}, headers=user.bearer)


def works(user, key, node):
    headers = {"x-api-key": key["api_key"]}
    return user.send("GET", "/api/v1/users/whoami", via=node, headers=headers).is_success


def test_each_kind_of_failed_run_has_its_owner_component_and_reason(
    rig, ann, bob, n2, ask, command
):
    flow = ann.save(failing(rig), name=(name := unique("flow") + AWKWARD))
    bob.run(bob.save(failing(rig)))
    ann.run(ann.save(echo(rig)))
    ann.webhook(flow, json={"a": 1}, via=n2)
    ann.run(flow)
    ann.background(flow)
    build(ann, flow, "hello")
    line = f"runs list --failed --owner {ann.name}"
    found = wait_for(lambda: len(runs := ask(line)) >= 4 and runs, "four failures")
    assert sorted(run["kind"] for run in found) == [
        "attached",
        "background",
        "playground",
        "webhook",
    ]
    for run in found:
        assert (run["flow"], run["owner"], run["component"]) == (name, ann.name, "API Request")
        assert run["reason"].startswith("Invalid URL")
    assert ask(f"runs list --failed --flow {flow} --limit 1") == found[:1]
    assert ask(f"{line} --since 2999-01-01") == []
    printed = command(line)
    assert "[red]O'Neil\"s %s" in printed and "\x1b" not in printed

    (webhook,) = (run["id"] for run in found if run["kind"] == "webhook")
    shown = wait_for(
        lambda: (run := ask(f"runs show {webhook}"))["components"] and run, "the trace"
    )
    steps = [(step["component"], step["failed"]) for step in shown["components"]]
    assert steps == [("Webhook", False), ("API Request", True)]
    assert shown["node"] in {
        line["node"] for line in shown["log"] if "A component failed" in line["line"]
    }
    with Connection(rig.database.url, 60).cursor() as cursor:
        counted = exporter.read(cursor, time.time())
    assert (ann.name, name, "API Request", 4) in counted.failures
    assert "there is no run" in command(f"runs show {flow}", code=1)


def test_flows_are_found_and_paused_by_name(rig, ann, bob, ask, command):
    name = unique("Report")
    flows = {user.name: user.save(echo(rig), name=name) for user in (ann, bob)}
    assert {row["owner"]: row["id"] for row in ask(f"flows list {name.upper()}")} == flows
    assert ask("flows list %%%") == []
    assert "give --owner" in command(f"runs pause {name}", code=1)
    command(f"runs pause {name} --owner {ann.name}")
    states = {row["owner"]: row["state"] for row in ask(f"flows list {name}")}
    command(f"runs release {flows[ann.name]}")
    assert states == {ann.name: "paused", bob.name: None}
    actions = [event["action"] for event in ask(f"audit {name}")]
    assert actions == ["runs release", "runs pause", "flow create", "flow create"]


@pytest.mark.patch(name="used_keys")
def test_a_leaked_key_is_found_and_refused_on_every_node(site, ann, bob, ask, command, tmp_path):
    name = unique("key")
    leaked, other = new_key(ann, name), new_key(bob, name)
    (file := tmp_path / "key.txt").write_text(f"{leaked['api_key']}\r\n", "utf-8-sig")
    assert works(ann, leaked, site.nodes[1])
    used = {key["owner"]: bool(key["last_used"]) for key in ask(f"keys list {name}")}
    assert used == {ann.name: True, bob.name: False}
    assert "2 API keys match" in command(f"keys revoke {name}", code=1)
    assert "revoked" in command(f"keys revoke --key-file {file} --preview")
    assert works(ann, leaked, site.nodes[0])
    results = [ask(f"keys revoke --key-file {file}")[0]["result"] for _ in range(2)]
    assert results == ["revoked", "unchanged"]
    for node in site.nodes:
        assert not works(ann, leaked, node) and works(bob, other, node)
    (event,) = ask(f"audit {name}")
    assert event["action"] == "keys revoke" and ann.name in event["subject"] and "@" in event["who"]
    file.write_text("")
    assert "no API key matches" in command(f"keys revoke --key-file {file}", code=1)


@pytest.mark.patch(name="traced_users")
def test_tokens_count_for_whoever_ran_the_flow_and_outlast_it(site, rig, model, ask, command):
    owner, guest = site.add_user(), site.add_user()
    flow = owner.save(asking(rig), folder_id=(project := project_of(owner)))
    share(owner, project, guest, RUN)
    command(f"teams create {(team := unique('team'))}")
    command(f"teams add {team} {owner.name} {guest.name}")
    owner.run(flow).raise_for_status()
    guest.run(flow).raise_for_status()
    build(guest, flow, "hello")
    tokens = "SELECT sum(total_tokens) FROM trace WHERE flow_id = %s HAVING count(*) = 3"
    ((total,),) = wait_for(lambda: rig.database.sql(tokens, flow), "three traces")
    owner.call("DELETE", f"/api/v1/flows/{flow}")

    calls = {row["user"]: row["calls"] for row in ask("usage")}
    assert (calls[owner.name], calls[guest.name]) == (1, 2)
    with Connection(rig.database.url, 60).cursor() as cursor:
        metrics = list(exporter.metrics(exporter.read(cursor, time.time())))
    assert f'langflow_model_usage{{user="{guest.name}",unit="calls"}} 2' in metrics
    for by, column, value in (("flow", "id", flow), ("team", "team", team)):
        (row,) = (row for row in ask(f"usage --by {by}") if row[column] == value)
        assert row["input_tokens"] + row["output_tokens"] == total > 0
    (row,) = ask(f"usage --by model --user {guest.name}")
    assert (row["model"], row["calls"]) == (model.requests[0]["model"], 2)


@pytest.mark.patch(name="named_users")
def test_the_model_gateway_gets_the_name_of_whoever_asks(site, rig, ann, bob, model):
    def names(action):
        model.headers.clear()
        action()
        return {headers.get("x-user") for headers in model.headers if "content-length" in headers}

    flow = ann.save(asking(rig, stream=True), folder_id=(project := project_of(ann)))
    share(ann, project, bob, RUN)
    assert names(lambda: said(ann.run(flow))) == {ann.name}
    assert names(lambda: build(bob, flow, "hello")) == {bob.name}
    agent = bob.save(asking(rig, "Agent"))
    assert names(lambda: bob.outcome(bob.background(agent))) == {bob.name}
    base = rig_knowledge.create(ann)
    assert names(lambda: rig.outcomes(rig_knowledge.upload(ann, base))) == {ann.name}

    canvas = rig.canvas()
    forged = {"url_input": f"{model.url}/v1/embeddings", "method": "POST"}
    forged |= {"headers": [{"key": "X-User", "value": ann.name}]}
    body = [{"key": "input", "value": "text"}]
    canvas.add("ChatOutput", input_value=canvas.add("APIRequest", body=body, **forged))
    assert names(lambda: bob.run(bob.save(canvas))) == {bob.name}


def test_the_audit_trail_follows_a_flow_through_a_rename_and_its_deletion(rig, ann, bob, ask):
    flow = ann.save(echo(rig), name=(old := unique("old")))
    bob.save(echo(rig))
    ann.call("PATCH", f"/api/v1/flows/{flow}", json={"name": (new := unique("new"))})
    ann.call("DELETE", f"/api/v1/flows/{flow}")
    events = ask(f"audit {old}")
    assert [(e["who"], e["via"], e["action"], e["subject"]) for e in events] == [
        (ann.name, "API key rig", "flow delete", new),
        (ann.name, "API key rig", "flow patch", new),
        (ann.name, "API key rig", "flow create", old),
    ]
    assert events[1]["fields"] == "name"
    assert ask(f"audit {flow}") == events == ask(f"audit --user {ann.name} --limit 3")


def test_the_superusers_role_is_granted_and_taken_at_once(site, ann, bob, ask, command):
    def manages(user):
        return [user.send("GET", "/api/v1/users/", via=node).is_success for node in site.nodes]

    assert "promoted" in command(f"users promote {ann.id} --preview")
    assert manages(ann) == [False, False]
    command(f"users promote {ann.name}")
    granted = manages(ann), manages(bob)
    assert ask(f"users demote {ann.name} {bob.name}")[1]["result"] == "unchanged"
    assert (*granted, manages(ann)) == ([True, True], [False, False], [False, False])
    assert "refused" in command("users demote admin", code=1)
    assert [e["action"] for e in ask(f"audit {ann.name} --limit 2")] == [
        "users demote",
        "users promote",
    ]


def test_a_disable_names_what_it_stops(site, rig, ask):
    user = site.add_user()
    user.save(failing(rig), name="Hook")
    publish(user, user.save(echo(rig), name="Chat"))
    _, trigger = add_trigger(user, failing(rig, "ScheduleTrigger"))
    user.call("POST", f"/api/v1/triggers/{trigger}/enable")
    shown = ask(f"users show {user.name.upper()}")
    previewed = ask(f"users disable {user.id} --preview")
    (done,) = ask(f"users disable {user.name}")
    assert previewed == [done]
    kinds = {each["kind"]: each["name"] for each in done["stopped"]}
    assert kinds.keys() == {"webhook", "public flow", "API key", "trigger"}
    assert (kinds["webhook"], kinds["public flow"]) == ("Hook", "Chat")
    assert (shown["entry_points"], shown["flows"]) == (done["stopped"], 3)


def test_the_commands_of_the_manual_print_the_columns_that_it_shows(site, rig, command, tmp_path):
    user = site.add_user()
    flow = user.save(failing(rig), name=(name := unique("Invoices")))
    user.webhook(flow, json={})
    user.run(user.save(asking(rig))).raise_for_status()
    rig.outcomes(flow)
    ((run,),) = rig.database.sql("SELECT job_id::text FROM job WHERE flow_id = %s", flow)
    (tmp_path / "key").write_text(new_key(user, "nightly")["api_key"])
    user.call("DELETE", f"/api/v1/flows/{user.save(echo(rig), name='Digest')}")
    file = user.call("POST", "/api/v2/files", files={"file": ("prices.csv", b"a,b")})
    user.call("DELETE", f"/api/v2/files/{file['id']}")
    words = {
        "ann": user.name,
        "bob": site.add_user().name,
        "Invoices": name,
        "leaked.txt": str(tmp_path / "key"),
    }
    page = (ROOT / "docs/tickets.md").read_text()
    examples = re.findall(r"^\$ langflow-ha (.*)\n(?:([^$`\n].*)\n)?", page, re.MULTILINE)
    assert len(examples) == page.count("$ langflow-ha")
    examples.sort(
        key=lambda each: each[0].startswith(("users disable", "users transfer", "users remove"))
    )
    # These need systemd. molecule/shared/tests/test_on_call.py runs them.
    for line, heading in (each for each in examples if each[0].split()[0] not in ON_MACHINES):
        line = re.sub(r"[0-9a-f-]{36}", run, line)
        printed = command(" ".join(words.get(word, word) for word in line.split()))
        if heading:
            assert printed.splitlines()[0].split() == [words.get(w, w) for w in heading.split()]
