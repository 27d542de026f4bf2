"""Store a webhook that LangFlow has checked, and execute it later in any process."""

import json
from collections.abc import Awaitable, Callable, Mapping
from contextlib import closing
from dataclasses import asdict
from email.message import Message
from typing import Any
from uuid import UUID

from fastapi import HTTPException, Request
from langflow.api.v1 import endpoints
from langflow.services import deps
from langflow.services.auth import context as credentials
from opentelemetry import context as tracing
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from langflow_ha.inside.config.settings import WEBHOOK
from langflow_ha.inside.database.connection import NotAppliedError, UncertainError
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.queue.accepted import as_accepted
from langflow_ha.inside.queue.background import active_user
from langflow_ha.inside.queue.body import Body, RefusedError, as_object
from langflow_ha.inside.queue.consumer import consumer
from langflow_ha.inside.queue.model import Run
from langflow_ha.inside.queue.outages import repeated
from langflow_ha.inside.state import WEBHOOK_REQUEST


async def accept(request: Request, handle: Callable[[], Awaitable[Mapping[str, Any]]]) -> None:
    """Store a webhook, or raise the answer for its sender.

    `handle` runs LangFlow's handler, and returns the arguments with which that would start the run.
    """
    with closing(Body(consumer().settings.max_body_bytes)) as body:

        async def sample() -> bytes:
            """The handler only checks that the body is there."""
            await body.read(request.stream())
            return b"x" * bool(body.received)

        vars(request)["body"] = sample
        task = await handle()
        header = Message()
        header["content-type"] = request.headers.get("content-type", "")
        try:
            await body.decode(header.get_content_charset())
        except RefusedError as error:
            raise HTTPException(error.status, str(error)) from None
        body.finish(_sender(request))
        await _store(task, body)


async def _store(task: Mapping[str, Any], body: Body) -> None:
    run = Run(task["run_id"], str(task["flow"].id), user=str(task["api_key_user"].id))
    store, feed = consumer().store, task["emit_events"]
    if not await store.admits(WEBHOOK, run.user):
        detail = "Too many webhooks are waiting. This one was not stored; send it again later."
        raise HTTPException(503, detail, {"Retry-After": "30"})
    # An erasure finds an end user's queued runs by this key.
    scope = endpoints.resolve_serving_scope(
        http_request=task["http_request"], requested_session_id=None, default_session_id=run.flow
    )
    metadata = {"end_user_id": scope.end_user_id} if scope and scope.end_user_id else {}
    try:
        await store.add_webhook(run, body, metadata, feed=feed)
    except NotAppliedError as error:
        log(f"cannot store a webhook: {error}")
        detail = "The database is unavailable. The webhook was not stored; send it again."
        raise HTTPException(503, detail, {"Retry-After": "5"}) from None
    except UncertainError as error:
        log(f"the webhook {run.job} may not be stored: {error}")
        raise HTTPException(502, "The database did not confirm the webhook. It may run.") from None
    consumer().wake(run.job if feed else None)


def _sender(request: Request) -> dict[str, object]:
    """Return what the run needs to know of its sender. The API key is left out."""
    end_user = (deps.get_settings_service().settings.serving_end_user_header or "").lower()
    headers = {end_user: request.headers[end_user]} if end_user in request.headers else {}
    TraceContextTextMapPropagator().inject(headers)
    credential = credentials.get_current_auth_context()
    return {"headers": headers, "credential": credential and asdict(credential)}


def _restore_sender(stored: Mapping[str, Any]) -> Request:
    """Continue the sender's trace, and apply the limits of its API key."""
    tracing.attach(TraceContextTextMapPropagator().extract(stored["headers"]))
    if fields := stored["credential"]:
        fields["api_key_id"] = fields["api_key_id"] and UUID(fields["api_key_id"])
        credentials.set_current_auth_context(credentials.AuthCredentialContext(**fields))
    headers = [(name.encode(), text.encode("latin-1")) for name, text in stored["headers"].items()]
    return Request({"type": "http", "headers": headers})


def _for_component(node: Mapping[str, Any], text: str) -> str:
    """A component whose code was edited may read arrays by itself."""
    text = text.removeprefix("\ufeff")
    return text if node["data"]["node"].get("edited") else as_object(text)


async def execute(run: Run) -> None:
    """Run the flow as it was accepted, by the function that LangFlow uses for a webhook."""
    jobs = deps.get_job_service()
    job = await jobs.get_job_by_job_id(run.job)
    stored = json.loads(await jobs.load_checkpoint(job.job_id, WEBHOOK_REQUEST))
    if not (user := await active_user(run, job.user_id)):
        return
    try:
        find = repeated(endpoints.get_flow_by_id_or_endpoint_name)
        flow = await find(run.flow, user_id=user.id, widen_for_shares=True)
    except HTTPException as error:
        await consumer().store.finish(run, "failed", {"type": "no_flow", "detail": error.detail})
        return
    flow = await as_accepted(run, flow)
    inputs = endpoints.get_all_webhook_components_in_flow(flow.data)
    run.event_field = "data"
    tweaks = {node["id"]: {"data": _for_component(node, stored["body"])} for node in inputs}
    # LangFlow 1.12 has no execution families.
    family = vars(endpoints).get("FAMILY_WEBHOOK")
    await endpoints.simple_run_flow_task(
        flow=flow,
        input_request=endpoints.SimplifiedAPIRequest(input_value="", tweaks=tweaks),
        api_key_user=user,
        run_id=run.job,
        emit_events=endpoints.webhook_event_manager.has_listeners(run.flow),
        flow_id=run.flow,
        http_request=_restore_sender(stored),
        **({"execution_family": family} if family else {}),
    )
    if not run.ending:
        raise run.error or RuntimeError("The flow ended before its job had started.")
