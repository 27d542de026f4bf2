"""Tell a model gateway whose request it gets, in the header that the site has chosen."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import partial
from typing import Any
from urllib.parse import quote
from uuid import UUID

from langflow_ha.inside.config.provided import SETTING, is_below, provided
from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.queue.outages import repeated
from langflow_ha.inside.storage import services

VISITOR = "(visitor)"
"""No encoded name has these brackets."""
_NAME = "_langflow_ha_user_name"
_user: ContextVar[str] = ContextVar(_NAME, default="")


@contextmanager
def _as(name: str | None) -> Iterator[None]:
    token = _user.set(quote(name, safe="@+'") if name else VISITOR)
    try:
        yield
    finally:
        _user.reset(token)


@repeated
async def _name_of(user: UUID) -> str | None:
    from langflow.services.deps import session_scope

    async with session_scope() as session:
        found = await services.query(session, 'SELECT username FROM "user" WHERE id = :id', id=user)
        return found.scalar()  # type: ignore[no-any-return]


async def build(call: Call, custom_component: Any, vertex: Any) -> Any:
    """In a shared flow, this is still the user who runs it. The stepwise build gives its user only to the components."""
    if not provided().user_headers:
        return await call()
    if _NAME not in (known := vars(vertex.graph)):
        user = str(vertex.graph.user_id or custom_component._user_id)
        known[_NAME] = None if user == "None" else await _name_of(UUID(user))
    with _as(known[_NAME]):
        return await call()


async def ingest(call: Call, current_user: Any) -> Any:
    """An upload to a knowledge base is no run."""
    with _as(current_user.username):
        return await call()


def _name_user(request: Any) -> None:
    """A flow cannot choose the name."""
    for url, header in provided().user_headers:
        if is_below(str(request.url), url):
            request.headers.pop(header, None)
            if name := _user.get():
                request.headers[header] = name


def send(call: Call, request: Any) -> Any:
    """The model clients use httpx."""
    _name_user(request)
    return call()


async def send_async(call: Call, request: Any) -> Any:
    """The same for the asynchronous client."""
    _name_user(request)
    return await call()


REASON = "A model gateway would see the site's key, and no user."
_patch = partial(Patch, kind="convenience", reason=REASON, setting=SETTING)
PATCHES = [
    _patch(
        target="httpx._client",
        wraps={"Client._send_single_request": send, "AsyncClient._send_single_request": send_async},
    ),
    _patch(
        target="lfx.interface.initialize.loading",
        wraps={"get_instance_results": build},
        needs=(
            "lfx.graph.graph.base:Graph.user_id",
            "lfx.custom.custom_component.base_component:BaseComponent._user_id",
        ),
    ),
    _patch(
        target="langflow.api.utils.kb_helpers",
        wraps={"KBIngestionHelper.perform_ingestion": ingest},
    ),
]
