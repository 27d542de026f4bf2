"""`LAB_NAME=molecule-tenants pytest molecule/tenants/tests/FILE` tests an existing lab. The files depend on their alphabetical order."""

import pytest
from lab_fixtures import *  # noqa: F403
from lab_tenants import admin_of, run
from langflow_ha import ROOT
from langflow_ha.dev.demo.steps import tool


@pytest.fixture(scope="session")
async def acme(site):
    async with admin_of(site, "acme") as admin:
        yield admin


@pytest.fixture(scope="session")
async def beta(site):
    async with admin_of(site, "beta") as admin:
        yield admin


@pytest.fixture(scope="session")
def playbook(site):
    """Ansible shares the cores with the nodes, so it runs behind them."""
    command = str(ROOT / "scripts/behind"), tool("ansible-playbook")
    return lambda name, *more: run(site, *command, str(ROOT / "playbooks" / name), *more)
