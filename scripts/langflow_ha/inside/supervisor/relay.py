"""Hand the request for a run to another worker: an isolated one, or the one that has a stepwise build's graph.

Only LangFlow knows which flow a request means. So the request starts here, and is sent on unchanged once LangFlow has
authorized it, which is before anything runs.
"""

import asyncio
import json
import os
import re
import time
import zlib
from collections import Counter, defaultdict
from collections.abc import AsyncIterator
from contextlib import aclosing, asynccontextmanager, suppress
from contextvars import ContextVar
from dataclasses import dataclass
from typing import Any

import httpcore
from fastapi import HTTPException

from langflow_ha.inside.config.settings import directory, settings
from langflow_ha.inside.state.flows import ISOLATED, PAUSED
from langflow_ha.inside.supervisor import worker
from langflow_ha.inside.supervisor.builds import end_with_error
from langflow_ha.inside.supervisor.bystanders import DIED, last_event
from langflow_ha.inside.supervisor.in_flight import Registration
from langflow_ha.inside.supervisor.scoreboard import REASON
from langflow_ha.inside.supervisor.status_file import StatusFile
from langflow_ha.inside.web.health_checks import Application, Message, Receive, Send

RUNS = re.compile(
    r"/api/v1/(run|build|build_public_tmp|responses|mcp|a2a)\b|/api/v2/workflows(/public)?/?$"
)
BUILD = re.compile(r"/api/v1/build(_public_tmp)?/[^/]+/flow$")
EVENTS = re.compile(r"/api/(?:v1/build|v1/build_public_tmp|v2/workflows)/([^/]{36})/events$")
_UUID = "[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}"
# Only to find a flow's copies. It is not trusted until LangFlow has authorized the request.
_NAMED_FLOW = re.compile(rf'(?:/|"flow_id": ?")({_UUID})'.encode())
MAX_WAITING = 6
"""The requests of one isolated flow that may wait in a worker. Each holds one of the balancer's slots for runs."""
_HOP_BY_HOP = {
    b"connection",
    b"content-length",
    b"transfer-encoding",
    b"expect",
    b"accept-encoding",
}


@dataclass
class Request:
    """A request that changes something or reads a run's events. It has its `body` only if it may start a run."""

    scope: Message
    registration: Registration
    may_relay: bool = False
    body: bytes = b""
    flow: str = ""
    target: str = ""

    @property
    def is_build(self) -> bool:
        return bool(BUILD.match(self.scope["path"]))

    def field(self, name: str) -> object:
        with suppress(ValueError, AttributeError):
            return json.loads(self.body).get(name)
        return None

    def listing_client(self, send: Send) -> Send:
        """Keep the scoreboard informed of how an error could still be sent to the client."""
        with suppress(OSError, AttributeError):
            descriptor = send.__self__.transport.get_extra_info("socket").fileno()  # type: ignore[attr-defined]
            self.registration.change(client=descriptor, inode=os.fstat(descriptor).st_ino)

        async def send_and_list(message: Message) -> None:
            if message["type"] == "http.response.start":
                headers = dict(message["headers"])
                if b"content-length" in headers or not (form := _error_form(self)):
                    self.registration.change(client=-1)
                else:
                    gzip = headers.get(b"content-encoding") == b"gzip"
                    self.registration.change(last_event=form, gzip=gzip)
            elif not message.get("more_body"):
                self.registration.change(client=-1)
            elif not self.registration.entry.has_body:
                self.registration.change(has_body=True)
            await send(message)

        return send_and_list

    def name_flow(self, text: bytes) -> None:
        if not self.registration.entry.flow and (found := _NAMED_FLOW.search(text)):
            self.registration.change(flow=found[1].decode())


REQUEST: ContextVar[Request | None] = ContextVar("langflow_ha_request", default=None)
_waiting: Counter[str] = Counter()
# One flow has at most as many connections in line as there are workers, so that other flows get their turn.
_in_line: dict[str, asyncio.Semaphore] = defaultdict(
    lambda: asyncio.Semaphore(settings().limits.isolated_workers)
)


class BrokenError(Exception):
    """The other worker gave no complete answer. The text is for the client."""

    status = 500


