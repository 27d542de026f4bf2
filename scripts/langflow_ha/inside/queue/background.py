"""Execute a claimed background, trigger or schedule run with LangFlow's own runner."""

from typing import Any

from fastapi import HTTPException
from langflow.api.v2 import workflow
from langflow.services import deps
from langflow.services.database.models.user.model import User, UserRead

from langflow_ha.inside.queue.accepted import as_accepted, graph_of
from langflow_ha.inside.queue.consumer import consumer
from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.queue.outages import repeated
from langflow_ha.inside.queue.store import KEY


@repeated
async def active_user(run: Run, user_id: object, *, waits: bool = False) -> Any:
    """Return the run's user. Otherwise fail the run, or queue one that `waits` for a disabled user, and return None."""
    async with deps.session_scope() as session:
        user = await session.get(User, user_id)
        if user and user.is_active:
            return UserRead.model_validate(user, from_attributes=True)
    error = {"type": "user_inactive", "detail": "The run's user was deactivated or deleted."}
    store = consumer().store
    await (store.release(run) if user and waits else store.finish(run, "failed", error))
    return None


async def _saved_flow(run: Run, request: dict[str, Any], user: Any) -> object:
    """Repeat the checks of the submission on the accepted flow, with the rights that the user has now."""
    flow = await as_accepted(run, await workflow.resolve_flow_for_execution(run.flow, user))
    parsed = workflow._parse_persisted_workflow_request(request | {"data": None})
    return workflow._apply_execution_gates(parsed, flow, user).data or flow.data


async def execute(run: Run) -> None:
    """Rebuild the request from the job's row, and run it to its end or to a pause."""
    service = deps.get_background_execution_service()
    job = await deps.get_job_service().get_job_by_job_id(run.job)
    of_trigger = bool(job.job_metadata.get("request", {}).get("execution_family"))
    if not (user := await active_user(run, job.user_id, waits=of_trigger)):
        return
    request = service._reconstruct_request(job)
    # LangFlow gives a trigger's run and a resumed run no superuser rights.
    if of_trigger:
        user, run.event_field = service._user_stub(job.user_id), "event_payload"
        request["data"] = await graph_of(run) or request.get("data")
    elif "pending_request_id" in job.job_metadata:
        user = service._user_stub(job.user_id)
    elif job.job_metadata[KEY].get("saved_flow"):
        try:
            request["data"] = await _saved_flow(run, request, user)
        except HTTPException as error:
            await consumer().store.finish(
                run, "failed", {"type": "invalid_flow", "detail": error.detail}
            )
            return
    service._frame_source_factory = (
        service._frame_source_factory or workflow._default_frame_source_factory
    )
    # An earlier attempt in this process has closed the job's live events.
    service._bus._closed.pop(run.job, None)
    await service._enqueue(job_id=job.job_id, flow_id=job.flow_id, request=request, user=user)
    if not run.ending:
        run.ending = True
        await consumer().store.let_go_if_suspended(run)
