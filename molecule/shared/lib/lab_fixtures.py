"""Fixtures for tests that use a deployed lab as an operator and as a user. A scenario's conftest.py imports them all."""

from __future__ import annotations

import json
import secrets
import subprocess
import time
from collections.abc import AsyncIterator, Callable
from typing import Any, TypeVar

import pytest
from lab_user import lab_name, user_of
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.dev.demo.steps import tool
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

__all__ = ["anyio_backend", "code", "lab", "nodes", "on", "site", "status", "user"]

T = TypeVar("T")


def until(look: Callable[[], T], what: str, seconds: float = 180) -> T:
    """Poll until `look` returns something true, and return it. The limit only ends a test that hangs."""
    end = time.monotonic() + seconds
    while not (found := look()):
        assert time.monotonic() < end, f"still waiting after {seconds} s for: {what}"
        time.sleep(1)
    return found


@pytest.fixture(scope="session")
def anyio_backend() -> str:
    return "asyncio"


@pytest.fixture(scope="session")
def lab() -> Lab:
    return service.load(lab_name())


@pytest.fixture(scope="session")
def site() -> Site:
    return load_site(lab=lab_name())


@pytest.fixture(scope="session")
def on(lab: Lab) -> Callable[..., str]:
    """Runs a shell script as root on a node and returns its output: `on("n1", script, check=True)`."""
    containers = {node.name.partition(".")[0]: node.container for node in lab.nodes}

    def run(node: str, script: str, check: bool = True) -> str:
        exit_code, output = Engine().execute(
            containers[node.partition(".")[0]], "sh", "-ec", script
        )
        assert not (check and exit_code), f"{node}: {script}\n{output}"
        return output

    return run


@pytest.fixture(scope="session")
def status() -> Callable[[], dict[str, Any]]:
    """Returns the current output of `langflow-ha status --json`."""
    command = [tool("langflow-ha"), "status", "--lab", lab_name(), "--json"]
    return lambda: json.loads(subprocess.run(command, capture_output=True, check=False).stdout)


@pytest.fixture(scope="session")
async def user(site: Site) -> AsyncIterator[Client]:
    """One login for all tests, as LangFlow limits logins."""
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
    """A unique string that no earlier run can have left behind."""
    return f"x{secrets.token_hex(6)}"
