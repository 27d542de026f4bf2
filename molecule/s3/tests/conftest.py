"""Fixtures for the site, its object store and a logged-in client."""

from __future__ import annotations

import os
import ssl
from collections.abc import Iterator

import httpx
import pytest
from lab_user import log_in
from langflow_ha.dev.lab import service
from langflow_ha.dev.lab.model import Lab

from ..lib.store import Account, accounts


@pytest.fixture(scope="session")
def lab() -> Lab:
    return service.load(f"molecule-{os.environ['MOLECULE_SCENARIO_NAME']}")


@pytest.fixture(scope="session")
def files(lab: Lab) -> Account:
    """The owner of the bucket with LangFlow's files."""
    return accounts(lab)[0]


@pytest.fixture(scope="session")
def backups(lab: Lab) -> Account:
    """The owner of the bucket with backups."""
    return accounts(lab)[1]


@pytest.fixture(scope="session")
def user(lab: Lab) -> Iterator[httpx.Client]:
    """LangFlow's superuser, at the virtual IP."""
    trust = ssl.create_default_context(cafile=str(lab.ca_file))
    with httpx.Client(base_url=lab.url, verify=trust, timeout=60, trust_env=False) as client:
        log_in(lab, client)
        yield client
