"""The relay for each route of a run, between a small application and an isolated worker's socket."""

import asyncio
import json
import re
from pathlib import Path
from tempfile import TemporaryDirectory
from types import SimpleNamespace

import httpx
import pytest
from fastapi import FastAPI, Request
from langflow_ha.inside.state.flows import ISOLATED, PAUSED
from langflow_ha.inside.supervisor import relay, worker
from langflow_ha.inside.supervisor.incidents import Incident
from langflow_ha.inside.supervisor.scoreboard import Scoreboard
from langflow_ha.inside.supervisor.status_file import StatusFile

from tests.support.run_routes import BUILDS, RELAYED

pytestmark = pytest.mark.anyio
FLOW = "0b1e5f6a-1111-4222-8333-444455556666"
BODY = json.dumps({"id": 7, "input_value": "Grüße"}, ensure_ascii=False).encode()
HEAD = b"HTTP/1.1 200 OK\r\ntransfer-encoding: chunked\r\n\r\n6\r\nthere\n\r\n"
REASON = 'The run was ended in the component "If-Else".'


class Node:
    """A shared worker, whose application authorizes and runs a flow as LangFlow's routes do."""

    def __init__(self, directory):
        self.directory, self.worker = (
            directory,
            worker.Worker(Scoreboard(), worker.Sockets(None, None), 1),
        )
        self.ran_here, self.sent_on, self.answer = 0, [], HEAD + b"0\r\n\r\n"
        self.events = SimpleNamespace(queue=asyncio.Queue())
        self.application = FastAPI()
        self.application.post("/{path:path}")(self._route)

    async def _route(self, request: Request):
        await request.body()
        relay.authorized(FLOW)
        if (current := relay.REQUEST.get()).target:
            return await relay.relay_build(current, self.events)
        self.ran_here += 1
        return "here"

    async def _isolated(self, reader, writer):
        head = await reader.readuntil(b"\r\n\r\n")
        self.sent_on.append((head.decode(), await reader.readexactly(len(BODY))))
        writer.write(self.answer)
        writer.close()

    async def post(self, route, restriction=None):
        self.worker.restricted = {FLOW: restriction} if restriction else {"another": ISOLATED}
        transport = httpx.ASGITransport(relay.Relay(self.application))
        async with (
            await asyncio.start_unix_server(self._isolated, self.directory / "isolated.sock"),
            httpx.AsyncClient(transport=transport, base_url="http://langflow:7860") as client,
        ):
            return await client.post(f"{path(route)}?a=1", content=BODY, headers={"x-api-key": "k"})


def path(route):
    return re.sub(r"\{\w+\}", FLOW, route)


@pytest.fixture
def node(monkeypatch):
    # The path of a socket has to be short.
    with TemporaryDirectory() as name:
        made = Node(Path(name))
        monkeypatch.setattr(relay, "directory", lambda: made.directory)
        monkeypatch.setattr(worker, "current", lambda: made.worker)
        yield made
    assert made.worker.scoreboard.entries() == [] and made.worker.writes == 0


@pytest.mark.parametrize("route", [*RELAYED, *BUILDS])
async def test_an_ordinary_flow_runs_here_and_a_paused_one_nowhere(node, route):
    assert (await node.post(route)).json() == "here"
    paused = await node.post(route, PAUSED)
    assert (paused.status_code, paused.headers["retry-after"]) == (503, "60")
    assert (node.ran_here, node.sent_on) == (1, [])


@pytest.mark.parametrize("route", RELAYED)
async def test_an_isolated_flows_request_is_sent_on_once_and_unchanged(node, route):
    answer = await node.post(route, ISOLATED)
    ((head, body),) = node.sent_on
    assert head.startswith(f"POST {path(route)}?a=1 ") and "x-api-key: k\r\n" in head
    assert (body, answer.status_code, answer.text, node.ran_here) == (BODY, 200, "there\n", 0)


@pytest.mark.parametrize("route", BUILDS)
async def test_an_isolated_flows_build_has_its_events_here(node, route):
    node.answer = HEAD + b"1\r\n\n\r\n0\r\n\r\n"
    await node.post(route, ISOLATED)
    ((head, body),) = node.sent_on
    assert head.startswith(f"POST {path(route)}?a=1&event_delivery=direct ") and body == BODY
    assert [node.events.queue.get_nowait()[1] for _ in range(2)] == [b"there\n\n", None]


@pytest.mark.parametrize("route", RELAYED)
async def test_a_kill_reaches_the_client_in_its_routes_form(node, route, monkeypatch):
    incident = Incident(1, float("inf"), "id", FLOW, "", "If-Else", "cpu", True, REASON)
    monkeypatch.setattr(StatusFile, "read", lambda: StatusFile(incidents=[incident]))
    node.answer = b""
    before = await node.post(route, ISOLATED)
    assert (before.status_code, before.json()) == (500, {"detail": REASON})
    node.answer = HEAD
    event = (await node.post(route, ISOLATED)).text.removeprefix("there").strip()
    assert event.startswith(RELAYED[route]) and json.dumps(REASON) in event
