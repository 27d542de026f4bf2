"""Fixtures for the scenario's machines and measurements."""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

from ..lib.machines import Machines


@pytest.fixture(scope="session")
def lab() -> Lab:
    return service.load(f"molecule-{os.environ['MOLECULE_SCENARIO_NAME']}")


@pytest.fixture(scope="session")
def machines(lab: Lab) -> Machines:
    return Machines(lab)


@pytest.fixture(scope="session")
def figure(lab: Lab) -> Iterator[Callable[[str, float], None]]:
    """Record a measurement. It is printed at the end and saved in .lab/nfs-figures.json, which outlives the lab."""
    figures: dict[str, float] = {}
    yield lambda name, seconds: figures.update({name: round(seconds, 2)})
    file = Path(lab.directory).parent / "nfs-figures.json"
    file.write_text(json.dumps(figures, indent=2) + "\n", "utf-8")
    print(f"\nseconds: {json.dumps(figures, indent=2)}")
