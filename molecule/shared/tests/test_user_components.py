"""Whose component code runs under `langflow_custom_components: admin_only`, through the virtual IP."""

from __future__ import annotations

import asyncio
import uuid
from typing import Any

import pytest
from lab_user import lab_name
from langflow_ha.controller.drill.clients import flows
from langflow_ha.controller.drill.clients.http import Api, client
from langflow_ha.controller.drill.runs import user
from langflow_ha.controller.drill.session import logged_in
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import ModelError
from langflow_ha.controller.site.inventory import load_site


def flow_with_other_code(*, edited: bool) -> dict[str, Any]:
    """Return an echo flow whose saved code shows in the answer. Like an old export, it has no code hashes."""
    data = flows.echo_that("message = Message(text='saved code')")["data"]
    for node in data["nodes"]:
        node["data"]["node"] |= {"edited": edited, "metadata": {}}
    return {"name": f"components-{uuid.uuid4().hex}", "data": data}


async def answer(api: Api, *, edited: bool) -> str:
    caller = Client(api.http, api.token, api.key)
    flow = await caller.add(flow_with_other_code(edited=edited))
    try:
        return await caller.run(flow, "current code")
    finally:
        await caller.call("DELETE", f"/api/v1/flows/{flow.id}")


# Its two logins wait for the rate limit, which those of other tests do not.
@pytest.mark.last
def test_outdated_components_run_and_only_a_superusers_edits_do() -> None:
    site = load_site(lab=lab_name())

    async def check() -> None:
        admin = await logged_in(site)
        try:
            assert await answer(admin, edited=True) == "saved code"
            async with client(site.url, site.ca_file) as http, user.temporary(admin, http) as api:
                assert await answer(api, edited=False) == "current code"
                with pytest.raises(ModelError, match=r"answered 400.*outdated components"):
                    await answer(api, edited=True)
        finally:
            await admin.close()

    asyncio.run(check())
