"""Share one health check result per second between all balancers and the health agent, and answer the probe for lag.

Each check costs LangFlow time on its only thread. A shared result is still sent by that thread, so a LangFlow
that is frozen or dead is noticed as fast as without it. A lost database is noticed up to a second later.
"""

import asyncio
import os
import threading
import time
from collections import deque
from collections.abc import Awaitable, Callable
from io import FileIO
from statistics import fmean, median_low
from typing import Any

from langflow_ha.inside.database.switchover_gate import STOP

Message = dict[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
Application = Callable[[Message, Receive, Send], Awaitable[None]]
# When each wait ended, and how long it took.
Waits = deque[tuple[float, float]]

PATHS = ("/health", "/health_check")
SHARED_SECONDS = 1.0
# A check waits for the one in progress, unless that is older than this and may hang. Otherwise the checks that pile up during a
# database failover would each open a connection to the new primary, at the moment when the users' requests need theirs.
JOINED_SECONDS = 5.0
# In a planned switchover, a check that takes longer gets the previous result. All nodes would otherwise leave the balancers, which then
# have nowhere to retry a request, and come back seconds after the database.
LATE_SECONDS = 0.2
# Admission control's probe waits for this many turns of the event loop, as a light API request does. A few turns would miss
# a node that is full of runs, each of which needs hundreds.
PROBE_TURNS = 64
# Such a request also waits this often for the database. A busy database slows all requests while the event loop is idle.
PROBE_ROUND_TRIPS = 8
# The delay follows the last statements, if enough of them are recent. One heavy query says nothing about the database.
MOST_STATEMENTS, FEWEST_STATEMENTS, RECENT_SECONDS = 15, 5, 1.5
# A slow disk or synchronous standby delays only the commits of writes, and in bursts. A median or a short window would miss them.
# The cap keeps the commits that waited for a standby's failover from shedding the requests that follow.
COMMITS_SECONDS, LONGEST_COMMIT_SECONDS = 5.0, 1.0


class _Schedule(threading.local):
    """A thread's open scheduler statistics. They are read twice for each SQL statement, and opening costs the most."""

    file: FileIO | None = None
    # A forked process inherits the file of its parent's thread.
    thread = 0


_SCHEDULE = _Schedule()


def busy_seconds() -> float:
    """Return how long this thread has run or waited for a CPU."""
    try:
        if not _SCHEDULE.file or _SCHEDULE.thread != threading.get_native_id():
            _SCHEDULE.file = FileIO("/proc/thread-self/schedstat")
            _SCHEDULE.thread = threading.get_native_id()
        running, waiting, _ = os.pread(_SCHEDULE.file.fileno(), 128, 0).split()
    except (OSError, ValueError):
        return time.thread_time()
    return (int(running) + int(waiting)) / 1e9


class DatabaseDelay:
    """How much later than usual the database answers LangFlow's statements.

    Only statements that succeed are timed. A database that is gone is therefore not busy, and the requests that wait for its
    failover are not shed.
    """

    def __init__(
        self, clock: Callable[[], float] = time.monotonic, busy: Callable[[], float] = busy_seconds
    ):
        self._clock, self._busy = clock, busy
        self._statements: Waits = deque(maxlen=512)
        self._commits: Waits = deque(maxlen=512)

    def watch(self, dialect: Any) -> None:
        """Time the statements and commits of an engine's SQLAlchemy dialect."""
        dialect.do_execute = self._timed(dialect.do_execute, self._statements)
        dialect.do_commit = self._timed(dialect.do_commit, self._commits)

    def seconds(self) -> float:
        """Return the delay of a light API request."""
        statements = self._excess(self._statements, RECENT_SECONDS)[-MOST_STATEMENTS:]
        commits = self._excess(self._commits, COMMITS_SECONDS)
        commit = fmean(min(wait, LONGEST_COMMIT_SECONDS) for wait in commits)
        return PROBE_ROUND_TRIPS * median_low(statements) + commit

    def _timed(self, call: Callable[..., None], waits: Waits) -> Callable[..., None]:
        def timed(*arguments: Any, **options: Any) -> None:
            began, busy = self._clock(), self._busy()
            call(*arguments, **options)
            ended = self._clock()
            # The event loop serves other requests meanwhile, and that time is not the database's.
            waits.append((ended, max(0.0, ended - began - (self._busy() - busy))))

        return timed

    def _excess(self, waits: Waits, seconds: float) -> list[float]:
        """Return the recent waits, less the shortest known one: a database that is only far away is not busy."""
        known, since = list(waits), self._clock() - seconds
        shortest = min((wait for _, wait in known), default=0.0)
        recent = [wait - shortest for ended, wait in known if ended > since]
        return recent if len(recent) >= FEWEST_STATEMENTS else [0.0]


DATABASE_DELAY = DatabaseDelay()


def is_check(scope: Message) -> bool:
    """Tell whether a request is one of the kit's own health checks."""
    return (
        scope.get("method") == "GET"
        and scope["path"] in PATHS
        and b"x-forwarded-for" not in dict(scope["headers"])
    )


class SharedHealthChecks:
    """ASGI middleware that caches only 200 responses, so a LangFlow that is not ready is checked again at once."""

    def __init__(
        self,
        application: Application,
        clock: Callable[[], float] = time.monotonic,
        database_delay: Callable[[], float] = DATABASE_DELAY.seconds,
        in_switchover: Callable[[], bool] = STOP.is_recent,
    ):
        self._application = application
        self._clock = clock
        self._database_delay, self._in_switchover = database_delay, in_switchover
        self._results: dict[str, tuple[float, list[Message]]] = {}
        self._checks: dict[str, tuple[float, asyncio.Task[list[Message]]]] = {}

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        if not is_check(scope):
            await self._application(scope, receive, send)
            return
        # Only admission control sends this header.
        if b"cache-control" in dict(scope["headers"]):
            for _ in range(PROBE_TURNS):
                await asyncio.sleep(0)
            await asyncio.sleep(self._database_delay())
            await self._application(scope, receive, send)
            return
        for message in await self._shared_response(scope):
            await send(message)

    async def _shared_response(self, scope: Message) -> list[Message]:
        path, now = scope["path"], self._clock()
        expires, response = self._results.get(path, (0.0, []))
        if now < expires:
            return response
        began, check = self._checks.get(path, (0.0, None))
        if check is None or check.done() or now >= began + JOINED_SECONDS:
            check = asyncio.create_task(self._check(scope))
            self._checks[path] = (now, check)
        while not (await asyncio.wait([check], timeout=LATE_SECONDS))[0]:
            if path in self._results and self._in_switchover():
                return self._results[path][1]
        return check.result()

    async def _check(self, scope: Message) -> list[Message]:
        """Run a check without a client, so that it finishes for the others if the first one hangs up."""
        request: asyncio.Queue[Message] = asyncio.Queue()
        request.put_nowait({"type": "http.request", "body": b"", "more_body": False})
        response: list[Message] = []

        async def record(message: Message) -> None:
            response.append(message)

        await self._application(scope, request.get, record)
        if len(response) > 1 and response[0]["status"] == 200 and not response[-1].get("more_body"):
            self._results[scope["path"]] = (self._clock() + SHARED_SECONDS, response)
        else:
            self._results.pop(scope["path"], None)
        return response
