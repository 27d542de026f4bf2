"""Fixtures for the site, its nodes and the measurements."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.dev.lab.model import Lab

from ..lib import controller


@pytest.fixture(scope="session")
def lab() -> Lab:
    return controller.lab()


@pytest.fixture
def site(lab: Lab) -> Site:
    """The site with its current members, which change during the scenario."""
    return load_site(lab=lab.name)


@pytest.fixture(scope="session")
def on(lab: Lab) -> Callable[..., str]:
    """Run a command on a node."""

    def run(node: str, *command: str) -> str:
        code, said = Engine().execute(lab.node(node).container, *command)
        assert code == 0, f"{node}: {' '.join(command)}: {said}"
        return said

    return run


@pytest.fixture(scope="session")
def until() -> Callable[..., float]:
    """Wait for a condition, and return the time at which it held."""

    def wait(seconds: float, what: str, look: Callable[[], Any]) -> float:
        end = time.time() + seconds
        while not look():
            assert time.time() < end, f"not within {seconds:g} s: {what}"
            time.sleep(0.5)
        return time.time()

    return wait


@pytest.fixture(scope="session")
def figure(lab: Lab) -> Iterator[Callable[[str, float], None]]:
    """Record a measurement. It is printed at the end and saved in .lab/healing-figures.json, which outlives the lab."""
    figures: dict[str, float] = {}
    yield lambda name, value: figures.update({name: round(value, 1)})
    text = json.dumps(figures, indent=2)
    (lab.directory.parent / "healing-figures.json").write_text(f"{text}\n", "utf-8")
    print(f"\n{text}")
