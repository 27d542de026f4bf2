"""A connection with a thread of its own, which neither a full pool nor a blocked event loop can delay."""

import asyncio
import time
from collections.abc import Callable, Mapping
from concurrent.futures import Future, ThreadPoolExecutor
from typing import Any

import psycopg2  # type: ignore[import-untyped,unused-ignore]

Rows = list[tuple[Any, ...]]
Work = Callable[[Any], object]
"""Uses a cursor. The rows of its last statement are the result."""
RETRY_SECONDS = 0.5
# The queue's size changes faster than its statistics, and each of its statements has an index.
OPTIONS = "-c lock_timeout=1000 -c jit=off -c enable_seqscan=off -c client_encoding=UTF8"


class NotAppliedError(OSError):
    """The statement was not sent, or the database refused it."""


class UncertainError(OSError):
    """The connection broke, perhaps after the commit."""


def statement(text: str, values: Mapping[str, object] | None = None) -> Work:
    """Return the work of one statement, in a transaction of its own."""
    return lambda cursor: cursor.execute(text, values)


class Connection:
    """Does one piece of work at a time, and connects on demand. Without `keep`, it disconnects after each."""

    def __init__(self, url: str, port: str | None = None, *, keep: bool = True) -> None:
        self._url, self._port, self._keep = url, port, keep
        self._link: Any = None
        self._refused = (0.0, "")
        self._thread = ThreadPoolExecutor(1, "run-queue")

    def submit(self, work: Work) -> Future[Rows]:
        return self._thread.submit(self._execute, work)

    async def execute(self, work: Work) -> Rows:
        return await asyncio.wrap_future(self.submit(work))

    async def repeat(self, work: Work, seconds: float) -> Rows:
        """Try idempotent work for `seconds`. The error is UncertainError if any attempt's was."""
        deadline, uncertain = time.monotonic() + seconds, None
        while True:
            try:
                return await self.execute(work)
            except OSError as error:
                uncertain = error if isinstance(error, UncertainError) else uncertain
                if time.monotonic() >= deadline:
                    raise uncertain or error from None
            await asyncio.sleep(RETRY_SECONDS)

    def _execute(self, work: Work) -> Rows:
        link, self._link = self._link or self._connect(), None
        try:
            with link.cursor() as cursor:
                work(cursor)
                rows = list(cursor) if cursor.description else []
            self._link = link if self._keep else None
            return rows
        except psycopg2.Error as error:
            broken = link.closed or not error.pgcode or error.pgcode.startswith(("08", "57"))
            # Further lines would quote the statement.
            reason = str(error).partition("\n")[0]
            raise (UncertainError if broken else NotAppliedError)(reason) from None
        finally:
            if not self._link:
                link.close()

    def _connect(self) -> Any:
        # Otherwise each waiting statement would use up a connect timeout of its own.
        until, reason = self._refused
        if time.monotonic() < until:
            raise NotAppliedError(reason)
        try:
            link = psycopg2.connect(self._url, port=self._port, options=OPTIONS)
        except psycopg2.Error as error:
            reason = " ".join(str(error).split())
            self._refused = (time.monotonic() + RETRY_SECONDS, reason)
            raise NotAppliedError(reason) from None
        link.autocommit = True
        return link
