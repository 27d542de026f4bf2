"""A copy of a login's cookies is worthless on every node once that login has ended."""

import subprocess
import time

import httpx
import pytest
from langflow_ha.controller.users.payload import program
from langflow_ha.dev.rig.backends import PASSWORD

from tests.support.rig_flows import echo

ended_logins = pytest.mark.patch(name="ended_logins")


class Browser:
    def __init__(self, site, **tokens):
        self.site, self.tokens = site, tokens

    @classmethod
    def of(cls, site, user, password=PASSWORD):
        login = {"username": user.name, "password": password}
        return cls(site, **cls(site).send("POST", "/api/v1/login", data=login).json())

    def send(self, method, path, node=None, **more):
        cookies = "; ".join(f"{name}_lf={token}" for name, token in self.tokens.items())
        headers = {"cookie": cookies} if cookies else {}
        url = (node or self.site).url + path
        return httpx.request(method, url, headers=headers, trust_env=False, timeout=180, **more)

    def renewed(self):
        return Browser(self.site, **self.send("POST", "/api/v1/refresh").raise_for_status().json())

    def answers(self):
        """Return the statuses of a request and of a refresh, on each node."""
        requests = (("GET", "/api/v1/users/whoami"), ("POST", "/api/v1/refresh"))
        return {self.send(*r, node).status_code for r in requests for node in self.site.nodes}


@ended_logins
def test_a_logout_ends_that_login_with_its_renewed_copies_and_no_other(site, alice, bob):
    own, second, bobs = (Browser.of(site, user) for user in (alice, alice, bob))
    copy = own.renewed().renewed()
    assert copy.answers() == {200}
    own.send("POST", "/api/v1/logout").raise_for_status()
    assert own.answers() == copy.answers() == {401}
    assert second.answers() == bobs.answers() == Browser.of(site, alice).answers() == {200}


@ended_logins
@pytest.mark.parametrize("by", ["user", "operator"])
def test_a_new_password_ends_all_logins_but_no_api_key(site, rig, n1, bob, by):
    user, new = site.add_user(), "another password"
    own, second, bobs = (Browser.of(site, each) for each in (user, user, bob))
    if by == "user":
        change = {"current_password": PASSWORD, "password": new}
        own.send("PATCH", f"/api/v1/users/{user.id}/reset-password", json=change).raise_for_status()
    else:
        request = {"username": user.name, "password": new, "generated": False}
        command = {"input": program([request], "reset-password").encode(), "env": n1.environment}
        subprocess.run([n1.venv / "bin/python", "-I", "-"], check=True, **command)
    assert own.answers() == second.answers() == {401}
    assert Browser.of(site, user, new).answers() == bobs.answers() == {200}
    assert user.run(user.save(echo(rig))).is_success


@ended_logins
def test_enabling_a_user_revives_no_login(site, admin):
    browser = Browser.of(site, user := site.add_user())
    for active in (False, True):
        admin.call("PATCH", f"/api/v1/users/{user.id}", json={"is_active": active})
        assert browser.answers() == {401}
    assert Browser.of(site, user).answers() == {200}


@ended_logins
def test_a_login_from_before_the_upgrade_goes_on_until_its_logout(site, n1):
    def sign(user, key, issued):
        import jwt

        return {
            f"{kind}_token": jwt.encode({"sub": user, "type": kind, "exp": issued + life}, key)
            for kind, life in (("access", 3600), ("refresh", 7 * 86400))
        }

    user, key = site.add_user(), n1.environment["LANGFLOW_SECRET_KEY"]
    old = Browser(site, **site.client(sign, user.id, key, int(time.time()) - 60))
    copy = old.renewed()
    assert old.answers() == copy.answers() == {200}
    old.send("POST", "/api/v1/logout").raise_for_status()
    assert old.answers() == copy.answers() == {401}


@pytest.mark.patch(name="disabled_owners")
def test_a_public_flow_answers_only_while_its_owner_is_enabled(site, rig, admin):
    user = site.add_user()
    flow = user.save(echo(rig), access_type="PUBLIC")

    def answers():
        return {
            httpx.request(
                method,
                node.url + path,
                json=body,
                cookies={"client_id": "a"},
                trust_env=False,
                timeout=180,
            ).status_code
            for node in site.nodes
            for method, path, body in (
                ("GET", f"/api/v1/flows/public_flow/{flow}", None),
                ("POST", f"/api/v1/build_public_tmp/{flow}/flow", {}),
            )
        }

    for active, status in ((False, 404), (True, 200)):
        admin.call("PATCH", f"/api/v1/users/{user.id}", json={"is_active": active})
        assert answers() == {status}
