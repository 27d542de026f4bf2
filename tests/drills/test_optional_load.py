"""A site that cannot serve `model` or `editor` is drilled without them."""

from __future__ import annotations

import asyncio
from pathlib import Path
from typing import Any

import httpx
import pytest
from langflow_ha.controller.site.inventory import Site
from langflow_ha.drills import during, optional_load
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.catalogue.classes import ALL
from langflow_ha.drills.clients.load import HEAVY
from langflow_ha.drills.engine import Engine
from langflow_ha.drills.model import Drill

UNUSED: Any = None


def test_the_default_classes_do_not_slow_ui() -> None:
    assert {"model", "editor"} <= set(ALL) and HEAVY.isdisjoint(ALL)


@pytest.mark.parametrize(("status", "left_out"), [(503, ["model"]), (404, ["model", "editor"])])
def test_a_real_site_gets_no_model_flow_and_no_variable(
    tmp_path: Path, status: int, left_out: list[str]
) -> None:
    def answer(request: httpx.Request) -> httpx.Response:
        assert request.url.path == "/api/v2/workflows"
        return httpx.Response(status)

    api = Api(httpx.AsyncClient(base_url="http://vip", transport=httpx.MockTransport(answer)))
    site = Site("t", tmp_path, (), "", "", "", None, "", {}, production=True, mode="", lab=None)
    lines: list[str] = []
    assert asyncio.run(optional_load.prepare(site, api, lines.append)) == left_out
    assert "no `model` requests: only a lab" in lines[0]


def test_drill_during_omits_unavailable_request_classes(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    ran: list[Drill] = []

    async def run(_: Engine, drill: Drill, *__: int, **___: bool) -> None:
        ran.append(drill)

    monkeypatch.setattr(Engine, "run", run)
    engine = optional_load.PartialLoadEngine(UNUSED, UNUSED, UNUSED, UNUSED, print)
    engine.left_out = ["model"]
    asyncio.run(during.During(engine, ["true"]).run(during.drill(["true"], None)))
    assert set(ran[0].classes) == set(ran[0].budget.classes) == set(ALL) - {"model"}
