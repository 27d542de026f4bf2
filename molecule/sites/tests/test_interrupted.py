"""A switchover can be killed after any step and run again. The scenario `siteloss` does the same to a failover and a rejoin."""

from __future__ import annotations

import pytest
from lab_interrupt import run_interrupted
from lab_pair import Pair

pytestmark = pytest.mark.anyio


async def test_a_switchover_that_is_killed_after_every_step_completes(pair: Pair) -> None:
    _, standby = await pair.states()
    async with pair.writes():
        await run_interrupted("switchover", standby)
    assert (await pair.healthy())[0].name == standby.name
