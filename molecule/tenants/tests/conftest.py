"""`LAB_NAME=molecule-tenants pytest molecule/tenants/tests/FILE` tests an existing lab. The files depend on their alphabetical order."""

import pytest
from lab_commands import playbook  # noqa: F401
from lab_fixtures import *  # noqa: F403
from lab_tenants import acme, admin_of  # noqa: F401


@pytest.fixture(scope="session")
async def beta(site):
    async with admin_of(site, "beta") as admin:
        yield admin
