"""Cheaper routing gives the same responses as FastAPI's own."""

from __future__ import annotations

import asyncio

import httpx
import pytest
from fastapi import APIRouter, FastAPI, Request, routing
from fastapi.responses import PlainTextResponse, StreamingResponse
from langflow_ha import ROOT
from langflow_ha.inside.core.hook import change
from langflow_ha.inside.patches import skipped_routers


@pytest.fixture(autouse=True)
def _restore_fastapi(monkeypatch):
    for owner, name in (
        (routing._IncludedRouter, "matches"),
        (routing.APIRouter, "_mark_routes_changed"),
    ):
        monkeypatch.setattr(owner, name, getattr(owner, name))


async def chunks():
    for text in ("one ", "two"):
        yield text


def application():
    flows, files, v1, api = (APIRouter(prefix=p) for p in ("/flows", "", "/v1", "/api"))

    @flows.get("/")
    async def listing():
        return []

    @flows.post("/{flow}/run")
    async def run(flow: str, request: Request):
        return [flow, (await request.body()).decode()]

    @flows.get("/{flow}/events")
    async def events():
        return StreamingResponse(chunks())

    files.get("/{kind}/download")(lambda kind: kind)
    files.add_route("/plain", lambda _: PlainTextResponse("plain"))
    files.mount("/static", PlainTextResponse("mounted"))
    v1.include_router(flows)
    v1.include_router(files)
    api.include_router(v1)
    app = FastAPI()
    app.include_router(api)
    app.get("/health")(lambda: "ok")
    return app, flows


def fetch(app, method, path, body=None, root_path=""):
    async def request():
        transport = httpx.ASGITransport(app, root_path=root_path)
        async with httpx.AsyncClient(transport=transport) as client:
            return await client.request(method, f"http://langflow{path}", content=body)

    answer = asyncio.run(request())
    return answer.status_code, answer.text, dict(answer.headers)


@pytest.mark.parametrize(
    ("status", "sent"),
    [
        (200, ("GET", "/health")),
        (200, ("GET", "/api/v1/flows/")),
        (307, ("GET", "/api/v1/flows")),
        (405, ("PUT", "/api/v1/flows/")),
        (200, ("POST", "/api/v1/flows/a/run", b"input")),
        (200, ("GET", "/api/v1/flows/a/events")),
        (200, ("GET", "/api/v1/flows/download")),
        (200, ("GET", "/api/v1/plain")),
        (200, ("GET", "/api/v1/static/x.js")),
        (200, ("GET", "/base/api/v1/flows/", None, "/base")),
        (404, ("GET", "/api/v2/flows/")),
    ],
)
def test_responses_do_not_change(status, sent):
    stock = fetch(application()[0], *sent)
    app, _ = application()
    change(routing, skipped_routers.PATCHES)
    assert stock[0] == status
    assert fetch(app, *sent) == stock


def test_the_routes_of_an_unrelated_router_are_not_tried(monkeypatch):
    app, _ = application()
    change(routing, skipped_routers.PATCHES)
    tried, matches = [], routing.APIRoute.matches
    monkeypatch.setattr(
        routing.APIRoute, "matches", lambda r, scope: tried.append(r.path) or matches(r, scope)
    )
    fetch(app, "GET", "/health")
    assert tried == ["/health"]


def test_a_route_that_is_added_later_is_found():
    app, _ = application()
    late = APIRouter()
    app.include_router(late)
    change(routing, skipped_routers.PATCHES)
    assert fetch(app, "GET", "/plugin")[0] == 404
    late.get("/plugin")(lambda: "found")
    assert fetch(app, "GET", "/plugin")[:2] == (200, '"found"')


def test_the_tests_use_the_versions_that_the_nodes_run():
    pins = [
        line
        for line in (ROOT / "requirements/controller.in").read_text().splitlines()
        if line.startswith(("fastapi==", "starlette=="))
    ]
    locks = list(ROOT.glob("roles/langflow/files/requirements-*.txt"))
    assert len(pins) == 2
    assert locks
    assert all(f"{pin} " in lock.read_text() for pin in pins for lock in locks)
