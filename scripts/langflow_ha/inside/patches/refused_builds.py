"""Start a build only once Valkey has accepted it, so that a 503 means that it did not run."""

import asyncio
from collections.abc import Coroutine
from contextlib import closing
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

# By job ID, from the creation of a build's task until its registration ends.
gates: dict[str, asyncio.Future[None]] = {}


class GatedQueue:
    """A queue service whose jobs wait for their registration."""

    def __init__(self, service: Any) -> None:
        self._service = service

    def __getattr__(self, name: str) -> Any:
        return getattr(self._service, name)

    def start_job(self, job_id: str, build: Coroutine[Any, Any, None]) -> None:
        gate = asyncio.get_running_loop().create_future()

        async def gated() -> None:
            with closing(build):
                await gate
                await build

        self._service.start_job(job_id, gated())
        gates[job_id] = gate


async def open_gate(call: Call, job_id: str) -> None:
    """Make a registration start its build if it succeeds, and cancel it otherwise."""
    gate = gates.pop(job_id, None)
    try:
        await call()
        if gate and not gate.done():
            gate.set_result(None)
    finally:
        if gate:
            gate.cancel()


async def start_gated(call: Call, queue_service: Any) -> Any:
    """Hold the builds of the v1 routes. The queue in memory refuses none."""
    from langflow.services.job_queue.service import RedisJobQueueService

    if isinstance(queue_service, RedisJobQueueService):
        return await call(queue_service=GatedQueue(queue_service))
    return await call()


REASON = "LangFlow starts a build before it registers it in Valkey, so a retry after 503 would run it twice."
PATCHES = [
    Patch(
        target="langflow.api.v1.chat",
        wraps={"start_flow_build": start_gated},
        needs=("_register_job_owner_or_cancel",),
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target="langflow.services.job_queue.service",
        wraps={
            "RedisJobQueueService.register_job_owner": open_gate,
            "RedisJobQueueService.register_public_job": open_gate,
        },
        needs=("RedisJobQueueService.start_job(job_id)",),
        kind="correctness",
        reason=REASON,
    ),
]
