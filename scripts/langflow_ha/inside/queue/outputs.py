"""Keep each component's last output in the database, because it may be frozen next, and then run on another node."""

import asyncio
import hashlib
import os
import threading
import time
from concurrent.futures import Future
from functools import cache
from importlib.metadata import version
from typing import Any, NamedTuple

from langflow_ha.inside.config.settings import settings
from langflow_ha.inside.database.connection import RETRY_SECONDS, Connection, Rows, statement
from langflow_ha.inside.logs.journal import log
from langflow_ha.inside.queue import outages, packing
from langflow_ha.inside.queue.consumer import consumer
from langflow_ha.inside.queue.model import CURRENT
from langflow_ha.inside.state import outputs as sql

MAX_BYTES, MAX_FROZEN_BYTES = 2**20, 16 * 2**20
"""Most outputs are never frozen. A large one is stored only by the first run after that."""
MAX_WAITING_BYTES = 2 * MAX_FROZEN_BYTES


class Place(NamedTuple):
    """The row of one component of one flow, for one user."""

    flow: str
    key: bytes

    @classmethod
    def of(cls, flow: object, *scope: object) -> "Place":
        return cls(str(flow), hashlib.sha256(repr([str(s) for s in scope]).encode()).digest())


class Outputs:
    """No run waits for a write. The connection's thread stores all that is waiting in one statement."""

    def __init__(self, connection: Connection, secret: str) -> None:
        self._connection, self._secret = connection, secret
        self._lock = threading.Lock()
        self._waiting: dict[Place, tuple[bytes, float]] = {}
        """The packed output, which is empty if it cannot be stored, and when it was built."""
        self._waiting_bytes = 0
        self._writing = self._failing = False

    def keep(self, place: Place, output: object, *, frozen: bool) -> None:
        try:
            packed = packing.pack(output, MAX_FROZEN_BYTES if frozen else MAX_BYTES)
        except Exception as error:  # pickle passes on whatever an object raises
            packed = b""
            if frozen:
                log(f"a frozen component of the flow {place.flow} will run again: {error}")
        with self._lock:
            self._waiting_bytes -= len(self._waiting.get(place, (b"", 0))[0])
            if self._waiting_bytes + len(packed) > MAX_WAITING_BYTES:
                packed = b""
            self._waiting[place] = packed, time.monotonic()
            self._waiting_bytes += len(packed)
            idle, self._writing = not self._writing, True
        if idle:
            self._start_writing()

    async def find(self, place: Place) -> Any:
        """Return the last output, or None. Raises OSError if the database stays away."""

        def read(cursor: Any) -> None:
            self._write(cursor)
            statement(sql.READ, place._asdict())(cursor)

        claimed = (run := CURRENT.get()) and run.claim
        seconds = outages.OUTAGE_SECONDS if claimed else settings().database_wait_seconds
        rows = await self._connection.repeat(read, seconds)
        if not rows or rows[0][0] is None:
            return None
        return await asyncio.to_thread(self._seal(place).open, bytes(rows[0][0]))

    def _seal(self, place: Place) -> packing.Seal:
        return packing.Seal(self._secret, place.flow.encode() + place.key)

    def _start_writing(self) -> None:
        self._connection.submit(self._write).add_done_callback(self._go_on)

    def _go_on(self, write: Future[Rows]) -> None:
        error = write.exception()
        with self._lock:
            self._writing = more = bool(self._waiting)
        if error:
            if not self._failing:
                log(f"cannot store the outputs of components, and keeps trying: {error}")
            retry = threading.Timer(RETRY_SECONDS, self._start_writing)
            retry.daemon = True
            retry.start()
        elif more:
            self._start_writing()
        self._failing = bool(error)

    def _write(self, cursor: Any) -> None:
        with self._lock:
            batch = self._waiting.copy()
        if not batch:
            return
        values = [
            self._seal(at).close(packed) if packed else None for at, (packed, _) in batch.items()
        ]
        columns = {
            "flows": [place.flow for place in batch],
            "keys": [place.key for place in batch],
            "values": values,
            "ages": [time.monotonic() - built for _, built in batch.values()],
        }
        cursor.execute(sql.WRITE, columns)
        with self._lock:
            for place, written in batch.items():
                if self._waiting[place] is written:
                    self._waiting_bytes -= len(self._waiting.pop(place)[0])


@cache
def outputs() -> Outputs:
    """Return this process's store. Another release of LangFlow has other classes, and so gets another secret."""
    from lfx.services.deps import get_settings_service

    settings = get_settings_service().auth_settings
    keys = (key.get_secret_value() for key in (settings.CACHE_SIGNING_KEY, settings.SECRET_KEY))
    return Outputs(consumer().store.connection, " ".join((*keys, version("lfx"))))


os.register_at_fork(after_in_child=outputs.cache_clear)
