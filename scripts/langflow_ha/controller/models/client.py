"""Runs flows the way API clients and LangFlow's editor do. Usage: see `starters.py`."""

from __future__ import annotations

import json
from collections.abc import AsyncIterator
from dataclasses import dataclass, replace
from typing import Any

import httpx

from langflow_ha.controller.models.server import ModelError

NODE_HEADER = "X-LangFlow-Node"


@dataclass(frozen=True)
class Flow:
    """An imported flow; `data` is its nodes and edges."""

    id: str
    data: dict[str, Any]


@dataclass(frozen=True)
class Streamed:
    """A streamed run: the answer, and the pieces in which it arrived."""

    text: str
    tokens: tuple[str, ...]


@dataclass(frozen=True)
class Client:
    """A user of LangFlow. Methods raise ModelError for what LangFlow refuses, and httpx.HTTPError."""

    http: httpx.AsyncClient
    token: str
    api_key: str
    timeout_s: float = 120.0
    """Longest silence. The first model flow in a process imports the provider's packages."""
    node: str = ""

    def on(self, node: str) -> Client:
        """Return a client whose requests the balancer sends to this node."""
        return replace(self, node=node)

    async def call(self, method: str, path: str, **options: Any) -> Any:
        """Make one request as the logged-in user and return its JSON."""
        response = await self.http.request(method, path, **self._options(), **options)
        await _check(response)
        return response.json() if response.content else None

    async def add(self, document: dict[str, Any]) -> Flow:
        """Import a flow; LangFlow numbers the name if it is taken."""
        created = await self.call("POST", "/api/v1/flows/", json=document)
        return Flow(created["id"], created["data"])

    async def run(self, flow: Flow, text: str, session: str = "") -> str:
        """Run by `POST /api/v1/run` and return the chat output."""
        response = await self.http.post(
            f"/api/v1/run/{flow.id}", json=_chat(text, session), **self._options(by_key=True)
        )
        await _check(response)
        return _output(response.json())

    async def messages(self, flow_id: str, text: str, session: str) -> dict[str, str]:
        """Run by `POST /api/v1/run`, and return the text that each type of component passed on."""
        body = _chat(text, session) | {"output_type": "debug"}
        response = await self.http.post(
            f"/api/v1/run/{flow_id}", json=body, **self._options(by_key=True)
        )
        await _check(response)
        (run,) = response.json()["outputs"]
        return {
            component["component_id"].partition("-")[0]: output["message"]
            for component in run["outputs"]
            for output in component["outputs"].values()
            if output["type"] == "text"
        }

    async def stream(self, flow: Flow, text: str, session: str = "") -> Streamed:
        """Run by `POST /api/v1/run?stream=true`."""
        tokens, answer = [], None
        path = f"/api/v1/run/{flow.id}?stream=true"
        for event in await self._events(path, _chat(text, session), by_key=True):
            if event["event"] == "error":
                reason = event["data"].get("text") or event["data"].get("error")
                raise ModelError(f"the flow failed: {reason}", 200)
            if event["event"] == "token" and event["data"]["chunk"]:
                tokens.append(event["data"]["chunk"])
            if event["event"] == "end":
                answer = _output(event["data"]["result"])
        if answer is None:
            raise ModelError("the stream broke off", 200)
        return Streamed(answer, tuple(tokens))

    async def run_in_editor(self, flow: Flow, text: str, session: str = "") -> Streamed:
        """Run as the editor and its playground do: the canvas goes to `POST /api/v2/workflows`, AG-UI events come back."""
        body = {
            "flow_id": flow.id,
            "input_value": text,
            "mode": "stream",
            "stream_protocol": "agui",
            "session_id": session or flow.id,
            "data": {"nodes": flow.data["nodes"], "edges": flow.data["edges"]},
            "expose_graph_state": True,
        }
        messages: dict[str, list[str]] = {}
        finished = False
        for event in await self._events("/api/v2/workflows", body):
            if event["type"] == "RUN_ERROR":
                raise ModelError(f"the flow failed: {event['message']}", 200)
            if event["type"] == "TEXT_MESSAGE_CONTENT":
                messages.setdefault(event["messageId"], []).append(event["delta"])
            finished = finished or event["type"] == "RUN_FINISHED"
        if not finished:
            raise ModelError("the stream broke off", 200)
        tokens = next(reversed(messages.values()), [])
        return Streamed("".join(tokens), tuple(tokens))

    async def _events(self, path: str, body: Any, *, by_key: bool = False) -> list[Any]:
        options = self._options(by_key=by_key)
        options["headers"]["Accept"] = "text/event-stream"
        async with self.http.stream("POST", path, json=body, **options) as response:
            await _check(response)
            return [event async for event in _parse(response)]

    def _options(self, *, by_key: bool = False) -> dict[str, Any]:
        headers = (
            {"x-api-key": self.api_key} if by_key else {"Authorization": f"Bearer {self.token}"}
        )
        if self.node:
            headers[NODE_HEADER] = self.node
        timeout = httpx.Timeout(self.timeout_s, connect=self.http.timeout.connect)
        return {"headers": headers, "timeout": timeout}


async def _parse(response: httpx.Response) -> AsyncIterator[Any]:
    """Yield JSON lines (v1) or the data of server-sent events (v2)."""
    rest = b""
    # Not aiter_lines: it also splits at U+2028 and others, which JSON strings may contain.
    async for chunk in response.aiter_bytes():
        *lines, rest = (rest + chunk).split(b"\n")
        for line in lines:
            if (data := line.removeprefix(b"data:").strip()).startswith(b"{"):
                yield json.loads(data)


async def _check(response: httpx.Response) -> None:
    if not response.is_success:
        await response.aread()
        request, status = response.request, response.status_code
        text = f"{request.method} {request.url.path} answered {status}: {response.text[:400]}"
        raise ModelError(text, status)


def _chat(text: str, session: str) -> dict[str, str]:
    body = {"input_value": text, "input_type": "chat", "output_type": "chat"}
    return body | {"session_id": session} if session else body


def _output(result: dict[str, Any]) -> str:
    outputs = [output for run in result["outputs"] for output in run["outputs"]]
    return "\n".join(output["results"]["message"]["text"] for output in outputs)
