"""Let only a run's owner write its status, with the reason of a failure, and only langflow-ha-runs declare it lost."""

import asyncio
import sys
from functools import partial
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


async def nothing(_call: Call) -> list[object]:
    """Replace LangFlow's heartbeats, which a blocking component stops, and its search for lost runs."""
    return []


async def create_job(call: Call, self: Any, job_id: object, end_user_id: str | None) -> Any:
    """A stored webhook has its row already. Earlier releases stored no end user in it."""
    from langflow_ha.inside.queue.model import claimed

    if not claimed(job_id):
        return await call()
    if end_user_id:
        await self.update_job_metadata(job_id, {"end_user_id": end_user_id})
    return None


async def update_status(call: Call, job_id: object, status: Any) -> Any:
    """Route the status of a claimed run through the queue, and store why a job has failed."""
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.queue.model import claimed

    run, store = claimed(job_id), consumer().store
    if status == "in_progress":
        return None if run else await call()
    # LangFlow writes these two while it handles the exception, of which it stores nothing.
    error = sys.exception() if status in ("failed", "timed_out") else None
    if run:
        await (store.fail(run, error, status.value) if error else store.finish(run, status.value))
        return None

    async def write() -> Any:
        if error:
            await store.explain(str(job_id), error)
        return await call()

    consumer().ending(str(job_id))
    # A client that leaves cancels its run. Without its last status, the job would be declared lost.
    return await asyncio.shield(write())


async def launch_job(call: Call, task_func: Any, kwargs: dict[str, Any]) -> Any:
    """Fail a job whose task cannot start. It has its row already, and would be declared lost."""
    from langflow_ha.inside.queue.consumer import consumer

    if getattr(task_func, "__name__", "") != "execute_with_status":
        return await call()

    async def guarded(work: Any, /, *arguments: Any, **options: Any) -> Any:
        try:
            return await work(*arguments, **options)
        except Exception as error:
            await consumer().store.explain(str(kwargs["job_id"]), error, fail=True)
            raise

    return await guarded(call, task_func=partial(guarded, task_func))


async def keep_error(call: Call, run_id: object) -> Any:
    """LangFlow's task for a webhook only logs an error, also one from before the job's start."""
    from langflow_ha.inside.queue.model import claimed

    try:
        return await call()
    except Exception as error:
        if run := claimed(run_id):
            run.error = error
        raise


async def execute_job(call: Call, job_id: object, kwargs: dict[str, Any]) -> Any:
    """Report each job that does not come from the queue to the consumer."""
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.queue.model import claimed

    if claimed(job_id):
        return await call()
    with consumer().attached(str(job_id), str(kwargs.get("flow_id", ""))) as run:
        try:
            return await call()
        except asyncio.CancelledError as error:
            # LangFlow cancels a build twice, and the second time can interrupt it before it writes the status.
            if not run.ending:
                await asyncio.shield(consumer().store.explain(run.job, error, fail=True))
            raise


async def keep_alive(_call: Call, job_id: object) -> None:
    """The Knowledge component makes its own job, and asks only for heartbeats."""
    from langflow_ha.inside.queue.consumer import consumer

    consumer().keep_alive(str(job_id))


async def let_go(_call: Call, job_id: object) -> None:
    """End those heartbeats."""
    from langflow_ha.inside.queue.consumer import consumer

    consumer().let_go(str(job_id))


PATCHES = [
    Patch(
        target="langflow.services.jobs.service",
        wraps={
            "JobService.create_job": create_job,
            "JobService.update_job_status": update_status,
            "JobService.execute_with_status": execute_job,
            "JobService.heartbeat": nothing,
            "JobService.sweep_orphans": nothing,
        },
        needs=("JobService.update_job_metadata(job_id, patch)",),
        kind="correctness",
        reason="After a slow database failover, runs that go on would be reported as failed.",
    ),
    Patch(
        target="langflow.services.jobs.service",
        wraps={"JobService.start_keep_alive": keep_alive, "JobService.stop_keep_alive": let_go},
        kind="correctness",
        reason="A flow's knowledge ingestion would be declared lost while it goes on.",
        since="1.13",
    ),
    Patch(
        target="langflow.services.task.service",
        wraps={"TaskService.fire_and_forget_task": launch_job},
        kind="correctness",
        reason="An upload to a knowledge base that fails before its start would be reported as lost.",
    ),
    Patch(
        target="langflow.api.v1.endpoints",
        wraps={"simple_run_flow": keep_error},
        kind="correctness",
        reason="A webhook whose flow cannot be built would fail without a reason.",
    ),
]
