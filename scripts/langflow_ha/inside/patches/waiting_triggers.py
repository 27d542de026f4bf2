"""While a trigger's owner is disabled, refuse its events, and keep those that were accepted. The queue keeps their runs."""

import time
from dataclasses import replace
from functools import partial
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call
from langflow_ha.inside.storage.services import query

OF_DISABLED = 'SELECT t.id FROM trigger t JOIN "user" u ON u.id = t.user_id WHERE NOT u.is_active'


async def _is_waiting(session: Any, trigger: object) -> bool:
    return bool((await query(session, f"{OF_DISABLED} AND t.id = :id", id=trigger)).first())


async def refuse(call: Call, session: Any) -> Any:
    """The sender gets the same answer as from a trigger that is off."""
    target = await call()
    if target and await _is_waiting(session, target.trigger_id):
        return replace(target, accepting=False)
    return target


async def skip_ticks(call: Call, session: Any, trigger: Any) -> Any:
    """The schedule catches up later, as after an outage."""
    next_time = trigger.next_fire_at
    is_due = next_time and next_time.timestamp() <= time.time()
    return 0 if is_due and await _is_waiting(session, trigger.id) else await call()


async def pass_over(call: Call, session: Any, limit: int) -> Any:
    """Waiting triggers have the oldest events, and must not use up the limit."""
    waiting = set((await query(session, OF_DISABLED)).scalars())
    return [id_ for id_ in await call(limit=limit + len(waiting)) if id_ not in waiting][:limit]


async def put_back(call: Call, state: Any, error: str | None) -> None:
    """The owner was disabled after the dispatcher had claimed the event."""
    await (call(state=type(state).PENDING, error=None) if error == "owner_inactive" else call())


PACKAGE = "langflow.services.triggers"
REASON = "An event for a disabled user's trigger would get 202, and then fail for good."
_patch = partial(Patch, kind="correctness", reason=REASON, since="1.13")
PATCHES = [
    _patch(
        target=f"{PACKAGE}.ingress.intake",
        wraps={"resolve_target": refuse},
        needs=("IngressTarget.accepting", "IngressTarget.trigger_id"),
    ),
    _patch(target=f"{PACKAGE}.scheduler", wraps={"produce_ticks_for_trigger": skip_ticks}),
    _patch(
        target=f"{PACKAGE}.dispatcher",
        wraps={"_due_trigger_ids": pass_over, "_terminalize": put_back},
        needs=('"owner_inactive"',),
    ),
]
