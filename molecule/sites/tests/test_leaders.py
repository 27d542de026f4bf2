"""Replication between the sites survives failovers inside either site."""

from __future__ import annotations

import time

import pytest
from lab_pair import CLONED, Pair, until
from langflow_ha.drills.faults import FAULTS
from langflow_ha.drills.sites.state import State

pytestmark = pytest.mark.anyio


async def kill_leader(pair: Pair, side: State) -> None:
    async def replaced() -> bool:
        return (await pair.state_of(side)).leader not in (None, side.leader)

    async def has_successor() -> bool:
        members = await pair.on(side.leader, "patronictl -c /etc/patroni/patronictl.yaml list")
        return "Sync Standby" in members

    if side.mode == "writing":
        await until(has_successor, f"a synchronous standby at {side.name}")
    fault = FAULTS["patroni_lost"]
    try:
        await pair.on(side.leader, fault.inject)
        await until(replaced, f"a new leader at {side.name}")
    finally:
        await pair.on(side.leader, fault.undo)


@pytest.mark.parametrize("index", [0, 1], ids=["writing site", "standby site"])
async def test_streaming_resumes_without_a_clone_after_each_of_three_leader_kills(
    pair: Pair, index: int
) -> None:
    began, sides = time.time(), await pair.healthy()
    writer = sides[0].name
    async with pair.writes(share=1):
        for _ in range(3):
            await kill_leader(pair, sides[index])
            sides = await pair.healthy()
    log = await pair.patroni_log(began)
    assert "promoted self" in log
    assert CLONED not in log
    assert sides[0].name == writer
