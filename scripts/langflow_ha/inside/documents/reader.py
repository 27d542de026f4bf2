"""Read a document once, in a thread that waits for nothing on an event loop."""

import os
import threading
from collections.abc import Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager
from functools import cache
from typing import Any, NamedTuple
from weakref import WeakValueDictionary

from langflow_ha.inside.documents import child, model
from langflow_ha.inside.documents.cache import Cache, Entry
from langflow_ha.inside.documents.model import Budget, NotReadError, Owner, Request

PROCESSES = 2
"""That one worker runs at once. Each owner gets only one of them."""
THREADS = 256
"""Most of them wait for a turn, which must not use up the threads that all runs share."""


class Text(NamedTuple):
    """An archive has a part for each file. Only a text file has an encoding."""

    parts: list[str]
    encoding: str = ""

    @property
    def whole(self) -> str:
        return "\n\n".join(self.parts)


@contextmanager
def _turn(place: threading.Semaphore) -> Iterator[None]:
    if not place.acquire(timeout=model.CLOCK_SECONDS):
        raise NotReadError("the server is busy with other documents. Try again.")
    try:
        yield
    finally:
        place.release()


class Reader:
    """Its futures raise UnreadableError or NotReadError."""

    def __init__(self, cache: Cache) -> None:
        self.cache = cache
        self.threads = ThreadPoolExecutor(THREADS, "documents")
        self._processes = threading.Semaphore(PROCESSES)
        self._owners: WeakValueDictionary[str, threading.Semaphore] = WeakValueDictionary()
        self._lock = threading.Lock()

    def text(
        self, content: bytes, name: str, owner: Owner, encoding: str | None = None
    ) -> Future[Text]:
        return self.threads.submit(
            self._text, content, Request(model.type_of(name), False, encoding), owner
        )

    def table(
        self, content: bytes, name: str, owner: Owner, encoding: str | None = None
    ) -> Future[Any]:
        """Give a `tables.Table`."""
        return self.threads.submit(
            self._parsed, content, Request(model.type_of(name), True, encoding), owner
        )

    def _text(self, content: bytes, request: Request, owner: Owner) -> Text:
        if request.type in model.PARSED:
            return Text(self._parsed(content, request, owner))
        # Decoding costs less than a process or the cache.
        from langflow_ha.inside.documents.text import decoded

        Budget().use("bytes when unpacked", len(content))
        text, encoding = decoded(content, request.encoding)
        return Text([text], encoding)

    def _parsed(self, content: bytes, request: Request, owner: Owner) -> Any:
        Budget().use("bytes when unpacked", len(content))
        entry = Entry.of(owner, content, request)
        if answer := self.cache.find(entry):
            return child.result(answer)
        with self._lock:
            own = self._owners.setdefault(owner.id, threading.Semaphore())
        with _turn(own):
            # Those who waited for the same document find it now.
            if not (answer := self.cache.find(entry)):
                with _turn(self._processes):
                    answer = child.parse(content, request)
                self.cache.keep(entry, answer)
        return child.result(answer)


@cache
def reader() -> Reader:
    """Return this process's reader."""
    from langflow_ha.inside.database.connection import statement
    from langflow_ha.inside.queue.consumer import consumer

    return Reader(Cache(lambda *work: consumer().store.connection.submit(statement(*work))))


os.register_at_fork(after_in_child=reader.cache_clear)
