"""A tenant's logins end as those of the first LangFlow do."""

import asyncio
import time

import pytest
from lab_commands import run
from lab_tenants import status_of
from langflow_ha.dev.demo.steps import tool

pytestmark = pytest.mark.anyio


async def test_a_logout_ends_one_login_and_a_reset_ends_only_that_users(site, acme, code, tmp_path):
    ann, bob, password = f"ann-{code}", f"bob-{code}", f"a-Password-{code}"
    (file := tmp_path / "password").write_text(password)

    def users(action, name):
        options = ("--tenant=acme", f"--password-file={file}")
        run(site, tool("langflow-ha"), "users", action, name, *options)

    async def log_in(name):
        form, deadline = {"username": name, "password": password}, time.monotonic() + 90
        # Logins are limited for each address.
        while (answer := await acme.http.post("/api/v1/login", data=form)).status_code == 429:
            assert time.monotonic() < deadline
            await asyncio.sleep(5)
        acme.http.cookies.clear()
        return {"authorization": f"Bearer {answer.raise_for_status().json()['access_token']}"}

    async def statuses():
        return [await status_of(acme, login) for login in logins]

    users("add", ann)
    users("add", bob)
    logins = [await log_in(name) for name in (ann, ann, bob)]
    assert await statuses() == [200, 200, 200]
    (await acme.http.post("/api/v1/logout", headers=logins[0])).raise_for_status()
    assert await statuses() == [401, 200, 200]
    file.write_text(f"another-{password}")
    users("reset-password", ann)
    assert await statuses() == [401, 401, 200]
