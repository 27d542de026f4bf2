"""Single sign-on: logins end, groups become teams, and accounts are linked. The node has no Valkey queue, as a tenant's."""

import subprocess
import time
from uuid import uuid4

import httpx
import pytest
from langflow_ha.controller.users.payload import program
from langflow_ha.inside.state import access
from langflow_ha.node.tickets.cli import execute

from tests.support.real_postgresql import psql
from tests.support.rig_flows import echo
from tests.support.rig_sharing import operator

pytestmark = [pytest.mark.rig, pytest.mark.patch(name="ended_logins")]
# The second has LangFlow's other way to find a request's user.
PATHS = "/api/v1/users/whoami", "/api/v1/mcp/streamable"


class Client:
    """Has one token, or else gets a new one for each request, and the name that the balancer gave its sign-in."""

    def __init__(self, special, user, token=None):
        self.special, self.user, self.token = special, user, token
        self.login = {} if token else {"x-langflow-login": f"{time.time_ns() // 10**6}-{uuid4()}"}

    def send(self, method, path):
        token = self.token or self.special.provider.token(self.user)
        headers = {"authorization": f"Bearer {token}", **self.login}
        url = self.special.node.url + path
        return httpx.request(method, url, headers=headers, trust_env=False, timeout=180)

    def admitted(self):
        (same,) = {self.send("GET", path).status_code != 401 for path in PATHS}
        return same and self.send("GET", PATHS[0]).is_success


def users(special, verb, name, **more):
    request = {"username": name, "password": uuid4().hex, "generated": True, **more}
    command = {"input": program([request], verb), "env": special.node.environment, "text": True}
    return subprocess.check_output([special.node.venv / "bin/python", "-I", "-"], **command)


def test_a_logout_ends_that_session_and_the_copies_of_its_tokens(special):
    ann, bob = uuid4().hex, uuid4().hex
    own, second, bobs = (Client(special, user) for user in (ann, ann, bob))
    copy, bobs_copy = (Client(special, u, special.provider.token(u, age=30)) for u in (ann, bob))
    assert own.admitted() and copy.admitted()
    own.send("POST", "/api/v1/logout").raise_for_status()
    assert not own.admitted() and not copy.admitted()
    assert all(c.admitted() for c in (second, bobs, bobs_copy, Client(special, ann)))


@pytest.mark.parametrize("verbs", [["reset-password"], ["disable", "enable"]], ids="-".join)
def test_an_operator_ends_all_earlier_sessions_and_tokens(special, verbs):
    ann = uuid4().hex
    session, bobs = Client(special, ann), Client(special, uuid4().hex)
    copy = Client(special, ann, special.provider.token(ann))
    assert session.admitted() and copy.admitted() and bobs.admitted()
    for verb in verbs:
        users(special, verb, ann)
        assert not session.admitted() and not copy.admitted()
    assert Client(special, ann).admitted() and bobs.admitted()


def test_a_reset_ends_a_password_login_and_on_request_the_keys_also_for_a_restore(special):
    user = special.rig.add_user()
    flow = user.save(echo(special.rig))
    browser = Client(special, user.name, user.bearer["authorization"].split()[1])
    assert browser.admitted()
    assert '"name": "rig"' in users(special, "reset-password", user.name)
    assert not browser.admitted() and user.send("GET", f"/api/v1/flows/{flow}").is_success
    users(special, "reset-password", user.name, revoke=True)
    assert user.run(flow).status_code == 403 and special.user.call("GET", PATHS[0])

    # As a backup has the key.
    database = special.rig.database
    reading = psql(database.url, access.READ)
    database.sql("UPDATE apikey SET is_active = true WHERE user_id = %s", user.id)
    database.sql("DELETE FROM langflow_ha_access WHERE id IN (SELECT id FROM apikey)")
    assert user.send("GET", f"/api/v1/flows/{flow}").is_success
    assert f"rig of {user.name}" in psql(database.url, access.carry([reading]))
    assert user.run(flow).status_code == 403


def signed_in(special, name, path=PATHS[0], **claims):
    return Client(special, name, special.provider.token(name, **claims)).send("GET", path)


def test_a_logins_groups_are_its_teams_and_one_makes_administrators(special, since_1_13):
    rig, ann, group, own = special.rig, uuid4().hex, f"/Sales & {uuid4().hex}", uuid4().hex
    path = f"/api/v1/flows/{(flow := special.user.save(echo(rig)))}"
    assert signed_in(special, ann, groups=[group, "operators"]).json()["is_superuser"]
    operator(
        rig, "share", kind="flow", name=flow, owner="", scope="team", target=group, level="view"
    )
    operator(rig, "fill-teams", members=[(own, ann)])
    assert signed_in(special, ann, path, groups=[group]).is_success
    assert not signed_in(special, ann, groups=[group]).json()["is_superuser"]
    # A provider leaves the claim out when no group is left.
    assert signed_in(special, ann, path).status_code == 404
    assert [row["team"] for row in operator(rig, "list-teams") if row["user"] == ann] == [own]
    rig.database.sql('UPDATE "user" SET is_superuser = true WHERE username = %s', ann)
    assert signed_in(special, ann, groups=["operators"]).json()["is_superuser"]
    assert signed_in(special, ann, groups=[]).json()["is_superuser"]


def test_only_an_operator_links_an_identity_to_an_existing_account(special, since_1_13):
    rig, user, identity = special.rig, special.rig.add_user(), uuid4().hex

    def account():
        return signed_in(special, user.name, sub=identity).json()["id"]

    assert (second := account()) != user.id
    (preview,) = operator(rig, "link", pairs=[(user.name, identity)], preview=True)
    assert "the empty account" in preview["result"] and account() == second
    assert operator(rig, "link", pairs=[(user.name, identity)]) == [preview]
    assert account() == user.id
    taken = execute(rig.database.url, "link", pairs=[(rig.add_user().name, identity)])
    assert f"signs in as {user.name}" in taken["refused"]
    assert account() == user.id
