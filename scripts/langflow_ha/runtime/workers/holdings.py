"""List a worker's requests and runs on its board, so that the master can answer for it when it is frozen."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from langflow_ha.runtime.workers.board import ENTRIES, Board, Entry


class Holding:
    """One entry. A request, its build and its job share it, and the last to end removes it."""

    def __init__(self, board: Board, free: list[int]) -> None:
        self._board, self._free = board, free
        self._index = free.pop() if free else None
        self.entry, self.users = Entry(), 0

    def change(self, **fields: Any) -> None:
        self.entry = self.entry._replace(**fields)
        if self._index is not None:
            self._board.put(self._index, self.entry)

    def release(self) -> None:
        self.users -= 1
        if not self.users and self._index is not None:
            self._board.put(self._index, None)
            self._free.append(self._index)
            self._index = None


HOLDING: ContextVar[Holding | None] = ContextVar("langflow_ha_holding", default=None)


class Holdings:
    """There is one in each worker."""

    def __init__(self, board: Board) -> None:
        self._board, self._free = board, list(reversed(range(ENTRIES)))

    def take(self, *, new: bool = False, **fields: Any) -> Holding:
        """Use the current entry or a new one, and fill in those of the `fields` that it lacks."""
        if new or not ((holding := HOLDING.get()) and holding.users):
            holding = Holding(self._board, self._free)
        holding.users += 1
        holding.change(**{n: v for n, v in fields.items() if not getattr(holding.entry, n)})
        return holding

    @contextmanager
    def hold(self, *, new: bool = False, **fields: Any) -> Iterator[Holding]:
        """Take an entry for a block, and for the tasks that it starts."""
        token = HOLDING.set(holding := self.take(new=new, **fields))
        try:
            yield holding
        finally:
            HOLDING.reset(token)
            holding.release()
