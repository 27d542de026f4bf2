"""Floods the runners with three times their capacity, and uses the editor's API meanwhile."""

from __future__ import annotations

import asyncio
import itertools
import math
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from langflow_ha.controller.site.inventory import Site
from langflow_ha.dev.bench import overload
from langflow_ha.dev.bench.clients import Result, Send, open_loop
from langflow_ha.dev.bench.targets import Target, failed, latency
from langflow_ha.drills.api.http import KEY_NAME, Api
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.session import logged_in, only_one
from langflow_ha.node.cluster_status.model import POOLS

FACTOR, SECONDS = 3.0, 60.0
EDITOR_RATE = 3.0
"""Editor requests per second."""
RUNS_PER_KEY = 1000
"""The flood uses several API keys, so that it reaches the runners and not the gateway's limit per credential."""


@dataclass(frozen=True, slots=True)
class Flood:
    """One run of the benchmark. `capacity` is in runs per second."""

    capacity: float
    runs: list[Result]
    editor: list[Result]


def members(site: Site, pool: str) -> int:
    """Count the nodes of a pool."""
    return sum(POOLS[pool] in node.groups for node in site.nodes)


async def measure(site: Site, say: Callable[[str], None]) -> Flood:
    """Run the benchmark. Raises SessionError, ApiError, ModelError and httpx.HTTPError."""
    with only_one(site):
        api = await logged_in(site)
        keys = []
        try:
            runners = members(site, "runner")
            capacity = await overload.capacity(overload.echo(site, api, api.key), runners)
            rate = FACTOR * capacity
            for _ in range(math.ceil(rate * SECONDS / RUNS_PER_KEY)):
                key = await api.client.call("POST", "/api/v1/api_key/", json={"name": KEY_NAME})
                keys.append(key)
            senders = itertools.cycle([overload.echo(site, api, key["api_key"]) for key in keys])
            say(f"capacity: {capacity:.1f} runs a second; offering {rate:.1f} for {SECONDS:g} s")
            runs, editor = await asyncio.gather(
                open_loop(lambda: next(senders)(), rate, SECONDS, overload.TIMEOUT_S),
                open_loop(_editor(api), EDITOR_RATE, SECONDS, overload.TIMEOUT_S),
            )
            for key in keys:
                await api.forget_key(key["id"])
            await leftovers.remove_own(api)
        finally:
            await api.close()
    return Flood(capacity, runs, editor)


def _editor(api: Api) -> Send:
    """Return a client that in turn lists the projects, opens a flow and saves it."""
    requests: Iterator[Send] = itertools.cycle(
        [
            lambda: api.http.get("/api/v1/projects/", headers=api.bearer),
            lambda: api.http.get(f"/api/v1/flows/{api.echo_id}", headers=api.bearer),
            lambda: api.describe(api.webhook_id, "benchmark"),
        ]
    )
    return lambda: next(requests)()


def judge(flood: Flood) -> Target:
    """Compare a flood with the target. A flood that a rate limit has thinned cannot meet it."""
    name = f"the runners are offered {FACTOR:g} times their capacity: the editor's API loses no request"
    lost, limited = failed(flood.editor), sum(run.status == 429 for run in flood.runs)
    if limited and not lost:
        return Target(name, f"{limited} runs got 429; raise the gateway's limits", None)
    served = len(flood.runs) - failed(flood.runs)
    measured = (
        f"{lost} of {len(flood.editor)} lost, p99 {latency(flood.editor, 0.99):.2f} s; "
        f"{served} of {len(flood.runs)} runs served, capacity {flood.capacity:.1f} runs/s"
    )
    return Target(name, measured, not lost)
