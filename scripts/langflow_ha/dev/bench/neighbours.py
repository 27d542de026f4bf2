"""What one user notices of another's careless flow or backlog, in the lab."""

from __future__ import annotations

import asyncio
import math
import time
from collections.abc import Sequence
from contextlib import AsyncExitStack

from langflow_ha.controller.runs.gather import ask
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.remote import Remote
from langflow_ha.dev.bench.run_queue import SENDERS, WEBHOOKS
from langflow_ha.dev.bench.targets import Target
from langflow_ha.drills.api.http import client
from langflow_ha.drills.careless import users
from langflow_ha.drills.model import Outcome, Record
from langflow_ha.drills.session import logged_in, only_one

GAP_S, TURN_S = 5.0, 10.0


def judge_careless(records: Sequence[Record]) -> Target:
    """Compare the worst of the drills with the target. Each drill checks the share of failed requests."""
    gap = max(math.inf if record.measured is None else record.measured for record in records)
    passed = sum(record.outcome is Outcome.PASSED for record in records)
    classes = [stats for record in records for stats in record.classes.values()]
    failed = f"{sum(c.failed for c in classes)} of {sum(c.total for c in classes)} failed"
    return Target(
        f"beside three careless webhooks, at most 2% of another user's requests fail, with no gap over {GAP_S:g} s",
        f"{failed}, gap {gap:.1f} s; {passed} of {len(records)} drills passed",
        gap <= GAP_S and passed == len(records),
    )


async def behind_a_backlog(site: Site, remote: Remote) -> Target:
    """Time one user's webhook directly after another's burst. Both send good inputs to the drill's flow."""
    senders = asyncio.Semaphore(SENDERS)

    async def send(sender: users.Careless) -> None:
        async with senders:
            await sender.send("one of many")

    with only_one(site):
        admin = await logged_in(site)
        async with (
            AsyncExitStack() as cleanup,
            client(site.url, site.ca_file) as http,
            users.careless(admin, http) as first,
            users.careless(admin, http) as second,
        ):
            cleanup.push_async_callback(admin.close)
            await asyncio.gather(*(send(first) for _ in range(WEBHOOKS)))
            began = time.monotonic()
            finished = await second.completes(30 * TURN_S)
            seconds = time.monotonic() - began
            await ask(site, remote, ["cancel", first.flow_id])
    return Target(
        f"a webhook behind another user's {WEBHOOKS:,} finishes within {TURN_S:g} s",
        f"{seconds:.1f} s" if finished else "not finished",
        finished and seconds <= TURN_S,
    )
