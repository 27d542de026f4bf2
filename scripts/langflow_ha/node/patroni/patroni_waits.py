"""End Patroni's fixed pauses in a switchover as soon as what they wait for has happened.

No decision of Patroni changes: after a pause it checks the same things, only earlier.
"""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

Method = Callable[..., Any]
Condition = Callable[[], object]
STEP_SECONDS = 0.04
_AWAITED: ContextVar[Condition | None] = ContextVar("awaited", default=None)


def wait_until(condition: Condition, seconds: float) -> None:
    """Sleep for `seconds`, or until the condition holds."""
    deadline = time.monotonic() + seconds
    try:
        while not condition() and (left := deadline - time.monotonic()) > 0:
            time.sleep(min(STEP_SECONDS, left))
    except Exception as error:  # Patroni meets the same error after its pause, and handles it.
        logging.getLogger("patroni.ha").warning("Pausing in full: %r", error)
        time.sleep(max(0.0, deadline - time.monotonic()))


class Time:
    """Replaces the module `time` in `patroni.ha`."""

    def __getattr__(self, name: str) -> Any:
        return getattr(time, name)

    def sleep(self, seconds: float) -> None:
        if condition := _AWAITED.get():
            wait_until(condition, seconds)
        else:
            time.sleep(seconds)


@contextmanager
def _awaiting(condition: Condition) -> Iterator[None]:
    token = _AWAITED.set(condition)
    try:
        yield
    finally:
        _AWAITED.reset(token)


def until_a_leader(method: Method) -> Method:
    """For the standbys that stand back so that the candidate can take the leader key."""

    def wrapper(ha: Any) -> Any:
        with _awaiting(lambda: not ha.dcs.get_cluster().is_unlocked()):
            return method(ha)

    return wrapper


def until_released(postgresql: Any, on_shutdown: Method) -> Method:
    """For the old primary. After a pause of 1 s, it tries once to release the leader key, if the candidate has all WAL."""

    def wrapper(*locations: int) -> None:
        deadline = time.monotonic() + 1
        with _awaiting(lambda: True):
            on_shutdown(*locations)
            while postgresql.role != "demoted" and time.monotonic() < deadline:
                time.sleep(STEP_SECONDS)
                on_shutdown(*locations)

    return wrapper


def until_promoted(wait_promote: Method) -> Method:
    """For the new primary, which otherwise looks once a second."""

    def wrapper(postgresql: Any, wait_seconds: int) -> Any:
        began = time.monotonic()
        wait_until(
            lambda: postgresql.controldata().get("Database cluster state") == "in production",
            wait_seconds,
        )
        return wait_promote(postgresql, max(1, wait_seconds - int(time.monotonic() - began)))

    return wrapper


def until_a_successor(process: Method) -> Method:
    """For a primary without a synchronous standby. Until it has named one in etcd, its loss would need a person."""

    def wrapper(ha: Any) -> Any:
        def standbys() -> Any:
            ha.state_handler.reset_cluster_info_state(None)
            return ha.state_handler.sync_handler.current_state(ha.cluster)

        # The other members connect a moment after the promotion, and the next cycle is `loop_wait` away.
        if not ha.cluster.sync.voters and len(ha.cluster.members) > 1:
            wait_until(lambda: standbys().active, ha.dcs.loop_wait / 2)
        with _awaiting(lambda: standbys().sync_confirmed):
            return process(ha)

    return wrapper


def releasing_early(stop: Method) -> Method:
    """Return a `Postgresql.stop` whose callback uses `until_released`, if it is for a switchover."""

    def wrapper(postgresql: Any, *arguments: Any, **options: Any) -> Any:
        if options.get("on_shutdown") and options.get("checkpoint"):
            options["on_shutdown"] = until_released(postgresql, options["on_shutdown"])
        return stop(postgresql, *arguments, **options)

    return wrapper
