"""The kit logs in after the administrator has changed their password."""

import asyncio
import secrets

import pytest
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.controller.site.remote import SshRemote
from langflow_ha.controller.users.remote import ask
from langflow_ha.drills.api.http import Api, client
from langflow_ha.drills.runs.user import call
from langflow_ha.drills.session import logged_in
from langflow_ha.node.users.accounts import KIT_NAME


# Its logins would use up the rate limit of tests that do not wait for it.
@pytest.mark.last
def test_the_kit_logs_in_after_the_administrator_changed_the_password(lab, credentials):
    site = load_site(lab=lab.name)

    def users(verb, *requests):
        return asyncio.run(ask(site, SshRemote(), verb, requests, ""))

    async def change_and_log_in():
        async with client(site.url, site.ca_file) as http:
            admin = Api(http)
            tokens = await call(admin, "POST", "/api/v1/login", data=credentials, headers={})
            admin.token = tokens["access_token"]
            me = await call(admin, "GET", "/api/v1/users/whoami", headers=admin.bearer)
            body = {"current_password": credentials["password"], "password": secrets.token_hex(12)}
            path = f"/api/v1/users/{me['id']}/reset-password"
            await call(admin, "PATCH", path, json=body, headers=admin.bearer)
        kit = await logged_in(site)
        try:
            (await kit.run_echo("hello")).raise_for_status()
            return kit.credentials["username"]
        finally:
            await kit.close()

    try:
        assert asyncio.run(change_and_log_in()) == KIT_NAME
    finally:
        request = {"username": credentials["username"], "password": "", "generated": True}
        (reset,) = users("reset-password", request)
    assert reset["result"] == "restored"
