"""Fixtures for the lab of two sites."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest
from lab_fixtures import *  # noqa: F403
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.dev.lab.model import Lab

from .lib.pair import Pair


@pytest.fixture(scope="session")
def sites(lab: Lab) -> list[Site]:
    return [load_site(inventory=inventory) for inventory in (lab.inventory, lab.peer_inventory)]


@pytest.fixture
async def pair(lab: Lab, sites: list[Site]) -> AsyncIterator[Pair]:
    """Two healthy sites, which are repaired after the test so that the next one can run."""
    made = Pair(lab, sites)
    await made.healthy()
    yield made
    await made.repair()
