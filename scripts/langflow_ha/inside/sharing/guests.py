"""Run a graph that others have written without the possessions of the user who runs it.

Whoever writes a graph can make it send what it reads anywhere. So its components act as a virtual user with no
account, who has only the site's variables. They get the files and knowledge bases that the flow's authors have lent it.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, NoReturn
from uuid import UUID, uuid5

from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.queue.outages import repeated
from langflow_ha.inside.sharing import graphs, reach
from langflow_ha.inside.sharing.graphs import BASE, FILE
from langflow_ha.inside.state import shares
from langflow_ha.inside.storage import services

WHY = "A flow that others have written gets only the site's variables, and what its authors have put in."
_GUEST, _FILES = "_langflow_ha_guest", "_langflow_ha_files"


@dataclass
class Guest:
    """One user in a flow that others have written."""

    flow: UUID
    user: str
    may_run: bool = True
    lent: dict[str, str] = field(default_factory=dict)
    brings_files: bool = False
    """The saved graph names none of the user's other files, so one in a field comes from the user's own request."""

    @property
    def virtual_user(self) -> str:
        """What LangFlow keeps by user, such as a workspace, is kept apart for each flow and user."""
        return str(uuid5(self.flow, self.user))


_current: ContextVar[Guest | None] = ContextVar(_GUEST, default=None)


@repeated
async def _look_up(flow: UUID, user: UUID) -> Guest | None:
    """Return None for the flow's only author."""
    from langflow.services.deps import session_scope

    async with session_scope() as session:
        row = (await services.query(session, shares.AUTHORS, flow=flow, user=user)).first()
        if not row:
            return Guest(flow, str(user))
        owner, lent, graph = row
        if lent is None and owner in (None, user):
            return None
        grants = await reach.grants(session, user)
        found = await reach.places(session, "flow", [flow])
    if not any(grants.allows(place, "read") for place in found):
        # The flow may be public, which lends nothing.
        lent = {}
    elif lent is None:
        lent = dict.fromkeys(graphs.used(graph, str(owner)), str(owner))
    may_run = all(grants.allows(place, "execute") for place in found)
    return Guest(flow, str(user), may_run, lent, not graphs.unlent(graph, str(user), lent))


async def _guest_in(graph: Any, component: Any = None) -> Guest | None:
    """The deprecated stepwise build gives its user only to the components."""
    from lfx.services.authorization import PUBLIC_ANONYMOUS_ACTOR_ID

    known = vars(graph).setdefault(_GUEST, {})
    user = str(graph.user_id or next(iter(known), None) or getattr(component, "_user_id", None))
    if user in ("None", str(PUBLIC_ANONYMOUS_ACTOR_ID)) or not graph.flow_id:
        return None
    if user not in known:
        known.setdefault(user, await _look_up(UUID(str(graph.flow_id)), UUID(user)))
    return known[user]  # type: ignore[no-any-return]


@contextmanager
def _as(guest: Guest | None) -> Iterator[None]:
    token = _current.set(guest)
    try:
        yield
    finally:
        _current.reset(token)


def _key(path: object) -> str:
    """On a share, LangFlow turns a storage key into a path."""
    given, root = Path(str(path)), Path(services.settings().config_dir).resolve()
    if given.is_absolute() and (real := given.resolve()).is_relative_to(root):
        return str(real.relative_to(root))
    return str(path)


def _is_knowledge(component: object) -> bool:
    return hasattr(component, "_get_kb_metadata")


def _act_as(component: Any, user: str) -> None:
    """A tool's call runs on a copy of its component, which LangFlow makes from the first arguments."""
    for attributes in (vars(component), vars(component).get("_Component__config", {})):
        attributes["_user_id"] = user


def _refusal(guest: Guest, vertex: Any) -> str:
    """Return why a component must not run, or lend it the files that the user has sent."""
    if not guest.may_run:
        return "This flow is no longer shared with you to run."
    for key in vars(vertex).get(_FILES, ()):
        if guest.user in key and FILE + key not in guest.lent:
            if not guest.brings_files:
                return f"You have not put {Path(key).name!r} into this flow. {WHY}"
            guest.lent[FILE + key] = guest.user
    return ""


