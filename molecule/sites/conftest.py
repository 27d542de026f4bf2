"""Fixtures for the lab of two sites."""

from __future__ import annotations

from collections.abc import AsyncIterator

import pytest
from lab_fixtures import *  # noqa: F403
from lab_pair import Pair, sites  # noqa: F401
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.lab.model import Lab


@pytest.fixture
async def pair(lab: Lab, sites: list[Site]) -> AsyncIterator[Pair]:  # noqa: F811
    """Two healthy sites, which are repaired after the test so that the next one can run."""
    made = Pair(lab, sites)
    await made.healthy()
    yield made
    await made.repair()
