"""The surviving site gives up the lost one, and is paired with it again later."""

from __future__ import annotations

import pytest
from lab_pair import Pair, playbook

pytestmark = pytest.mark.anyio


async def test_pairing_again_stops_the_stale_site_and_not_the_live_one(pair: Pair) -> None:
    lost, survivor = await pair.states()
    files = [side.site.inventory / "group_vars/all/zz_pairing.yml" for side in (survivor, lost)]
    if lost.automatic:
        # An armed witness would race the failover, and stop the stale site before the pairing does.
        await pair.run("disarm", lost)
    await pair.power(lost, on=False)
    await pair.run("failover", survivor, lost.name)
    try:
        files[0].write_text('peer_inventory: ""\n')
        await playbook(survivor, "site.yml", tags="postgresql")
        await pair.power(lost, on=True)
        for file in files:
            file.write_text(f"first_writing_site: {survivor.name}\n")
        async with pair.writes():
            await playbook(survivor, "site.yml", tags="postgresql")
            await pair.reaches(lost, "stopped")
    finally:
        for file in files:
            file.unlink(missing_ok=True)
    await pair.run("rejoin", lost)
    assert (await pair.healthy())[0].name == survivor.name
    if lost.automatic:
        await pair.run("arm", survivor)
