"""A tenant whose `sandbox_allow` lists the VIP calls itself by its host name."""

import pytest
from lab_files import add, catalog_of

pytestmark = pytest.mark.anyio


async def test_a_flow_calls_its_own_tenant(acme):
    # No other LangFlow accepts this key.
    request = {
        "url_input": "https://acme.lab.test/api/v1/users/whoami",
        "headers": [{"key": "x-api-key", "value": acme.api_key}],
    }
    link = "APIRequest.data ChatOutput.input_value"
    flow = await add(acme, await catalog_of(acme), link, APIRequest=request)
    try:
        assert (await acme.call("GET", "/api/v1/users/whoami"))["id"] in await acme.run(flow, "")
    finally:
        await acme.call("DELETE", f"/api/v1/flows/{flow.id}")
