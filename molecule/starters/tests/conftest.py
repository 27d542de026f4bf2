"""One login for all tests, as LangFlow allows five a minute. `LAB_NAME=demo pytest molecule/starters/tests` tests an existing lab."""

from __future__ import annotations

import secrets
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Any

import pytest
from lab_user import lab_name, user_of
from langflow_ha.lab import models, service
from langflow_ha.models import starters
from langflow_ha.models.client import Client, Flow
from langflow_ha.models.server import ModelServer
from langflow_ha.status.site import Site, load_site


@pytest.fixture(scope="session")
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture(scope="session")
def site() -> Site:
    return load_site(lab=lab_name())


@pytest.fixture(scope="session")
def server() -> ModelServer:
    return models.start_scripted(service.load(lab_name()))


@pytest.fixture(scope="session")
async def user(site: Site) -> AsyncIterator[Client]:
    async with user_of(site) as client:
        yield client


@pytest.fixture(scope="session")
def nodes(site: Site, user: Client) -> list[Client]:
    """The user, pinned to each LangFlow node."""
    found = [user.on(node.name) for node in site.nodes if "langflow" in node.groups]
    assert len(found) >= 3, f"lab {site.name} has {len(found)} LangFlow nodes; these tests need 3"
    return found


@pytest.fixture
def code() -> str:
    """A word that no earlier run can have left anywhere."""
    return f"x{secrets.token_hex(6)}"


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