async def _refuse(component: Any, why: str) -> NoReturn:
    """LangFlow would tell anybody but the owner only that the run has failed."""
    from lfx.schema.properties import Source

    error = PermissionError(why)
    source = Source(id=component._id, display_name=component.display_name)
    await component.send_error(error, component.graph.session_id, component.trace_name, source)
    raise error


def check_field(call: Call, self: Any, file_paths: str | list[str]) -> Any:
    """LangFlow checks a file field while it makes the graph. It would refuse a lent file, and admit the runner's."""
    from lfx.utils.file_path_security import LocalFileAccessError

    paths = [file_paths] if isinstance(file_paths, str) else file_paths
    vars(self.vertex).setdefault(_FILES, set()).update(map(_key, paths))
    try:
        return call()
    except LocalFileAccessError:
        if not (guest := services.wait(_guest_in(self.vertex.graph))):
            raise
    call(file_paths=[path for path in paths if FILE + _key(path) not in guest.lent])
    return file_paths


async def build(call: Call, custom_component: Any, vertex: Any) -> Any:
    """Every kind of run builds its components here, also one that has waited in the queue."""
    if not (guest := await _guest_in(graph := vertex.graph, custom_component)):
        return await call()
    if why := _refusal(guest, vertex):
        await _refuse(custom_component, why)
    _act_as(custom_component, guest.virtual_user)
    graph.execution_principal = replace(graph.execution_principal, user_id=guest.virtual_user)
    with _as(guest):
        try:
            return await call()
        except ValueError as error:
            if str(error).endswith("variable not found."):
                await _refuse(custom_component, f"{error} {WHY}")
            raise


async def lend_base(call: Call, params: dict[str, Any], custom_component: Any) -> Any:
    """Knowledge needs the lender's model. Its fields have their values by now, so none gets a lender's variable."""
    if (guest := _current.get()) and _is_knowledge(custom_component):
        name = params.get("knowledge_base")
        if not (lender := guest.lent.get(f"{BASE}{name}")):
            await _refuse(
                custom_component,
                f"Nobody has put the knowledge base {name!r} into this flow. {WHY}",
            )
        _act_as(custom_component, lender)
        # LangFlow would take this for the name of a variable.
        return await call(params=params | {"api_key": ""})
    return await call()


async def check_provider(call: Call, self: Any, parameters: Any) -> Any:
    """Before Knowledge runs or is refreshed, LangFlow looks up its base to check the model's provider."""
    if not _is_knowledge(self):
        return await call()
    guest = await _guest_in(self.graph, self) if self._vertex else _current.get()
    name = (parameters or {}).get("knowledge_base")
    if not (lender := guest and guest.lent.get(f"{BASE}{name}")):
        # A run is refused later, with the reason.
        return None if guest else await call()
    user = self._user_id
    _act_as(self, lender)
    try:
        return await call()
    finally:
        _act_as(self, user)


async def find_base(call: Call, user_id: UUID, name: str) -> Any:
    """As a tool, Knowledge can get another name from the model."""
    guest = _current.get()
    return None if guest and guest.lent.get(BASE + name) != str(user_id) else await call()


async def list_bases(call: Call) -> Any:
    """The editor would otherwise clear a lent one."""
    lent = guest.lent if (guest := _current.get()) else {}
    return sorted({*await call(), *(t.removeprefix(BASE) for t in lent if t.startswith(BASE))})


def _scopes(path: object, scope_ids: object) -> object:
    lent = (guest := _current.get()) and FILE + (key := _key(path)) in guest.lent
    return [key.partition("/")[0]] if lent else scope_ids


def open_key(call: Call, path: str, scope_ids: object) -> Any:
    """Admit a lent file in object storage."""
    return call(scope_ids=_scopes(path, scope_ids))


def open_path(call: Call, resolved_path: object, scope_ids: object) -> Any:
    """Admit a lent file on a share."""
    return call(scope_ids=_scopes(resolved_path, scope_ids))


async def refresh(call: Call, user: Any, flow_id: UUID | None) -> Any:
    """The editor refreshes components when it opens a flow, and they may call the addresses in their fields."""
    with _as(await _look_up(flow_id, user.id) if flow_id else None):
        return await call()


def refresh_as_guest(call: Call, component: Any) -> Any:
    """Knowledge calls no address of the graph's, and lists the user's own knowledge bases."""
    if (guest := _current.get()) and not _is_knowledge(component):
        _act_as(component, guest.virtual_user)
    return call()
