"""List a worker's requests and runs on its scoreboard, so that the master can answer for it when it is frozen."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from langflow_ha.inside.supervisor.scoreboard import ENTRIES, Entry, Scoreboard


class Registration:
    """One entry. A request, its build and its job share it, and the last to end removes it."""

    def __init__(self, scoreboard: Scoreboard, free: list[int]) -> None:
        self._scoreboard, self._free = scoreboard, free
        self._index = free.pop() if free else None
        self.entry, self.users = Entry(), 0

    def change(self, **fields: Any) -> None:
        self.entry = self.entry._replace(**fields)
        if self._index is not None:
            self._scoreboard.put(self._index, self.entry)

    def release(self) -> None:
        self.users -= 1
        if not self.users and self._index is not None:
            self._scoreboard.put(self._index, None)
            self._free.append(self._index)
            self._index = None


REGISTRATION: ContextVar[Registration | None] = ContextVar("langflow_ha_registration", default=None)


class InFlight:
    """There is one in each worker."""

    def __init__(self, scoreboard: Scoreboard) -> None:
        self._scoreboard, self._free = scoreboard, list(reversed(range(ENTRIES)))

    def take(self, *, new: bool = False, **fields: Any) -> Registration:
        """Use the current entry or a new one, and fill in those of the `fields` that it lacks."""
        if new or not ((registration := REGISTRATION.get()) and registration.users):
            registration = Registration(self._scoreboard, self._free)
        registration.users += 1
        registration.change(
            **{n: v for n, v in fields.items() if not getattr(registration.entry, n)}
        )
        return registration

    @contextmanager
    def hold(self, *, new: bool = False, **fields: Any) -> Iterator[Registration]:
        """Take an entry for a block, and for the tasks that it starts."""
        token = REGISTRATION.set(registration := self.take(new=new, **fields))
        try:
            yield registration
        finally:
            REGISTRATION.reset(token)
            registration.release()
