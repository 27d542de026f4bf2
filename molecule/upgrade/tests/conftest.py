"""Fixtures for the scenario's lab."""

from __future__ import annotations

import pytest
from lab_user import lab_name
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab


@pytest.fixture(scope="session")
def lab() -> Lab:
    return service.load(lab_name())
