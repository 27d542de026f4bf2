"""Tell the master which run each thread works for, and end a run when the master asks."""

import asyncio
import ctypes
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass
from itertools import count
from types import FrameType
from typing import Any

from langflow_ha.inside.supervisor.scoreboard import SLOTS, Activity, Scoreboard


class LimitError(RuntimeError):
    """The run has exceeded a limit."""


@dataclass
class Scope:
    """An activity and its packed form, which is empty once the scope has ended. Tasks that outlive it keep their context."""

    activity: Activity
    packed: bytes


SCOPE: ContextVar[Scope | None] = ContextVar("langflow_ha_scope", default=None)


class _Place(threading.local):
    slot: int | None = None


class Tracker:
    """There is one in each worker."""

    def __init__(self, scoreboard: Scoreboard, interrupt: Callable[[str, str], None]) -> None:
        """`interrupt` gets the job and the reason of a run that is ended only for the sake of others."""
        self._scoreboard, self._interrupt = scoreboard, interrupt
        self._imported: set[str] = set()
        self._free = list(range(1, SLOTS))
        self._place = _Place()
        self._numbers = count()
        self._ended: dict[str, str] = {}

    async def install(self) -> None:
        """Raises RuntimeError if the event loop's progress cannot be seen. The master would take that for a stall."""
        self._place.slot = 0
        self._follow_callbacks(loop := asyncio.get_running_loop())
        await asyncio.sleep(0)
        if not self._scoreboard.from_worker.callbacks:
            name = f"{type(loop).__module__}.{type(loop).__name__}"
            raise RuntimeError(f"{name} does not call asyncio.Handle._run; use asyncio's own loop")
        self._follow_pools()
        sys.meta_path.insert(0, self)
        signal.signal(signal.SIGUSR2, self._end_run)

    def find_spec(self, name: str, *_: object) -> None:
        """Count a first import, and leave it to the other finders. One that fails comes here each time."""
        self._imported.add(name)
        self._scoreboard.from_worker.imports = len(self._imported)

    @contextmanager
    def scope(self, activity: Activity) -> Iterator[None]:
        """Work for a run. Raises LimitError if it was ended, also if its component caught that."""
        self._check(activity)
        activity = activity._replace(number=next(self._numbers))
        token = SCOPE.set(scope := Scope(activity, activity.packed()))
        self._write(scope)
        try:
            yield
        finally:
            scope.packed = b""
            SCOPE.reset(token)
            self._write(SCOPE.get())
        self._check(activity)

    def _check(self, activity: Activity) -> None:
        if message := self._ended.get(activity.key):
            raise LimitError(message)

    def _write(self, scope: Scope | None) -> None:
        if (slot := self._place.slot) is None:
            return
        if scope and scope.packed:
            self._scoreboard.enter(slot, threading.get_native_id(), scope.packed)
        else:
            self._scoreboard.leave(slot)

    def _follow_callbacks(self, loop: asyncio.AbstractEventLoop) -> None:
        """This runs hundreds of times in each run, so it does little."""
        handle_class: Any = asyncio.Handle
        run, thread = handle_class._run, threading.get_native_id()
        own, enter, leave = (
            self._scoreboard.from_worker,
            self._scoreboard.enter,
            self._scoreboard.leave,
        )

        def tracked(handle: Any) -> None:
            if handle._loop is not loop:
                return run(handle)  # type: ignore[no-any-return]
            own.callbacks += 1
            if (scope := handle._context.get(SCOPE)) and scope.packed:
                enter(0, thread, scope.packed)
            run(handle)
            return leave(0)

        handle_class._run = tracked

    def _follow_pools(self) -> None:
        """LangFlow runs a component's synchronous methods in a pool, and components have pools of their own."""
        pool_class: Any = ThreadPoolExecutor
        submit = pool_class.submit

        def tracked(pool: Any, call: Callable[..., Any], /, *arguments: Any, **options: Any) -> Any:
            if not ((scope := SCOPE.get()) and scope.packed):
                return submit(pool, call, *arguments, **options)
            # A copy, because a cancelled run cannot take its thread with it.
            own = Scope(scope.activity, scope.packed)
            return submit(pool, self._call, own, lambda: call(*arguments, **options))

        pool_class.submit = tracked

    def _call(self, scope: Scope, call: Callable[[], Any]) -> Any:
        try:
            slot = self._place.slot = self._free.pop()
        except IndexError:
            return call()
        token = SCOPE.set(scope)
        try:
            self._write(scope)
            return call()
        finally:
            self._scoreboard.leave(slot)
            self._place.slot = None
            self._free.append(slot)
            SCOPE.reset(token)

    def _end_run(self, _signal: int, frame: FrameType | None) -> None:
        """Raise in each thread of the run. Native code that holds the interpreter in another thread never gets here."""
        key, message, final = self._scoreboard.abort_request()
        if not final:
            self._interrupt(key, message)
        self._ended[key] = message
        threads = {id_ for id_, activity in self._scoreboard.activities() if activity.key == key}
        # Only a class can be raised in another thread.
        error = type("LimitError", (LimitError,), {"__str__": lambda _: message})
        for thread in threading.enumerate():
            if thread.native_id in threads and thread is not threading.main_thread():
                target = ctypes.c_ulong(thread.ident or 0)
                ctypes.pythonapi.PyThreadState_SetAsyncExc(target, ctypes.py_object(error))
        # An error in the event loop's own code would end the worker.
        module = frame.f_globals.get("__name__", "") if frame else __name__
        if threading.get_native_id() in threads and not module.startswith(("asyncio", __package__)):
            raise LimitError(message)
