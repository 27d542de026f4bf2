"""Find and remove what drills left in LangFlow: users, and the kit account's flows, files, API keys and messages."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from langflow_ha.drills.api.http import FLOW_PREFIX, KEY_NAME, Api
from langflow_ha.drills.model import Acknowledged
from langflow_ha.drills.runs import user

# A prefix, an optional kind and a UUID, which no user's flow name will match. The echo flow has no UUID and is kept.
_MADE = re.compile(
    rf"{FLOW_PREFIX}([a-z]+-)?[0-9a-f]{{8}}-?([0-9a-f]{{4}}-?){{3}}[0-9a-f]{{12}}(\.[a-z]+)?"
)


@dataclass(frozen=True)
class Leftovers:
    """Ids of the objects to delete."""

    flows: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    keys: tuple[str, ...] = ()
    users: tuple[str, ...] = ()

    def __str__(self) -> str:
        return f"{len(self.flows)} flows, {len(self.files)} files, {len(self.keys)} API keys, {len(self.users)} users"


def left(flows: Mapping[str, str], files: Mapping[str, str], keys: Mapping[str, str]) -> Leftovers:
    """Select the objects that drills created from mappings of id to name.

    Use only while no drill is running, because its objects look like leftovers.
    """

    def own_ids(named: Mapping[str, str]) -> tuple[str, ...]:
        return tuple(id_ for id_, name in named.items() if _MADE.fullmatch(name))

    return Leftovers(
        own_ids(flows), own_ids(files), tuple(id_ for id_, n in keys.items() if n == KEY_NAME)
    )


async def find(api: Api) -> Leftovers:
    """Query LangFlow for leftovers other than the key of `api`. Raises `ApiError` and `httpx.HTTPError`."""
    flows = {id_: name for name, id_ in (await api.flow_names()).items()}
    keys = {id_: name for id_, name in (await api.key_names()).items() if id_ != api.key_id}
    return replace(left(flows, await api.file_names(), keys), users=await user.left(api))


async def remove(api: Api, found: Leftovers) -> None:
    """Delete the leftovers and the messages of the drills' runs. Safe to repeat; raises like `find`."""
    await _delete(api, found)
    for flow in (api.echo_id, api.webhook_id):
        await api.forget_messages(flow_id=flow)


async def remove_own(api: Api) -> None:
    """Delete the remaining objects that `api` created, for example after a skipped drill; raises like `find`.

    Other objects are kept, because a drill on another controller may still need to verify them.
    """
    flows = [id_ for name, id_ in (await api.flow_names()).items() if name in api.made]
    files = [id_ for id_, name in (await api.file_names()).items() if Path(name).stem in api.made]
    await _delete(api, Leftovers(tuple(flows), tuple(files)))
    # Runs without a session id use the flow's id. No check counts these messages.
    await api.forget_messages(session_id=api.echo_id)


async def _delete(api: Api, found: Leftovers) -> None:
    await api.clean(
        [
            *(Acknowledged("flow", id_, 0, "") for id_ in found.flows),
            *(Acknowledged("file", id_, 0, "") for id_ in found.files),
        ]
    )
    for key in found.keys:
        await api.forget_key(key)
    for id_ in found.users:
        await user.delete(api, id_)
