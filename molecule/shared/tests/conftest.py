"""Fixtures for every scenario: the lab under test, and the nodes' journals when a test fails."""

from __future__ import annotations

import os
import ssl
from collections.abc import Iterator
from typing import Any

import httpx
import pytest
from lab_user import lab_name
from langflow_ha.controller.containers.engine import Engine
from langflow_ha.controller.secrets.init import paths
from langflow_ha.controller.secrets.vault import Vault
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

JOURNAL = (
    "journalctl",
    "--boot",
    "--priority=warning",
    "--lines=40",
    "--no-pager",
    "--output=short",
)

# Testinfra asks Ansible for the whole inventory with its secrets, and Ansible would log that into
# the record of shown.py.
os.environ.pop("ANSIBLE_LOG_PATH", None)


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    """Run last the tests that would otherwise only wait."""
    items.sort(key=lambda item: item.get_closest_marker("last") is not None)


@pytest.fixture(scope="session")
def lab() -> Lab:
    return service.load(lab_name())


@pytest.fixture(scope="session")
def secrets(lab: Lab) -> dict[str, str]:
    """Return the vault's values that can be searched for in files, by name."""
    found = {}
    for name, value in Vault(paths(lab.inventory)[0], lab.vault_password_file).read().items():
        if name.startswith("secret_"):
            # Use the second line of a PEM key, because the first is the same in every key.
            lines = str(value).splitlines()
            found[name] = lines[1] if len(lines) > 1 else str(value)
    return found


@pytest.fixture(scope="session")
def credentials(secrets: dict[str, str]) -> dict[str, str]:
    """Return the superuser's login from the vault, because a rotation does not update the lab's file."""
    return {"username": "admin", "password": secrets["secret_langflow_superuser_password"]}


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item) -> Iterator[None]:
    """Add the warnings of every node's journal to the report of a test that failed."""
    outcome: Any = yield
    report = outcome.get_result()
    if report.when != "call" or not report.failed:
        return
    engine = Engine()
    for node in service.load(lab_name()).nodes:
        _, journal = engine.execute(node.container, *JOURNAL)
        _, failed = engine.execute(
            node.container, "systemctl", "--failed", "--no-legend", "--plain"
        )
        report.sections.append((f"{node.name}: failed units, warnings", f"{failed}\n{journal}"))


@pytest.fixture(scope="session")
def operator(lab: Lab, secrets: dict[str, str]) -> Iterator[httpx.Client]:
    """An HTTP client for the monitoring nodes' operator endpoints."""
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    login = ("operator", secrets["secret_monitoring_password"])
    with httpx.Client(verify=trust, auth=login, timeout=10, trust_env=False) as made:
        yield made
