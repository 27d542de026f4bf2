"""Never let a helper thread wait for LangFlow's pool of database connections.

Components such as Language Model read their variables in a thread with an event loop of its own, and block the worker's
loop meanwhile. No connection can return to the pool then. The pool's queue also belongs to the first loop that waits on it.
"""

import sys
import threading
from typing import Any

from langflow_ha.inside.core.patch import Patch
from langflow_ha.inside.core.wrapping import Call


def with_pool(call: Call, kw: dict[str, Any]) -> Any:
    """Replace the default pool. Behind PgBouncer, the settings ask for none."""
    from sqlalchemy.pool import AsyncAdaptedQueuePool

    class Pool(AsyncAdaptedQueuePool):  # type: ignore[misc]
        """Only the worker's own loop has to keep to the limit."""

        @property
        def _max_overflow(self) -> int:
            on_loop = threading.current_thread() is threading.main_thread()
            return self._limit if on_loop else sys.maxsize

        @_max_overflow.setter
        def _max_overflow(self, limit: int) -> None:
            self._limit = limit

        def _do_return_conn(self, record: Any) -> None:
            # If a waiting request got the extra connection, the pool would grow with each helper.
            if not 0 <= self._limit < self.overflow():
                super()._do_return_conn(record)
                return
            self._dec_overflow()
            record.close()

    return call(kw={"poolclass": Pool} | kw)


PATCHES = [
    Patch(
        target="langflow.services.database.service",
        wraps={"create_async_engine": with_pool},
        needs=(
            "sqlalchemy.pool.impl:QueuePool._max_overflow",
            "sqlalchemy.pool.impl:QueuePool._do_return_conn(record)",
            "sqlalchemy.pool.impl:QueuePool._dec_overflow",
        ),
        kind="correctness",
        reason="A model run that finds the pool full would fail, or stop its worker.",
    )
]
