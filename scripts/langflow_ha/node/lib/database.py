"""A persistent connection to LangFlow's database, for daemons that poll it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any


class Connection:
    """Connects on demand and reconnects after any error. Not thread-safe."""

    def __init__(self, url: str, timeout: float, **settings: str) -> None:
        """Set the statement and lock `timeout` in seconds, and any further PostgreSQL session `settings`."""
        milliseconds = str(round(1000 * timeout))
        settings = {"statement_timeout": milliseconds, "lock_timeout": milliseconds, **settings}
        self._url = url
        self._options = " ".join(f"-c {name}={value}" for name, value in settings.items())
        self._connection: Any = None

    @contextmanager
    def cursor(self) -> Iterator[Any]:
        """Yield a cursor. Any error closes the connection and raises OSError with the server's message on one line.

        The error is a ConnectionError if connecting failed or the connection was lost.
        """
        # Imported late: this distribution package may be missing on the controller.
        import psycopg2  # type: ignore[import-untyped,unused-ignore]

        try:
            if self._connection is None:
                self._connection = psycopg2.connect(self._url, options=self._options)
                self._connection.autocommit = True
            with self._connection.cursor() as cursor:
                yield cursor
        except (psycopg2.Error, OSError) as error:
            connection, self._connection = self._connection, None
            kind = ConnectionError if connection is None or connection.closed else OSError
            if connection is not None:
                with suppress(psycopg2.Error):  # the connection is discarded anyway
                    connection.close()
            raise kind(" ".join(str(error).split()) or type(error).__name__) from error
