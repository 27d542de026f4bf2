"""Store each result of an Agent's step with the checkpoint that it belongs to.

LangGraph stores checkpoints in the background, so the request for an approval can arrive before its checkpoint.
LangFlow adds it to the previous one, which it then replaces.
"""

import asyncio
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any
from weakref import WeakKeyDictionary

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


@dataclass
class Progress:
    """What one saver has stored. The IDs of checkpoints ascend."""

    latest: str = ""
    """Empty in a resumed run, whose first writes belong to the checkpoint that it has loaded."""
    early: dict[str, list[Call]] = field(default_factory=lambda: defaultdict(list))
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)


_PROGRESS: WeakKeyDictionary[object, Progress] = WeakKeyDictionary()


async def put(call: Call, self: object, checkpoint: dict[str, Any]) -> Any:
    """Store a checkpoint, and then the writes that came before it."""
    progress = _PROGRESS.setdefault(self, Progress())
    async with progress.lock:
        config = await call()
        progress.latest = checkpoint["id"]
        for write in progress.early.pop(progress.latest, ()):
            await write()
    return config


async def put_writes(call: Call, self: object, config: dict[str, Any]) -> None:
    """A write for an earlier checkpoint is dropped, because the latest one contains its effect."""
    progress = _PROGRESS.setdefault(self, Progress())
    checkpoint = config["configurable"]["checkpoint_id"]
    async with progress.lock:
        if progress.latest in ("", checkpoint):
            await call()
        elif checkpoint > progress.latest:
            progress.early[checkpoint].append(call)


PATCHES = [
    Patch(
        target="lfx.components.models_and_agents.agent_helpers.job_checkpoint_saver",
        wraps={"JobCheckpointSaver.aput": put, "JobCheckpointSaver.aput_writes": put_writes},
        kind="correctness",
        reason="With a slow database, an Agent would end with an empty answer instead of asking for a tool's approval.",
    )
]