def authorized(flow: str) -> None:
    """Decide where a request's run executes. Raises HTTPException to end LangFlow's handling here."""
    request, me = REQUEST.get(), worker.current()
    if not request or not me or request.flow:
        return
    request.flow, path = flow, request.scope["path"]
    request.registration.change(flow=flow)
    if not request.may_relay:
        return
    if path.startswith("/api/v2/") and request.field("mode") == "background":
        return
    if (restriction := me.restricted.get(flow)) == PAUSED:
        raise HTTPException(503, "An operator has paused this flow.", {"Retry-After": "60"})
    if restriction == ISOLATED:
        if _waiting[flow] >= settings().limits.isolated_workers + MAX_WAITING:
            detail = "This flow runs in isolation, and too many of its runs are waiting."
            raise HTTPException(503, detail, {"Retry-After": "30"})
        request.target = "isolated.sock"
        # A build's events must be readable here, also after a kill. `relay_build` fetches them.
        if request.is_build:
            return
    elif len(shared := me.status.shared) > 1 and _is_stepwise(request.scope):
        owner = max(shared, key=lambda pid: zlib.crc32(f"{pid}{flow}".encode()))
        if owner == os.getpid():
            return
        request.target = f"worker-{owner}.sock"
    else:
        return
    raise HTTPException(421, "Another worker answers this request.")


def sent_on() -> bool:
    """Tell whether another worker has sent the current request on. It then has no port."""
    return bool((request := REQUEST.get()) and not request.scope["server"][1])


def _is_stepwise(scope: Message) -> bool:
    if sent_on():
        return False
    # These deprecated routes build one component for each request, and keep the graph in the process.
    return bool(re.match(r"/api/v1/build/[^/]+/vertices", scope["path"]))


class Relay:
    """ASGI middleware. It costs next to nothing while the node has one worker and no flow is restricted."""

    def __init__(self, application: Application) -> None:
        self._application = application

    async def __call__(self, scope: Message, receive: Receive, send: Send) -> None:
        writes = scope.get("method", "GET") != "GET"
        reads = scope["type"] == "http" and not writes and EVENTS.match(scope["path"])
        if not (writes or reads) or not (me := worker.current()):
            await self._application(scope, receive, send)
            return
        is_run = scope["method"] == "POST" and bool(RUNS.match(scope["path"]))
        with me.in_flight.hold(
            new=True, is_run=is_run, reads=reads[1] if reads else ""
        ) as registration:
            request = Request(dict(scope), registration, me.several or bool(me.restricted))
            me.writes += writes
            try:
                if is_run:
                    await self._run(request, scope, receive, request.listing_client(send))
                else:
                    await self._application(scope, receive, request.listing_client(send))
            finally:
                me.writes -= writes
                registration.change(client=-1)

    async def _run(self, request: Request, scope: Message, receive: Receive, send: Send) -> None:
        REQUEST.set(request)
        request.name_flow(scope["raw_path"])
        may_relay, unread, unsent, chunks = request.may_relay, [], [], []

        async def receive_and_keep() -> Message:
            message = await receive()
            if message["type"] == "http.request":
                chunks.append(message["body"])
                if not message.get("more_body"):
                    request.body = b"".join(chunks)
                    chunks.clear()
                    request.name_flow(request.body[:1000])
            return message

        if may_relay:
            message: Message = {"more_body": True}
            while message.get("more_body"):
                if (message := await receive_and_keep())["type"] != "http.request":
                    return
            unread.append({"type": "http.request", "body": request.body, "more_body": False})

        def relayed() -> bool:
            return bool(request.target) and not (
                request.is_build and request.target == "isolated.sock"
            )

        async def receive_again() -> Message:
            return unread.pop() if unread else await receive_and_keep()

        async def send_unless_relayed(message: Message) -> None:
            # MCP begins its answer before it looks for the flow.
            if may_relay and not request.flow and message["type"] == "http.response.start":
                unsent.append(message)
            elif not relayed():
                await send(unsent.pop()) if unsent else None
                await send(message)

        await self._application(scope, receive_again, send_unless_relayed)
        if relayed():
            tasks = [asyncio.create_task(work) for work in (_relay(request, send), _left(receive))]
            try:
                for task in (await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED))[0]:
                    task.result()
            finally:
                for task in tasks:
                    task.cancel()


