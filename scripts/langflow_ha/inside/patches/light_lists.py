"""List flows without loading the graphs that the answer leaves out."""

from contextvars import ContextVar
from functools import partial
from types import ModuleType
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call

_headers: ContextVar[bool] = ContextVar("lists_headers", default=False)
_one_page: ContextVar[bool] = ContextVar("lists_one_page", default=False)


async def _within(mark: ContextVar[bool], value: bool, call: Call) -> Any:
    token = mark.set(value)
    try:
        return await call()
    finally:
        mark.reset(token)


async def read_flows(call: Call, header_flows: bool) -> Any:
    """A header has the graph only of a saved component."""
    return await _within(_headers, header_flows, call)


async def read_project(call: Call, page: int | None, size: int | None) -> Any:
    """LangFlow loads all of the project's flows before it asks for the page."""
    return await _within(_one_page, page is not None and size is not None, call)


def apply(module: ModuleType) -> None:
    """Change the queries of those two requests."""
    from sqlalchemy import event, false
    from sqlalchemy.orm import Session, defer
    from sqlalchemy.orm.attributes import set_committed_value

    flow = module.Flow

    def narrow(query: Any) -> Any:
        if not (_headers.get() or _one_page.get()) or not query.is_select or query.is_column_load:
            return None
        if [each["expr"] for each in query.statement.column_descriptions][-1] is not flow:
            return None
        if query.is_relationship_load:
            return (
                query.invoke_statement(query.statement.where(false())) if _one_page.get() else None
            )
        if not _headers.get():
            return None
        found = query.invoke_statement(query.statement.options(defer(flow.data))).freeze()
        for listed in found().scalars():
            if listed.is_component is False:
                set_committed_value(listed, "data", None)
            else:
                query.session.refresh(listed, ["data"])
        return found()

    event.listen(Session, "do_orm_execute", narrow)


_patch = partial(
    Patch,
    kind="speed",
    reason="A list of 1,000 flows would stop the worker for seconds.",
    since="1.13",
)
PATCHES = [
    _patch(
        target="langflow.api.v1.flows",
        wraps={"read_flows": read_flows},
        needs=(
            "Flow",
            "langflow.services.database.models.flow.model:FlowHeader.validate_flow_header",
        ),
        apply=apply,
    ),
    _patch(target="langflow.api.v1.projects", wraps={"read_project": read_project}),
]
