"""Clients that load the VIP during an event. The drills' clients refuse this site, because it cannot fail over."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import Any

from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import capacity
from langflow_ha.drills.api import flows
from langflow_ha.drills.api.http import FLOW_PREFIX, tls_context
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.model import Request
from langflow_ha.drills.session import logged_in

CLASSES = ("ui", "api", "write", "run")


def during(
    site: Site, happens: Callable[[str, str], None], document: dict[str, Any] | None = None
) -> list[Request]:
    """Send requests until `happens` returns, and return them; it gets a flow's id and a key that may run it."""

    async def send() -> list[Request]:
        api = await logged_in(site)
        context = tls_context(site.ca_file)
        size = await capacity.size(capacity.AUTO, Load(site.url, context, api), CLASSES, print)
        load = Load(site.url, context, api, size.load)
        flow = await api.import_flow(f"{FLOW_PREFIX}scenario", document=document or flows.echo())
        load.start(CLASSES)
        try:
            await asyncio.to_thread(happens, flow, api.key)
        finally:
            await load.stop()
            await load.clean(load.acknowledged)
            await api.close()
        return load.requests

    return asyncio.run(send())


def failed(requests: list[Request]) -> list[str]:
    """Return one line for each request that failed."""
    return [f"{r.cls} at {r.start:.1f}: {r.status} {r.note}" for r in requests if not r.ok]
