"""Repeat the database calls of an executing run when a failover interrupts them."""

from functools import partial
from types import ModuleType
from typing import Any

from langflow_ha.runtime.core.patch import Patch
from langflow_ha.runtime.core.wrapping import Call, wrap

REASON = (
    "A database switchover would fail executing runs, and lose the results of those that end in it."
)
JOB_CALLS = (
    *("get_job_by_job_id", "update_job_status", "append_event", "unconsumed_signals"),
    *("consume_signals", "load_checkpoint", "save_checkpoint", "set_result", "set_error"),
)


async def repeat(call: Call) -> Any:
    """Only for a function that has no effect outside the database."""
    from langflow_ha.runtime.runs.outages import repeated

    return await repeated(call)()


async def repeat_in_new_session(call: Call, session: Any) -> Any:
    """The same for a function that gets its caller's session."""
    from langflow_ha.runtime.runs.outages import repeated

    return await repeated(call)(session=session)


def repeat_folder_check(module: ModuleType) -> None:
    """This query precedes each build. A release without it has nothing to repeat, and must not be refused."""
    if "get_authorized_legacy_flow_ids" in vars(module):
        wrap(module, "get_authorized_legacy_flow_ids", repeat)


async def repeat_variables(call: Call, params: dict[str, Any]) -> Any:
    """The function replaces variables' names by their values, so each attempt gets a copy."""
    from langflow_ha.runtime.runs.outages import repeated

    params.update(await repeated(lambda: call(params=dict(params)))())
    return params


def repeat_connects(call: Call) -> Any:
    """This covers every other use of the database that begins during the outage."""
    from langflow_ha.runtime.runs.outages import wait_for_connections

    engine = call()
    wait_for_connections(engine.sync_engine)
    return engine


def keep_events(call: Call, maxsize: int) -> None:
    """A flow goes on producing events while their reader waits for the database."""
    from langflow_ha.runtime.runs.model import CURRENT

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
        wraps=dict.fromkeys(("aget_messages", "astore_message", "aupdate_messages"), repeat),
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
