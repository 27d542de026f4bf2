"""Commands that must change nothing."""

from __future__ import annotations

import pytest
from lab_pair import Pair
from langflow_ha.drills.sites.command import CommandError

pytestmark = pytest.mark.anyio


async def roles(pair: Pair) -> list[tuple[str, str, str]]:
    """Return each site's name, its mode and when its leader's PostgreSQL started."""
    query = "select pg_postmaster_start_time()"
    return [(s.name, s.mode, await pair.sql(s.leader, query)) for s in await pair.healthy()]


async def test_a_failover_is_refused_while_the_other_site_writes(pair: Pair) -> None:
    before, (writer, standby) = await roles(pair), await pair.states()
    with pytest.raises(CommandError, match="exit code 1"):
        await pair.run("failover", standby, writer.name)
    assert await roles(pair) == before


async def test_a_switchover_in_check_mode_changes_nothing(pair: Pair) -> None:
    before, (_, standby) = await roles(pair), await pair.states()
    await pair.run("switchover", standby, standby.name, "--check")
    assert await roles(pair) == before
