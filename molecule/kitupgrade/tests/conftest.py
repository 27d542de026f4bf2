"""The lab under test: the scenario's, or the one that LAB names (a name, or its directory)."""

from __future__ import annotations

import os
import ssl
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest
from langflow_ha.controller.containers.model import LABS
from langflow_ha.controller.models import lab_servers
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.controller.site.inventory import Site, load_site
from langflow_ha.dev.lab import service


@pytest.fixture(scope="session")
def lab() -> Path:
    return LABS / (os.environ.get("LAB") or "molecule-kitupgrade")


@pytest.fixture(scope="session")
def site(lab: Path) -> Site:
    return load_site(inventory=lab / "inventory")


@pytest.fixture(scope="session")
def nodes(site: Site) -> list[str]:
    """Names of the LangFlow nodes."""
    return [node.name for node in site.nodes if "langflow" in node.groups]


@pytest.fixture(scope="session")
def server(lab: Path) -> ModelServer:
    return lab_servers.start_scripted(lab, service.load(str(lab)).gateway)


@pytest.fixture(scope="session")
def admin(site: Site) -> Iterator[httpx.Client]:
    """A client of the virtual IP, logged in as the superuser."""
    trust = ssl.create_default_context(cafile=site.ca_file)
    with httpx.Client(base_url=site.url, verify=trust, timeout=60, trust_env=False) as client:
        login = {"username": site.superuser, "password": site.credentials["password"]}
        token = client.post("/api/v1/login", data=login).raise_for_status().json()["access_token"]
        client.headers["authorization"] = f"Bearer {token}"
        client.cookies.clear()
        yield client
