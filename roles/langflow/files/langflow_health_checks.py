"""Share one health check result per second between all balancers and the health agent, and answer the probe for lag.

Each check costs LangFlow time on its only thread. A shared result is still sent by that thread, so a LangFlow
that is frozen or dead is noticed as fast as without it. A lost database is noticed up to a second later.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable
from typing import Any

Message = dict[str, Any]
Receive = Callable[[], Awaitable[Message]]
Send = Callable[[Message], Awaitable[None]]
Application = Callable[[Message, Receive, Send], Awaitable[None]]

PATHS = ("/health", "/health_check")
SHARED_SECONDS = 1.0
# Admission control's probe waits for this many turns of the event loop, as a light API request does. A few turns would miss
# a node that is full of runs, each of which needs hundreds.
PROBE_TURNS = 64


def is_check(scope: Message) -> bool:
    """Tell whether a request is one of the kit's own health checks."""
    return (
        scope.get("method") == "GET"
        and scope["path"] in PATHS
        and b"x-forwarded-for" not in dict(scope["headers"])
    )


class SharedHealthChecks:
    """ASGI middleware that caches only 200 responses, so a LangFlow that is not ready is checked every time."""

    def __init__(self, application: Application, clock: Callable[[], float] = time.monotonic):
        self._application = application
        self._clock = clock
        self._results: dict[str, tuple[float, list[Message]]] = {}

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        if not is_check(scope):
            await self._application(scope, receive, send)
            return
        # Only admission control sends this header.
        if b"cache-control" in dict(scope["headers"]):
            for _ in range(PROBE_TURNS):
                await asyncio.sleep(0)
            await self._application(scope, receive, send)
            return
        expires, response = self._results.get(scope["path"], (0.0, []))
        if self._clock() < expires:
            for message in response:
                await send(message)
            return
        response = []

        async def record(message: Message) -> None:
            response.append(message)
            await send(message)

        await self._application(scope, receive, record)
        # A client that hangs up may leave the response unfinished.
        if len(response) > 1 and response[0]["status"] == 200 and not response[-1].get("more_body"):
            self._results[scope["path"]] = (self._clock() + SHARED_SECONDS, response)
