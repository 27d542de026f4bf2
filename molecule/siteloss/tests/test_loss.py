"""The writing site loses power, an operator confirms the failover, and the site returns with its link up."""

from __future__ import annotations

import pytest
from lab_pair import Pair

pytestmark = pytest.mark.anyio


async def test_the_other_site_serves_the_old_data_and_the_lost_site_takes_over_again(
    pair: Pair,
) -> None:
    """The drills check the old API key, variable and file, the model's answer, and that two sites never write."""
    writer, standby = await pair.states()
    await pair.drill("site-loss")
    modes = [(side.name, side.mode) for side in await pair.states()]
    assert modes == [(standby.name, "writing"), (writer.name, "stopped")]
    await pair.drill("site-failback")
    assert (await pair.healthy())[0].name == writer.name