async def _left(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


@asynccontextmanager
async def _turn(request: Request) -> AsyncIterator[None]:
    if request.target != "isolated.sock":
        yield
        return
    _waiting[request.flow] += 1
    try:
        async with _in_line[request.flow]:
            yield
    finally:
        _waiting[request.flow] -= 1
        if not _waiting[request.flow]:
            del _waiting[request.flow], _in_line[request.flow]


async def _exchange(request: Request, query: bytes) -> AsyncIterator[Any]:
    """Yield the other worker's response, and then the chunks of its body. Raises BrokenError."""
    scope, began = request.scope, time.time()
    headers = [header for header in scope["headers"] if header[0] not in _HOP_BY_HOP]
    target = scope["raw_path"] + (b"?" + query if query else b"")
    url = httpcore.URL(scheme=b"http", host=b"langflow", target=target)
    try:
        async with (
            _turn(request),
            httpcore.AsyncConnectionPool(uds=str(directory() / request.target)) as pool,
            pool.stream("POST", url, headers=headers, content=request.body) as response,
        ):
            yield response
            async for chunk in response.aiter_stream():
                yield chunk
    except httpcore.ConnectError:
        error = BrokenError("The worker for this flow is being replaced. Send the request again.")
        error.status = 503
        raise error from None
    except (httpcore.NetworkError, httpcore.ProtocolError):
        for _ in range(10):
            for incident in reversed(StatusFile.read().incidents):
                if incident.ended and incident.flow == request.flow and incident.at >= began:
                    raise BrokenError(incident.message) from None
            await asyncio.sleep(0.2)
        raise BrokenError(DIED) from None


async def _relay(request: Request, send: Send) -> None:
    rest, begun = b"", False
    try:
        async with aclosing(_exchange(request, request.scope["query_string"])) as parts:  # type: ignore[type-var]
            response = await anext(parts)
            own = (b"date", b"server", b"connection", b"transfer-encoding")
            headers = [(n.lower(), v) for n, v in response.headers if n.lower() not in own]
            await send(
                {"type": "http.response.start", "status": response.status, "headers": headers}
            )
            begun = True
            async for chunk in parts:
                await send({"type": "http.response.body", "body": chunk, "more_body": True})
    except BrokenError as error:
        if begun:
            rest = last_event(_error_form(request), str(error))
        else:
            headers = [(b"content-type", b"application/json")]
            await send({"type": "http.response.start", "status": error.status, "headers": headers})
            rest = json.dumps({"detail": str(error)}).encode()
    await send({"type": "http.response.body", "body": rest})


def _error_form(request: Request) -> str:
    """Return an error in the form of the request's stream, or "" if it has no stream of events."""
    path, prefix = request.scope["path"], "data: "
    event: Message = {"event": "error", "data": {"error": REASON}}
    if not (RUNS.match(path) or EVENTS.match(path)):
        return ""
    if path.startswith("/api/v1/run"):
        prefix = ""
    elif path.startswith("/api/v1/build"):
        prefix, event["data"]["text"] = "", REASON
    elif path.startswith(("/api/v1/mcp", "/api/v1/a2a")):
        event = {
            "jsonrpc": "2.0",
            "id": request.field("id"),
            "error": {"code": -32603, "message": REASON},
        }
    elif request.field("stream_protocol") == "agui":
        event = {"type": "RUN_ERROR", "message": REASON}
    return f"\n\n{prefix}{json.dumps(event)}\n\n"


async def relay_build(request: Request, events: Any) -> None:
    """Run a v1 build in an isolated worker, and put its events into this worker's queue for the build."""
    kept = [
        p for p in request.scope["query_string"].split(b"&") if not p.startswith(b"event_delivery=")
    ]
    unfinished = b""
    try:
        query = b"&".join([*kept, b"event_delivery=direct"])
        async with aclosing(_exchange(request, query)) as parts:  # type: ignore[type-var]
            if (status := (await anext(parts)).status) != 200:
                raise BrokenError(
                    f"The isolated worker refused the build with the status {status}."
                )
            async for chunk in parts:
                *lines, unfinished = (unfinished + chunk).split(b"\n\n")
                for line in lines:
                    events.queue.put_nowait(("relayed", line + b"\n\n", time.time()))
    except BrokenError as error:
        await end_with_error(events, error, request.flow)
    else:
        await events.queue.put((None, None, time.time()))
