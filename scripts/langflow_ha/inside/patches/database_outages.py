"""Repeat the database calls of an executing run when a failover interrupts them."""

from contextvars import ContextVar
from functools import partial
from types import ModuleType
from typing import Any
from uuid import UUID

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call, wrap

REASON = (
    "A database switchover would fail executing runs, and lose the results of those that end in it."
)
JOB_CALLS = (
    *("get_job_by_job_id", "update_job_status", "append_event", "unconsumed_signals"),
    *("consume_signals", "load_checkpoint", "save_checkpoint", "set_result", "set_error"),
)
_SENT: ContextVar[list[object] | None] = ContextVar("langflow_ha_sent_messages", default=None)
"""The IDs that the first attempt to store a message has sent to the database."""


async def repeat(call: Call) -> Any:
    """Only for a function that has no effect outside the database."""
    from langflow_ha.inside.queue.outages import repeated

    return await repeated(call)()


async def repeat_in_new_session(call: Call, session: Any) -> Any:
    """The same for a function that gets its caller's session."""
    from langflow_ha.inside.queue.outages import repeated

    return await repeated(call)(session=session)


async def repeat_message(call: Call) -> Any:
    """The commit of an interrupted attempt may have succeeded."""
    token = _SENT.set([])
    try:
        return await repeat(call)
    finally:
        _SENT.reset(token)


async def add_once(call: Call, messages: list[Any], session: Any) -> Any:
    """Replace what an earlier attempt has stored. A new commit is also what waits for the standby."""
    from sqlalchemy.exc import IntegrityError

    from langflow_ha.inside.queue.model import CURRENT
    from langflow_ha.inside.storage.services import query

    if (run := CURRENT.get()) and run.claim:
        # A retry deletes the lost attempt's messages by this column, which Message History leaves empty.
        for message in messages:
            message.run_id = message.run_id or UUID(run.job)
    if not (sent := _SENT.get()):
        if sent is not None:
            sent.extend(message.id for message in messages)
        return await call()
    for message, id_ in zip(messages, sent, strict=True):
        message.id = id_

    async def replace() -> Any:
        await query(session, "DELETE FROM message WHERE id = ANY (:ids)", ids=sent)
        return await call()

    try:
        return await replace()
    except IntegrityError:
        # The earlier commit has become visible only now.
        await session.rollback()
        return await replace()


def repeat_folder_check(module: ModuleType) -> None:
    """This query precedes each build. A release without it has nothing to repeat, and must not be refused."""
    if "get_authorized_legacy_flow_ids" in vars(module):
        wrap(module, "get_authorized_legacy_flow_ids", repeat)


async def repeat_variables(call: Call, params: dict[str, Any]) -> Any:
    """The function replaces variables' names by their values, so each attempt gets a copy."""
    from langflow_ha.inside.queue.outages import repeated

    params.update(await repeated(lambda: call(params=dict(params)))())
    return params


def repeat_connects(call: Call) -> Any:
    """This covers every other use of the database that begins during the outage."""
    from langflow_ha.inside.queue.outages import wait_for_connections

    engine = call()
    wait_for_connections(engine.sync_engine)
    return engine


def keep_events(call: Call, maxsize: int) -> None:
    """A flow goes on producing events while their reader waits for the database."""
    from langflow_ha.inside.queue.model import CURRENT

    call(maxsize=0 if (run := CURRENT.get()) and run.claim else maxsize)


_patch = partial(Patch, kind="correctness", reason=REASON)
PATCHES = [
    _patch(
        target="langflow.api.v2.workflow_execution",
        wraps={"_WorkflowEventQueue.__init__": keep_events},
    ),
    _patch(
        target="langflow.services.jobs.service",
        wraps={f"JobService.{name}": repeat for name in JOB_CALLS},
        needs=("lfx.services.deps:session_scope",),
    ),
    _patch(
        target="langflow.memory",
        wraps={
            "aget_messages": repeat,
            "aupdate_messages": repeat,
            "astore_message": repeat_message,
            "aadd_messagetables": add_once,
        },
    ),
    _patch(target="langflow.api.build", wraps={"build_graph_from_db": repeat_in_new_session}),
    _patch(
        target="langflow.services.variable.service",
        wraps={"DatabaseVariableService.get_default_field_bindings": repeat_in_new_session},
    ),
    _patch(target="langflow.api.v2.workflow", wraps={"resolve_flow_for_execution": repeat}),
    _patch(
        target="langflow.api.utils.flow_utils",
        needs=("build_graph_from_data",),
        apply=repeat_folder_check,
        since="1.13.1",
    ),
    _patch(
        target="lfx.interface.initialize.loading",
        wraps={"update_params_with_load_from_db_fields": repeat_variables},
    ),
    _patch(
        target="langflow.services.database.service",
        wraps={"create_async_engine": repeat_connects},
        needs=("sqlalchemy.engine.base:Engine.raw_connection",),
    ),
]
