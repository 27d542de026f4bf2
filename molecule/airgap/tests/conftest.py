"""Fixtures for the air-gapped site."""

from __future__ import annotations

from collections.abc import Iterator

import pytest
from langflow_ha.controller.containers import image
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.dev.lab.model import Lab

from ..lib import offline


@pytest.fixture(scope="session")
def site() -> Lab:
    return offline.lab()


@pytest.fixture(scope="session")
def outsider(site: Lab) -> Iterator[str]:
    """The address of a test machine in another network. If a rule is missing, no packet reaches a third party."""
    engine, name, address = Engine(), f"{site.network}-outside", "198.18.63.2"
    tag = image.ensure(engine, "debian13", print)
    engine.run("network", "create", "--subnet=198.18.63.0/24", name)
    place = (f"--name={name}", f"--network={name}", f"--ip={address}")
    engine.run("run", "--detach", *place, tag, "sleep", "infinity")
    yield address
    engine.run("rm", "--force", name)
    engine.run("network", "rm", name)
