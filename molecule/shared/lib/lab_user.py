"""A logged-in user of the lab under test: the one named by LAB_NAME, or else the molecule scenario's."""

from __future__ import annotations

import contextlib
import os
from collections.abc import AsyncIterator
from http.cookiejar import CookieJar, DefaultCookiePolicy

import httpx
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.lab.model import Lab
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.runs.user import temporary
from langflow_ha.drills.session import logged_in


def lab_name() -> str:
    if name := os.environ.get("LAB_NAME"):
        return name
    if scenario := os.environ.get("MOLECULE_SCENARIO_NAME"):
        return f"molecule-{scenario}"
    raise LookupError("LAB_NAME is not set; give it a name from `langflow-ha lab list`")


def log_in(lab: Lab, client: httpx.Client) -> None:
    """Give a plain client a new login of the superuser."""
    lines = lab.credentials_file.read_text("utf-8").splitlines()
    answer = client.post("/api/v1/login", data=dict(line.split("=", 1) for line in lines))
    token = answer.raise_for_status().json()["access_token"]
    client.headers["authorization"] = f"Bearer {token}"


@contextlib.asynccontextmanager
async def user_of(site: Site) -> AsyncIterator[Client]:
    """Yield the superuser's client without cookies, so that only `Client.on` chooses a node."""
    api = await logged_in(site)
    api.http.cookies = CookieJar(DefaultCookiePolicy(allowed_domains=[]))
    try:
        yield Client(api.http, api.token, api.key)
    finally:
        await api.close()


@contextlib.asynccontextmanager
async def ordinary_user_of(admin: Client) -> AsyncIterator[Client]:
    """Yield a user without superuser rights, who is deleted afterwards with all data."""
    creator = Api(admin.http)
    creator.key = admin.api_key
    async with temporary(creator, admin.http) as api:
        yield Client(api.http, api.token, api.key)
