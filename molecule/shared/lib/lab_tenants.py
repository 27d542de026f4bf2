"""Log in to a lab's tenants, edit them in the inventory, and monitor them during a change."""

from __future__ import annotations

import asyncio
from collections import Counter
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import asynccontextmanager, contextmanager
from dataclasses import replace
from typing import Any

import httpx
import pytest
import yaml
from lab_commands import run
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.demo.steps import tool
from langflow_ha.drills.api.http import Api, client
from langflow_ha.drills.session import logged_in

Answers = Counter[int | str]
CALLBACK_PORT = 11490


@contextmanager
def declared(site: Site) -> Iterator[dict[str, dict[str, Any]]]:
    """Edit the inventory's tenants, by name."""
    path = site.inventory / "group_vars/all/tenants.yml"
    settings = yaml.safe_load(path.read_text())
    tenants = {tenant["name"]: tenant for tenant in settings["tenants"]}
    yield tenants
    path.write_text(yaml.safe_dump(settings | {"tenants": list(tenants.values())}))


@asynccontextmanager
async def api_of(site: Site, tenant: str) -> AsyncIterator[Api]:
    """Log in. The lab has no DNS, so the client connects to the VIP and names the host in TLS and HTTP."""
    host, secret = f"{tenant}.lab.test", f"tenant-{tenant}-superuser"
    password = run(site, tool("langflow-ha"), "secrets", "show", secret).strip()
    async with client(site.url, site.ca_file, host) as http:
        api = await logged_in(replace(site, credentials={"password": password}), http)
        http.cookies.clear()
        yield api


@asynccontextmanager
async def admin_of(site: Site, tenant: str) -> AsyncIterator[Client]:
    async with api_of(site, tenant) as api:
        yield Client(api.http, api.token, api.key)


async def status_of(user: Client, headers: dict[str, str] | None = None) -> int | str:
    """Send a request that needs a login and the database; return its status or its error."""
    headers = headers or {"x-api-key": user.api_key}
    try:
        answer = await user.http.get("/api/v1/users/whoami", headers=headers, timeout=60)
    except httpx.TransportError as error:
        return type(error).__name__
    return answer.status_code


async def answers_during(work: Callable[[], object], *users: Client) -> Answers:
    """Count the answers that each user gets, twice a second, while `work` runs."""
    task = asyncio.ensure_future(asyncio.to_thread(work))
    answers: Answers = Counter()
    while not task.done():
        answers.update(await asyncio.gather(*map(status_of, users)))
        await asyncio.sleep(0.5)
    await task
    return answers


def invocations(site: Site, on: Callable[..., str]) -> set[str]:
    """Return a line for each running daemon, which changes when it restarts. Services that a timer starts are left out."""
    script = """
for unit in $(systemctl list-units --type=service --state=running --plain --no-legend | cut -d' ' -f1 | grep -v ^user@); do
  systemctl show -P TriggeredBy "$unit" | grep -qF .timer || echo "$(hostname) $unit $(systemctl show -P InvocationID "$unit")"
done"""
    return {line for node in site.nodes for line in on(node.name, script).splitlines()}


@pytest.fixture(scope="session")
async def acme(site: Site) -> AsyncIterator[Client]:
    async with admin_of(site, "acme") as admin:
        yield admin
