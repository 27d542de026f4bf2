"""Write File and Directory, as a tenant's ordinary user."""

import pytest
from lab_files import check_all
from lab_tenants import api_of

pytestmark = pytest.mark.anyio


async def test_components_use_the_tenants_bucket(site):
    async with api_of(site, "acme") as admin:
        # One node serves a tenant at a time.
        await check_all(admin, [""])
