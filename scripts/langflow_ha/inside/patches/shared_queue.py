"""Leave accepted background runs in the database until a process has a free slot."""

from contextvars import ContextVar
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

RESUMING = ContextVar("langflow_ha_resuming", default=False)
OF_SAVED_FLOW = ContextVar("langflow_ha_of_saved_flow", default=False)


def with_mark(call: Call) -> Any:
    """Put the job into the shared queue. LangFlow still stores the request and executes the run."""
    from langflow_ha.inside.config.settings import BACKGROUND
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.queue.store import KEY

    # The request keeps LangFlow's checked copy of the flow, for processes of earlier releases.
    mark = consumer().store.mark(BACKGROUND) | {"saved_flow": OF_SAVED_FLOW.get()}
    return call() | {KEY: mark}


async def execute_if_claimed(call: Call, self: Any, job_id: object) -> None:
    """Replace the queue in the process's memory."""
    from langflow_ha.inside.queue.consumer import consumer
    from langflow_ha.inside.queue.model import claimed

    if claimed(job_id):
        await call()
        return
    if RESUMING.get():
        await consumer().store.resume(str(job_id), self._owner)
    consumer().wake()


async def resume_job(call: Call) -> Any:
    """Note that the run which is queued next has waited for a person."""
    token = RESUMING.set(True)
    try:
        return await call()
    finally:
        RESUMING.reset(token)


async def no_jobs(_call: Call) -> list[object]:
    """Without Valkey, a starting process would take every queued run for itself."""
    return []


async def execute_at_once(_call: Call, coro_factory: Any) -> None:
    """A claimed run has its slot already."""
    await coro_factory()


async def cancel(_call: Call, key: str) -> bool:
    """Stop a run if it executes in this process."""
    from langflow_ha.inside.queue.consumer import consumer

    return consumer().cancel(key)


async def limit_backlog(call: Call, parsed: Any, current_user: Any) -> Any:
    """Refuse a run past the backlog, and note whether its client sent a flow of its own."""
    from fastapi import HTTPException

    from langflow_ha.inside.config.settings import BACKGROUND
    from langflow_ha.inside.queue.consumer import consumer

    if not await consumer().store.admits(BACKGROUND, str(current_user.id)):
        message = (
            "Too many background runs are waiting. This one was not stored; send it again later."
        )
        detail = {"error": "Service busy", "code": "SERVICE_BUSY", "message": message}
        raise HTTPException(503, detail, {"Retry-After": "30"})
    token = OF_SAVED_FLOW.set(parsed.data is None)
    try:
        return await call()
    finally:
        OF_SAVED_FLOW.reset(token)


PACKAGE = "langflow.services.background_execution"
REASON = "Queued background runs would end with the process that accepted them."
PATCHES = [
    Patch(
        target=f"{PACKAGE}.service",
        wraps={
            "BackgroundExecutionService._persisted_request_metadata": with_mark,
            "BackgroundExecutionService._enqueue": execute_if_claimed,
            "BackgroundExecutionService.resume_job": resume_job,
            "BackgroundExecutionService._queued_workflow_jobs": no_jobs,
        },
        needs=(
            "BackgroundExecutionService._enqueue(job_id, flow_id, request, user)",
            "BackgroundExecutionService._reconstruct_request(job)",
            "BackgroundExecutionService._user_stub(user_id)",
            "BackgroundExecutionService._frame_source_factory",
            "BackgroundExecutionService._owner",
            "BackgroundExecutionService._bus",
            "InProcessExecutor",
            f"{PACKAGE}.live_bus:InMemoryLiveBus._closed",
            "langflow.api.v2.workflow:_default_frame_source_factory",
            "langflow.services.database.models.user.model:UserRead",
            "langflow.services.deps:get_background_execution_service",
            "langflow.services.deps:get_job_service",
            "langflow.services.deps:session_scope",
            "langflow.services.auth.utils:ensure_fernet_key",
        ),
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target=f"{PACKAGE}.executor",
        wraps={"InProcessExecutor.submit": execute_at_once, "InProcessExecutor.cancel": cancel},
        kind="correctness",
        reason=REASON,
    ),
    Patch(
        target="langflow.api.v2.workflow",
        wraps={"submit_background_with_mapping": limit_backlog},
        needs=(
            "resolve_flow_for_execution(flow_id, current_user)",
            "_parse_persisted_workflow_request(request)",
            "_apply_execution_gates(parsed, flow, current_user)",
        ),
        kind="correctness",
        reason="The backlog would have no limit, and a queued run would keep rights that its user has lost.",
    ),
]
