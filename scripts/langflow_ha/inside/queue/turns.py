"""Decide whose run a process starts next, and whose it still accepts. Pure."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from langflow_ha.inside.config.settings import Settings
from langflow_ha.inside.queue.model import Run

# A run copies its request many times, so large webhooks get fewer slots.
MAX_REQUEST_BYTES = 32 * 2**20
RESERVE = 0.2
"""The share of further slots, and of further backlog, for users who would otherwise get nothing."""


class Lane(NamedTuple):
    """The queued runs of one user and flow."""

    kind: str
    pool: str
    user: str
    flow: str
    large: bool
    stranded: bool
    """Its pool has no working member."""
    restriction: str | None = None
    """Its flow is isolated or paused."""


def in_reach(lane: Lane, settings: Settings) -> bool:
    """Tell whether a lane is for this process's pool."""
    if lane.kind not in settings.slots:
        return False
    own = not settings.pool or lane.pool in ("", settings.pool)
    return own or (lane.stranded and lane.pool in settings.takes_over)


def has_room(lane: Lane, slots: int, runs: Collection[Run]) -> bool:
    """Tell whether a lane's next run fits beside the executing runs of its kind."""
    own = [run for run in runs if run.user == lane.user]
    if len(runs) >= slots + (0 if own else max(1, int(RESERVE * slots))):
        return False
    total = sum(run.request_bytes for run in runs)
    if not lane.large or total < MAX_REQUEST_BYTES:
        return True
    return not own and total < 4 * MAX_REQUEST_BYTES


def in_turn(
    lanes: Sequence[Lane], slots: int, runs: Collection[Run], served: Mapping[str, float]
) -> list[Lane]:
    """Order the lanes of one kind that have room. `lanes` come oldest first, and `served` has each user's last turn."""
    executing = Counter(run.user for run in runs)
    fitting = [lane for lane in lanes if has_room(lane, slots, runs)]
    return sorted(fitting, key=lambda lane: (executing[lane.user], served.get(lane.user, 0.0)))


def accepts(waiting: Mapping[str, int], user: str, limit: int) -> bool:
    """Tell whether a user may queue another run, given each user's waiting runs of that kind."""
    total = sum(waiting.values())
    return total < limit or (
        waiting.get(user, 0) < limit * RESERVE / 4 and total < limit * (1 + RESERVE) + 1
    )
