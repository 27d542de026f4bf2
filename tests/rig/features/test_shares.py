"""When a share counts, and the operator's commands for shares and teams."""

import json
import shlex
from uuid import uuid4

import pytest
from langflow_ha.dev.rig.backends import PASSWORD
from langflow_ha.inside.state import access, shares
from langflow_ha.node.flows.api import Langflow
from langflow_ha.node.users.accounts import KIT_ID

from tests.support.real_postgresql import psql
from tests.support.rig_flows import echo, said
from tests.support.rig_running import unique
from tests.support.rig_sharing import EDIT, RUN, VIEW, operator, project_of, share

pytestmark = [pytest.mark.patch(name="shared_flows"), pytest.mark.usefixtures("since_1_13")]
HEADERS = {"header_flows": True, "remove_example_flows": True}


@pytest.fixture(scope="module")
def alice(site):
    return site.add_user()


@pytest.fixture(scope="module")
def bob(site):
    return site.add_user()


def sees(user, flow):
    listed = flow in [each["id"] for each in user.call("GET", "/api/v1/flows/", params=HEADERS)]
    assert listed == user.send("GET", f"/api/v1/flows/{flow}").is_success
    return listed


def test_an_operator_shares_a_project_with_a_team_by_names(rig, alice, bob, command):
    name, team = unique("Ann's $(desk) %s"), shlex.quote(unique("Süd 'A' %s"))
    for user in (bob, alice):
        project = user.call("POST", "/api/v1/projects/", json={"name": name})["id"]
    flow = alice.save(echo(rig), folder_id=project)
    add = f"shares add --project {shlex.quote(name)} --team {team} --level run"
    assert "give --owner" in command(add, 1)
    add += f" --owner {alice.name}"
    assert "`teams create`" in command(add, 1)
    command(f"teams create {team}")
    assert "no user 'nobody'" in command(f"teams add {team} {bob.name} nobody", 1)
    (added,) = json.loads(command(f"{add} --json"))["shares"]
    assert json.loads(command(f"{add} --json"))["shares"] == [added] and not sees(bob, flow)
    command(f"teams add {team} {bob.name.upper()}")
    assert said(bob.run(flow)) == "hello"
    assert bob.name in command("teams list") and name in command("shares list")
    command(f"teams delete {team}")
    assert not sees(bob, flow) and name not in command("shares list")


def test_a_share_of_an_earlier_release_waits_for_the_operator(rig, alice, bob, command):
    flow, id_ = alice.save(echo(rig)), str(uuid4())
    rig.database.sql(
        """INSERT INTO authz_share (id, resource_type, resource_id, scope, target_id, permission_level, created_at)
        VALUES (%s, 'flow', %s, 'user', %s, 'write', now())""",
        *(id_, flow, bob.id),
    )
    assert not sees(bob, flow) and id_ in command("shares list --unconfirmed")
    command(f"shares confirm {id_}")
    assert sees(bob, flow) and id_ not in command("shares list --unconfirmed")
    command(f"shares remove {id_}")
    assert not sees(bob, flow)


def test_a_link_is_a_preview_until_it_is_applied(bob, command, tmp_path):
    (file := tmp_path / "people.csv").write_text(
        f"Login;Object ID\r\n{bob.name};{uuid4()}\r\n", "utf-16"
    )
    link = f"users link {file} --identity-column 'object id'"
    assert "linked" in command(link) and bob.name not in command("users identities")
    assert "linked" in command(f"{link} --apply") and bob.name in command("users identities")
    assert "unlinked" in command(f"users unlink {bob.name}")


def test_a_single_flow_shows_its_project_but_not_the_others_in_it(rig, alice, bob):
    project = project_of(alice)
    rig.database.sql(
        """UPDATE folder SET auth_settings = '{"api_key": "her key"}' WHERE id = %s""", project
    )
    flow, other = (alice.save(echo(rig), folder_id=project) for _ in range(2))
    share(alice, flow, bob, EDIT, "flow")
    found = bob.call("GET", f"/api/v1/projects/{project}")
    assert [each["id"] for each in found["flows"]] == [flow] and not sees(bob, other)
    listed = bob.send("GET", "/api/v1/projects/").text
    assert project in listed and "her key" not in listed + str(found)
    new = {"name": unique("new"), "folder_id": project}
    assert bob.send("POST", "/api/v1/flows/", json=new).status_code == 403
    assert bob.send("DELETE", f"/api/v1/flows/{flow}").status_code == 403


def test_a_share_does_not_pass_to_the_next_owner_of_its_id(rig, alice, bob):
    share(bob, project := project_of(bob), bob, EDIT)
    bob.call("DELETE", f"/api/v1/projects/{project}")
    alice.call("PUT", f"/api/v1/projects/{project}", json={"name": unique("hers")})
    assert not sees(bob, alice.save(echo(rig), folder_id=project))


def test_an_error_in_the_policy_denies(rig, alice, bob):
    share(alice, flow := alice.save(echo(rig)), bob, RUN, "flow")
    rig.database.sql("ALTER TABLE authz_team RENAME is_active TO broken")
    try:
        assert bob.run(flow).is_error and bob.send("GET", f"/api/v1/flows/{flow}").is_error
        assert said(alice.run(flow)) == "hello"
    finally:
        rig.database.sql("ALTER TABLE authz_team RENAME broken TO is_active")
    assert said(bob.run(flow)) == "hello"


def test_what_was_withdrawn_stays_so_after_a_restore(rig, alice, bob):
    sql, team = rig.database.sql, unique("team")
    direct, by_team, kept = (alice.save(echo(rig), name=unique("flow")) for _ in range(3))
    path, _ = (share(alice, flow, bob, VIEW, "flow") for flow in (direct, kept))
    operator(rig, "fill-teams", members=[(team, bob.name)])
    operator(
        rig, "share", kind="flow", name=by_team, owner="", scope="team", target=team, level="view"
    )
    tables = "authz_share", "authz_team_member", "langflow_ha_share", "langflow_ha_access"
    backup = {t: sql(f"SELECT json_agg(t)::text FROM {t} t")[0][0] for t in tables}
    alice.call("DELETE", path)
    operator(rig, "change-members", members=[(team, bob.name)], adding=False)
    reading = psql(rig.database.url, access.READ)
    sql("TRUNCATE langflow_ha_access")
    for t, rows in backup.items():
        sql(
            f"INSERT INTO {t} SELECT * FROM json_populate_recordset(NULL::{t}, %s) ON CONFLICT DO NOTHING",
            rows,
        )
    assert sees(bob, direct) and sees(bob, by_team)
    report = json.loads(psql(rig.database.url, access.carry([reading])))
    assert (len(report["shares"]), report["members"]) == (1, [f"{bob.name} of {team}"])
    assert [sees(bob, flow) for flow in (direct, by_team, kept)] == [False, False, True]


def test_flows_as_code_and_the_kits_account_ignore_what_others_share(site, rig, alice, bob):
    project = project_of(alice)
    hers, his = alice.save(echo(rig), folder_id=project), bob.save(echo(rig))
    share(alice, project, bob, EDIT)
    api = Langflow(site.url, bob.name)
    api.log_in(PASSWORD)
    assert api.flows().keys() & {hers, his} == {his} and project not in api.projects()
    assert KIT_ID in shares.GRANTS
