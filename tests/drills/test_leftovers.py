"""Cleanup removes the leftovers of killed drills, and nothing else."""

from __future__ import annotations

import asyncio
import json
import uuid

import httpx
import pytest
from langflow_ha.drills.api import http
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.clients import leftovers
from langflow_ha.drills.clients.leftovers import Leftovers, left

# Fixed values, because they appear in test ids, which must be the same in every pytest worker.
UUID = "5b0f4a52-6c0e-4a8e-9d43-0e8a7c1f2b96"
HEX = "c3d1e7a9504b4f6f8a2b6d90e1f7c845"


@pytest.mark.parametrize("name", [f"drill-{UUID}", f"drill-{HEX}.txt", f"drill-rate-{HEX}.bin", f"drill-large-{HEX}"])  # fmt: skip
def test_leftovers_are_recognised_by_name(name: str) -> None:
    assert left({"1": name}, {"2": name}, {}) == Leftovers(("1",), ("2",))


@pytest.mark.parametrize("name", ["drill-echo", "drill-webhook", "drill-slow-20", f"my drill-{UUID}", f"drill-{UUID} (1)", "drill-2026-11", f"drill-{HEX[1:]}"])  # fmt: skip
def test_user_objects_and_reusable_drill_flows_are_kept(name: str) -> None:
    assert left({"1": name}, {"2": name}, {"3": name}) == Leftovers()


def test_leftovers_are_deleted_in_batches_except_the_key_in_use(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(http, "DELETED_AT_ONCE", 2)
    deletions: list[tuple[str, str, object]] = []
    messages = {"": [], "echo": [{"id": "m"}], "web": []}

    def answer(request: httpx.Request) -> httpx.Response:
        if request.method == "GET":
            flows = [{"id": f"f{n}", "name": f"drill-{uuid.uuid4()}"} for n in range(3)]
            keys = [{"id": "mine", "name": "drill-key"}, {"id": "old", "name": "drill-key"}]
            answers = {
                "/api/v1/flows/": flows,
                "/api/v2/files/": [{"id": "x", "name": f"drill-{HEX}"}],
                "/api/v1/users/": {
                    "users": [
                        {"id": "u", "username": f"drill-user-{HEX}"},
                        {"id": "ann", "username": "drill-user-ann"},
                    ]
                },
                "/api/v1/api_key/": {"api_keys": keys},
                "/api/v1/monitor/messages": messages[request.url.params.get("flow_id", "")],
            }
            return httpx.Response(200, json=answers[request.url.path])
        body = json.loads(request.content) if request.content else None
        if request.url.path == "/api/v1/monitor/messages":
            messages["echo"] = []
        deletions.append((request.method, request.url.path, body))
        return httpx.Response(200, json={})

    async def clean() -> Leftovers:
        transport = httpx.MockTransport(answer)
        api = Api(httpx.AsyncClient(base_url="https://vip.test", transport=transport))
        api.key_id, api.echo_id, api.webhook_id = "mine", "echo", "web"
        found = await leftovers.find(api)
        await leftovers.remove(api, found)
        return found

    assert str(asyncio.run(clean())) == "3 flows, 1 files, 1 API keys, 1 users"
    assert deletions == [
        ("DELETE", "/api/v1/flows/", ["f0", "f1"]),
        ("DELETE", "/api/v1/flows/", ["f2"]),
        ("DELETE", "/api/v2/files/batch/", ["x"]),
        ("DELETE", "/api/v1/api_key/old", None),
        ("DELETE", "/api/v1/users/u", None),
        ("DELETE", "/api/v1/monitor/messages", ["m"]),
    ]
