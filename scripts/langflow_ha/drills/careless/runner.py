"""Send the careless webhooks while another user works, and collect the evidence."""

from __future__ import annotations

import asyncio
import contextlib
import time
from collections.abc import Awaitable, Callable

from langflow_ha.controller.runs.gather import ask
from langflow_ha.controller.site.inventory import Site
from langflow_ha.controller.site.node_program import NoAnswer
from langflow_ha.controller.site.remote import Remote
from langflow_ha.drills.api.http import Api, client
from langflow_ha.drills.careless import flow, users
from langflow_ha.drills.careless.judge import Findings, judge
from langflow_ha.drills.judge import Evidence, skipped
from langflow_ha.drills.model import Drill, Record
from langflow_ha.drills.runs.client import FAILURES
from langflow_ha.node.cluster_status.flows import parse

FAULT = "careless_flow"
WEBHOOKS, APART_S = 3, 4.0
WARM_UP_S = 3.0
GOOD_S = 120.0
"""Timeout for a good input, which competes for the CPU with the careless runs."""


async def run(
    drill: Drill,
    repetition: int,
    site: Site,
    remote: Remote,
    other: Api,
    invocations: Callable[[Drill], Awaitable[dict[str, str]]],
) -> Record:
    """Run one repetition. The careless runs outlive it, until their CPU limit ends them."""
    started, found, failure = time.time(), Findings(), ""
    async with contextlib.AsyncExitStack() as stack:
        try:
            http = await stack.enter_async_context(client(site.url, site.ca_file))
            careless = await stack.enter_async_context(users.careless(other.admin, http))
            problem = "" if await careless.completes(GOOD_S) else "a good input did not complete"
        except FAILURES as error:
            problem = str(error) or type(error).__name__
        if problem:
            return skipped(drill, site.name, repetition, started, f"before the fault: {problem}")
        before = await invocations(drill)
        async with users.bystander(other) as requests:
            await asyncio.sleep(WARM_UP_S)
            fault_at = time.time()
            try:
                found = await _misbehave(careless, site, remote, fault_at + drill.hold_s)
            except (*FAILURES, NoAnswer) as error:
                failure = str(error) or type(error).__name__
            ended = time.time()
        after = await invocations(drill)
    evidence = Evidence(
        drill=drill,
        site=site.name,
        repetition=repetition,
        started=started,
        targets=(),
        nodes=frozenset(),
        without_power=frozenset(),
        fault_at=fault_at,
        undo_at=ended,
        load_end=ended,
        steady_s=None,
        requests=requests,
        restarted=sorted(name for name, id_ in before.items() if after.get(name) != id_),
        execution_error=failure,
    )
    return judge(evidence, found)


async def _misbehave(
    careless: users.Careless, site: Site, remote: Remote, until: float
) -> Findings:
    for _ in range(WEBHOOKS):
        await careless.send(flow.BAD)
        await asyncio.sleep(APART_S)
    completed = await careless.completes(GOOD_S)
    await asyncio.sleep(until - time.time())
    flows = map(parse, (await ask(site, remote, ["list"])).get("contained_flows", ()))
    return Findings([entry for entry in flows if entry.flow == careless.flow_id], completed)
