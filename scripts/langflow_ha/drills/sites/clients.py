"""A client that reaches whichever site is healthy, and the steady stream of writes that it sends."""

from __future__ import annotations

import asyncio
import contextlib
import ssl
from collections.abc import AsyncIterator, Sequence

import httpx
import yaml

from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import tasks
from langflow_ha.drills.api.http import CONNECT_S, REQUEST_S, Api, tls_context
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.session import logged_in

CHECK_EVERY_S = 1.0
ROW_EVERY_S = 0.2


class HealthChecked(httpx.AsyncBaseTransport):
    """Sends requests for the public name to a VIP whose `/site-health` is 200, as health-checked DNS does."""

    def __init__(self, url: str, vips: Sequence[str], inner: httpx.AsyncBaseTransport) -> None:
        self._health = f"{url}/site-health"
        self._vips = list(vips)
        """The VIP in use comes first."""
        self._inner = inner

    async def handle_async_request(self, request: httpx.Request) -> httpx.Response:
        return await self._send(request, self._vips[0])

    async def aclose(self) -> None:
        await self._inner.aclose()

    async def choose(self) -> None:
        """Keep the VIP in use unless it is unhealthy and another one is healthy."""
        for vip in tuple(self._vips):
            if await self._is_healthy(vip):
                self._vips.sort(key=vip.__ne__)
                return

    async def keep_choosing(self) -> None:
        """Check the sites periodically; never returns."""
        while True:
            await asyncio.sleep(CHECK_EVERY_S)
            await self.choose()

    async def _is_healthy(self, vip: str) -> bool:
        timeout = {"timeout": httpx.Timeout(CONNECT_S).as_dict()}
        try:
            answer = await self._send(httpx.Request("GET", self._health, extensions=timeout), vip)
            await answer.aread()
        except (httpx.HTTPError, ssl.SSLError):
            return False
        return answer.status_code == 200

    async def _send(self, request: httpx.Request, vip: str) -> httpx.Response:
        routed = httpx.Request(
            request.method,
            request.url.copy_with(host=vip),
            headers=request.headers,
            stream=request.stream,
            extensions={**request.extensions, "sni_hostname": request.url.host},
        )
        return await self._inner.handle_async_request(routed)


def _public_url(site: Site) -> str:
    if not site.lab:
        return site.url
    # A lab's `url` has the VIP, because the controller cannot resolve its public name.
    variables = yaml.safe_load((site.inventory / "group_vars/all/main.yml").read_text("utf-8"))
    return f"https://{variables['vip_fqdn']}".removesuffix(".")


@contextlib.asynccontextmanager
async def public_api(sites: Sequence[Site]) -> AsyncIterator[Api]:
    """Yield the logged-in API by the public name, starting at the first healthy site; raises SessionError."""
    site = sites[0]
    url = _public_url(site)
    limits = httpx.Limits(max_connections=None, max_keepalive_connections=10)
    inner = httpx.AsyncHTTPTransport(verify=tls_context(site.ca_file), limits=limits)
    transport = HealthChecked(url, [each.vip4 for each in sites], inner)
    await transport.choose()
    timeout = httpx.Timeout(REQUEST_S, connect=CONNECT_S)
    http = httpx.AsyncClient(base_url=url, transport=transport, timeout=timeout, trust_env=False)
    api = await logged_in(site, http)
    background = [asyncio.create_task(w) for w in (api.stay_logged_in(), transport.keep_choosing())]
    try:
        yield api
    finally:
        await tasks.end(background)
        await api.close()


def steady_load(api: Api, share: float = 1.0) -> Load:
    """Return a load whose class `write` creates five rows a second, and `upload` one file."""
    load = Load(str(api.http.base_url), None, api, share)
    load.classes["write"] = (ROW_EVERY_S, load.classes["write"][1])
    return load
