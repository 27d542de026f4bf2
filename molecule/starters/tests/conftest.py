"""`LAB_NAME=demo pytest molecule/starters/tests` tests an existing lab."""

from __future__ import annotations

from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Any

import pytest
from lab_fixtures import *  # noqa: F403
from lab_user import lab_name
from langflow_ha.controller.models import lab_servers, starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.dev.lab import service


@pytest.fixture(scope="session")
def server() -> ModelServer:
    lab = service.load(lab_name())
    return lab_servers.start_scripted(lab.directory, lab.gateway)


@pytest.fixture
async def starter(
    user: Client, server: ModelServer, code: str
) -> AsyncIterator[Callable[..., Awaitable[Flow]]]:
    """Imports starter flows, and deletes them after the test."""
    flows = []

    async def add(name: str, **fields: Any) -> Flow:
        flows.append(await starters.add(user, name, server, f"{name} {code}", **fields))
        return flows[-1]

    yield add
    for flow in flows:
        await user.call("DELETE", f"/api/v1/flows/{flow.id}")
