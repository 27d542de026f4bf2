"""Runs the overload benchmark: find the capacity, offer multiples of it, and watch the recovery."""

from __future__ import annotations

import asyncio
import time
import uuid
from collections.abc import Awaitable, Callable

import httpx

from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import Client
from langflow_ha.controller.models.server import ModelServer
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote
from langflow_ha.dev.bench.clients import Result, Send, closed_loop, open_loop
from langflow_ha.dev.bench.targets import Measurement, Step
from langflow_ha.drills.api import fresh, http
from langflow_ha.drills.api.http import Api, tls_context
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.session import logged_in, only_one

TIMEOUT_S = 10.0
"""Clients give up after this long."""
STEPS = ((0.5, 20.0), (1.0, 20.0), (1.5, 20.0), (3.0, 60.0))
"""Multiples of the capacity, and for how many seconds each is offered."""
RECOVERY_S = 5.0
LOGIN_EVERY_S = 20.0
"""LangFlow allows an address five logins a minute."""
WAITING_RUNS, AT_ONCE = 120, 32
WAITING_TIMEOUT_S = 60.0


async def measure(
    site: Site,
    server: ModelServer,
    remote: Remote,
    say: Callable[[str], None],
    host: str = "",
    unit: str = "langflow.service",
) -> Measurement:
    """Run the whole benchmark; a tenant has its own `host` and `unit`.

    Raises SessionError, RemoteError, ModelError and httpx.HTTPError.
    """
    with only_one(site):
        api = await logged_in(site, http.client(site.url, site.ca_file, host))
        try:
            starts = await _starts(site, remote, unit)
            send = echo(site, api, api.key, host)
            peak = await capacity(send, len(starts))
            say(f"capacity: {peak:.1f} echo runs a second")
            steps = []
            for factor, seconds in STEPS[:-1]:
                steps.append(await _step(api, send, f"{factor:g} x", factor * peak, seconds))
            factor, seconds = STEPS[-1]
            say(f"offering {factor * peak:.1f} runs a second for {seconds:g} s")
            overload, after = await asyncio.gather(
                _step(api, send, f"{factor:g} x", factor * peak, seconds),
                _step(api, send, "after", steps[0].rate, 20.0, delay=seconds + RECOVERY_S),
            )
            say(f"running {WAITING_RUNS} flows that wait for a model, {AT_ONCE} at once")
            waiting = await _waiting_runs(api, server, list(starts))
            now = await _starts(site, remote, unit)
            await leftovers.remove_own(api)
        finally:
            await api.close()
    restarted = [name for name, start in starts.items() if now[name] != start]
    return Measurement(peak, [*steps, overload], after, restarted, waiting)


async def _starts(site: Site, remote: Remote, unit: str) -> dict[str, str]:
    nodes = [node for node in site.nodes if "langflow" in node.groups]
    command = f"systemctl show --property=InvocationID --value {unit}"
    return {node.name: (await remote.run(node, command)).stdout for node in nodes}


def echo(site: Site, api: Api, key: str, host: str = "") -> Send:
    """Return a client that runs the echo flow with an API key."""
    context = tls_context(site.ca_file)
    url = f"{site.url}/api/v1/run/{api.echo_id}"
    headers = {"x-api-key": key, "content-type": "application/json"}
    if host:
        headers["host"] = host

    async def send() -> fresh.Response:
        answer = await fresh.request(url, context, headers, b'{"input_value": "benchmark"}')
        if answer.status_code == 200 and b"benchmark" not in answer.content:
            raise httpx.DecodingError("wrong answer")
        return answer

    return send


async def capacity(send: Send, nodes: int) -> float:
    """Return the best rate of one, two and four closed-loop clients per node, after a warm-up."""
    await closed_loop(send, nodes, 10 * nodes, TIMEOUT_S)
    rates = []
    for clients in (nodes, 2 * nodes, 4 * nodes):
        started = time.monotonic()
        results = await closed_loop(send, clients, 40 * nodes, TIMEOUT_S)
        rates.append(sum(result.ok for result in results) / (time.monotonic() - started))
    if not max(rates):
        raise httpx.HTTPError("no echo run succeeded; see langflow-ha status")
    return max(rates)


async def _waiting_runs(api: Api, server: ModelServer, nodes: list[str]) -> list[Result]:
    """Run the starter flow Basic Prompting against a model that takes 8 s to answer."""
    client = Client(api.http, api.token, api.key)
    flow = await starters.add(client, starters.BASIC_PROMPTING, server, name="benchmark")

    def send() -> Awaitable[httpx.Response]:
        return api.http.post(
            f"/api/v1/run/{flow.id}",
            headers={"x-api-key": api.key},
            json={"input_value": "wait 8 s", "session_id": uuid.uuid4().hex},
            timeout=WAITING_TIMEOUT_S,
        )

    try:
        for node in nodes:
            await client.on(node).run(flow, "warm-up")
        await asyncio.sleep(RECOVERY_S)
        return await closed_loop(send, AT_ONCE, WAITING_RUNS, WAITING_TIMEOUT_S)
    finally:
        await client.call("DELETE", f"/api/v1/flows/{flow.id}")


async def _step(
    api: Api, send: Send, name: str, rate: float, seconds: float, delay: float = 0.0
) -> Step:
    await asyncio.sleep(delay)
    runs, pages, projects, logins = await asyncio.gather(
        open_loop(send, rate, seconds, TIMEOUT_S),
        open_loop(lambda: api.http.get("/"), 2, seconds, TIMEOUT_S),
        open_loop(
            lambda: api.http.get("/api/v1/projects/", headers=api.bearer), 1, seconds, TIMEOUT_S
        ),
        open_loop(api.log_in_again, 1 / LOGIN_EVERY_S, seconds, TIMEOUT_S),
    )
    return Step(name, rate, seconds, runs, pages, projects, logins)
