from __future__ import annotations

import asyncio
import json
from typing import Any

import httpx
from langflow_ha.drills.api.http import Api


def test_replace_overwrites_the_graph_and_keeps_the_id() -> None:
    stored: dict[str, Any] = {"id": "1", "name": "probe", "data": {"nodes": ["old"]}}

    def answer(request: httpx.Request) -> httpx.Response:
        if request.method == "GET":
            return httpx.Response(200, json=[stored])
        assert (request.method, request.url.path) == ("PATCH", "/api/v1/flows/1")
        stored.update(json.loads(request.content))
        return httpx.Response(200, json=stored)

    api = Api(httpx.AsyncClient(base_url="http://vip", transport=httpx.MockTransport(answer)))
    document = {"name": "other", "data": {"nodes": ["new"]}}
    assert asyncio.run(api.import_flow("probe", replace=True, document=document)) == "1"
    assert stored == {"id": "1", "name": "probe", "data": {"nodes": ["new"]}}
