"""Which health checks share a result, and for how long."""

from __future__ import annotations

import asyncio
import runpy

import httpx
import pytest
from langflow_ha import ROOT

SharedHealthChecks = runpy.run_path(str(ROOT / "roles/langflow/files/langflow_health_checks.py"))[
    "SharedHealthChecks"
]


class Langflow:
    """Answers with the number of requests that have reached it."""

    def __init__(self):
        self.now, self.status, self.reached, self.finishes = 100.0, 200, 0, True
        self.served = SharedHealthChecks(self, lambda: self.now)

    async def __call__(self, scope, receive, send):
        self.reached += 1
        if scope["type"] == "http":
            await send({"type": "http.response.start", "status": self.status, "headers": []})
            body = str(self.reached).encode()
            await send({"type": "http.response.body", "body": body, "more_body": True})
            if self.finishes:
                await send({"type": "http.response.body"})

    def fetch(self, path="/health_check", method="GET", headers=None):
        async def request():
            async with httpx.AsyncClient(transport=httpx.ASGITransport(self.served)) as client:
                return await client.request(method, f"http://langflow{path}", headers=headers)

        answer = asyncio.run(request())
        return answer.status_code, answer.text


def test_a_result_is_shared_for_a_second_and_by_path():
    langflow = Langflow()
    assert [langflow.fetch(), langflow.fetch("/health")] == [(200, "1"), (200, "2")]
    langflow.now += 0.9
    langflow.status = 500
    assert langflow.fetch() == (200, "1")
    langflow.now += 0.2
    assert [langflow.fetch(), langflow.fetch()] == [(500, "3"), (500, "4")]
    langflow.status = 200
    assert langflow.fetch() == (200, "5")


@pytest.mark.parametrize(
    "other",
    [
        {"headers": {"X-Forwarded-For": "192.0.2.7"}},
        {"headers": {"Cache-Control": "no-cache"}},
        {"method": "POST"},
        {"path": "/api/v1/projects/"},
    ],
)
def test_other_requests_always_reach_langflow(other):
    langflow = Langflow()
    langflow.fetch()
    assert [langflow.fetch(**other), langflow.fetch(**other)] == [(200, "2"), (200, "3")]


@pytest.mark.parametrize(
    ("headers", "waits"),
    [([b"cache-control"], True), ([b"cache-control", b"x-forwarded-for"], False), ([], False)],
)
def test_only_the_probe_for_lag_waits_for_other_work(headers, waits):
    async def finishes_after_other_work():
        async def work():
            for _ in range(50):
                await asyncio.sleep(0)

        async def send(_):
            pass

        other = asyncio.create_task(work())
        scope = {"method": "GET", "path": "/health", "headers": [(h, b"") for h in headers]}
        await Langflow().served(scope | {"type": "http"}, None, send)
        return other.done()

    assert asyncio.run(finishes_after_other_work()) == waits


def test_an_unfinished_response_is_not_shared():
    langflow = Langflow()
    langflow.finishes = False
    scope = {"type": "http", "method": "GET", "path": "/health_check", "headers": []}
    asyncio.run(langflow.served(scope, None, lambda _: asyncio.sleep(0)))
    langflow.finishes = True
    assert langflow.fetch() == (200, "2")


def test_the_lifespan_reaches_langflow():
    langflow = Langflow()
    asyncio.run(langflow.served({"type": "lifespan"}, None, None))
    assert langflow.reached == 1
