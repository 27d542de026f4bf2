"""A lost site returns with its link cut, so it cannot learn of the failover.

The failover and the rejoin first run in check mode, and are then killed once after every step.
"""

from __future__ import annotations

import asyncio
import contextlib
import time

import httpx
import pytest
from lab_interrupt import run_interrupted
from lab_pair import Pair, until
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.sites.clients import public_api
from langflow_ha.drills.sites.state import database_nodes

pytestmark = pytest.mark.anyio
WATCH_S = 120
KEPT = "/var/lib/langflow-ha-kept"


async def accepted_writes(api: Api, name: str) -> int:
    count, end = 0, time.monotonic() + WATCH_S
    while time.monotonic() < end:
        with contextlib.suppress(httpx.HTTPError):
            count += (await api.post_flow(name)).is_success
        await asyncio.sleep(2)
    return count


async def test_it_accepts_no_write_and_its_rejoin_keeps_what_only_it_had(
    pair: Pair, code: str
) -> None:
    lost, standby = await pair.states()
    databases = database_nodes(lost.site)

    async def booted() -> bool:
        return all([await pair.on(n, "systemctl is-active langflow-ha-site") for n in databases])

    async with pair.one_writer() as watchers, public_api([lost.site]) as at_lost:
        async with pair.cut(standby.site.nodes, lost.site.nodes):
            (await at_lost.post_flow(f"row-{code}")).raise_for_status()
            (await at_lost.upload(f"{code}.txt", f"file-{code}".encode())).raise_for_status()
            await pair.power(lost, on=False)
            await pair.run("failover", standby, lost.name, "--check")
            await pair.reaches(standby, "following")
            await run_interrupted("failover", standby, lost.name)
            returned = time.time()
            await pair.power(lost, on=True)
            await until(booted, f"the site guards of {lost.name}")
            assert await accepted_writes(at_lost, f"late-{code}") == 0
        await pair.reaches(lost, "stopped")
        await pair.run("rejoin", lost, lost.name, "--check")
        await pair.reaches(lost, "stopped")
        await run_interrupted("rejoin", lost)
    names = {node.name for node in databases}
    samples = [s for s in watchers.samples if s.node in names and s.at > returned]
    assert {s.node for s in samples} == names
    assert [s for s in samples if s.kind == "pg" and s.value][:5] == []

    search = f"grep -rlsF -e row-{code} -e file-{code} {KEPT}/*/rows {KEPT}/*/files || true"
    kept = "\n".join([await pair.on(node, search) for node in databases])
    assert ".flow.jsonl" in kept
    assert "/files/" in kept
    async with public_api([standby.site]) as api:
        assert f"row-{code}" not in await api.flow_names()
