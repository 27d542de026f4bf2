"""What an ordinary user can run under `langflow_custom_components: admin_only`, through the virtual IP."""

from __future__ import annotations

import uuid
from collections.abc import AsyncIterator
from typing import Any

import pytest
from lab_user import lab_name, ordinary_user_of, user_of
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import ModelError
from langflow_ha.controller.site.inventory import load_site
from langflow_ha.dev.lab import service
from langflow_ha.drills.api import flows

# The two logins wait for the rate limit, which those of other tests do not.
pytestmark = [pytest.mark.anyio, pytest.mark.last]


@pytest.fixture(scope="module")
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture(scope="module")
async def admin() -> AsyncIterator[Client]:
    async with user_of(load_site(lab=lab_name())) as found:
        yield found


@pytest.fixture(scope="module")
async def user(admin: Client) -> AsyncIterator[Client]:
    async with ordinary_user_of(admin) as found:
        yield found


def flow_with_other_code(*, edited: bool) -> dict[str, Any]:
    """Return an echo flow whose saved code shows in the answer. Like an old export, it has no code hashes."""
    data = flows.echo_that("message = Message(text='saved code')")["data"]
    for node in data["nodes"]:
        node["data"]["node"] |= {"edited": edited, "metadata": {}}
    return {"name": f"components-{uuid.uuid4().hex}", "data": data}


async def answer(caller: Client, *, edited: bool) -> str:
    flow = await caller.add(flow_with_other_code(edited=edited))
    try:
        return await caller.run(flow, "current code")
    finally:
        await caller.call("DELETE", f"/api/v1/flows/{flow.id}")


async def test_outdated_components_run_and_only_a_superusers_edits_do(
    admin: Client, user: Client
) -> None:
    assert await answer(admin, edited=True) == "saved code"
    assert await answer(user, edited=False) == "current code"
    with pytest.raises(ModelError, match=r"answered 400.*outdated components"):
        await answer(user, edited=True)


async def test_basic_prompting_streams_the_answer_of_the_model(user: Client) -> None:
    """The scenario `starters` runs the other starter flows."""
    lab = service.load(lab_name())
    server = lab_servers.start_scripted(lab.directory, lab.gateway)
    question = f"Hello {uuid.uuid4().hex[:8]}"
    flow = await starters.add(user, starters.BASIC_PROMPTING, server, question)
    streamed = await user.run_in_editor(flow, question)
    assert streamed.text.startswith(f"You said: {question}")
    assert len(streamed.tokens) > 1
