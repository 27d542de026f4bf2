"""`LAB_NAME=molecule-tenants pytest molecule/tenants/tests` tests an existing lab."""

import subprocess
from dataclasses import replace

import pytest
from lab_fixtures import *  # noqa: F403
from langflow_ha import ROOT
from langflow_ha.controller.drill.clients.http import client
from langflow_ha.controller.drill.session import logged_in
from langflow_ha.controller.models.client import Client
from langflow_ha.dev.demo.steps import tool


def run(site, *command):
    vault = ["-i", str(site.inventory), "--vault-password-file", str(site.lab / "vault-password")]
    done = subprocess.run([*command, *vault], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-4000:] + done.stderr
    return done.stdout


async def admin_of(site, tenant):
    """The lab has no DNS, so the client connects to the VIP and names the host in TLS and HTTP."""
    host = f"{tenant}.lab.test"
    secret = f"tenant-{tenant}-superuser"
    password = run(site, tool("langflow-ha"), "secrets", "show", secret).strip()

    async def address(request):
        request.headers["host"] = request.extensions["sni_hostname"] = host

    http = client(site.url, site.ca_file)
    http.event_hooks = {"request": [address]}
    api = await logged_in(replace(site, credentials={"password": password}), http)
    http.cookies.clear()
    return api, Client(http, api.token, api.key)


@pytest.fixture(scope="session")
async def acme(site):
    api, admin = await admin_of(site, "acme")
    yield admin
    await api.close()


@pytest.fixture(scope="session")
async def beta(site):
    api, admin = await admin_of(site, "beta")
    yield admin
    await api.close()


@pytest.fixture(scope="session")
def playbook(site):
    return lambda name, *more: run(
        site, tool("ansible-playbook"), str(ROOT / "playbooks" / name), *more
    )
