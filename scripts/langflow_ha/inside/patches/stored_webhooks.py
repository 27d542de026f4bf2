"""Store a webhook before its 202. LangFlow's own handler still checks it and gives the answer."""

import asyncio
from contextvars import ContextVar
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

ACCEPTED: ContextVar[dict[str, Any] | None] = ContextVar("langflow_ha_webhook", default=None)


async def store(call: Call, request: Any) -> Any:
    """Put the run that the handler would start into the queue."""
    from langflow_ha.inside.queue.webhooks import accept

    task: dict[str, Any] = {}

    async def check() -> dict[str, Any]:
        token = ACCEPTED.set(task)
        try:
            task["answer"] = await call()
            # The handler has started the run's task last, so `catch` gets its turn now.
            await asyncio.sleep(0)
        finally:
            ACCEPTED.reset(token)
        return task

    await accept(request, check)
    return task["answer"]


async def catch(
    call: Call, flow: Any, api_key_user: Any, run_id: str, emit_events: bool, http_request: Any
) -> Any:
    """Take the arguments of the run that the handler starts, instead of executing it."""
    if (task := ACCEPTED.get()) is None:
        return await call()
    task.update(flow=flow, api_key_user=api_key_user, run_id=run_id)
    task.update(emit_events=emit_events, http_request=http_request)
    return None


PATCHES = [
    Patch(
        target="langflow.api.v1.endpoints",
        wraps={"webhook_run_flow": store, "simple_run_flow_task": catch},
        needs=(
            "router",
            "simple_run_flow_task(flow, input_request, api_key_user, run_id, emit_events, flow_id, http_request)",
            "get_flow_by_id_or_endpoint_name",
            "get_all_webhook_components_in_flow",
            "webhook_event_manager",
            "resolve_serving_scope",
            "SimplifiedAPIRequest",
            "langflow.helpers.flow:get_flow_by_id_or_endpoint_name(user_id, widen_for_shares)",
            "langflow.services.auth.context:AuthCredentialContext.api_key_id",
            "langflow.services.auth.context:get_current_auth_context",
            "langflow.services.auth.context:set_current_auth_context",
            "langflow.services.jobs.service:JobService.load_checkpoint(job_id, kind)",
        ),
        kind="correctness",
        reason="An accepted webhook would exist only in one process's memory, and a burst would start all at once.",
    )
]
