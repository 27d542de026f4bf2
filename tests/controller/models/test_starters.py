"""Provider setup and stream parsing, against a mock LangFlow. The scenario `starters` uses a real one."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Callable

import httpx
import pytest
from langflow_ha.controller.models import starters
from langflow_ha.controller.models.client import Client, Flow
from langflow_ha.controller.models.server import VLLM, ModelError, ModelServer

SERVER = ModelServer(VLLM, "http://models.example/v1", "m", api_key="secret")
FLOW = Flow("f", {"nodes": [], "edges": []})


def client(handler: Callable[[httpx.Request], httpx.Response]) -> Client:
    http = httpx.AsyncClient(base_url="http://vip", transport=httpx.MockTransport(handler))
    return Client(http, "token", "key")


def connect(existing: dict[str, str | None]) -> list[tuple[str, str]]:
    """Return name and type of the variables that were created."""
    created = []

    def answer(request: httpx.Request) -> httpx.Response:
        if request.method != "GET":
            assert request.method == "POST"
            variable = json.loads(request.content)
            created.append((variable["name"], variable["type"]))
        return httpx.Response(200, json=[{"name": n, "value": v} for n, v in existing.items()])

    asyncio.run(starters.connect(client(answer), SERVER))
    return created


def test_only_missing_variables_are_created() -> None:
    assert connect({}) == [("VLLM_API_BASE", "Generic"), ("VLLM_API_KEY", "Credential")]
    assert connect({"VLLM_API_BASE": SERVER.url, "VLLM_API_KEY": None}) == []


@pytest.mark.parametrize("existing", [{"VLLM_API_BASE": "http://theirs"}, {"VLLM_API_KEY": None}])
def test_an_already_configured_provider_is_not_overwritten(existing: dict[str, str | None]) -> None:
    with pytest.raises(ModelError, match=f"delete {next(iter(existing))} in Settings"):
        connect(existing)


@pytest.mark.parametrize(
    ("method", "body", "words"),
    [
        ("run_in_editor", 'data: {"type": "RUN_STARTED"}\n\n', "broke off"),
        ("run_in_editor", 'data: {"type": "RUN_ERROR", "message": "no model"}\n\n', "no model"),
        ("stream", '{"event": "token", "data": {"chunk": "a"}}\n\n', "broke off"),
        ("stream", '{"event": "error", "data": {"error": "no model"}}\n\n', "no model"),
    ],
)
def test_a_stream_with_status_200_can_fail(method: str, body: str, words: str) -> None:
    run = getattr(client(lambda _: httpx.Response(200, text=body)), method)
    with pytest.raises(ModelError, match=words):
        asyncio.run(run(FLOW, "Hello"))
