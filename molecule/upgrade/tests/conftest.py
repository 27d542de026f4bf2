"""Fixtures for the scenario's lab."""

from __future__ import annotations

import os

import pytest
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab


@pytest.fixture(scope="session")
def lab() -> Lab:
    return service.load(f"molecule-{os.environ['MOLECULE_SCENARIO_NAME']}")
