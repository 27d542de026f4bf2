"""The benchmark rows `gateway` and `pools`: what they measure, and how they report a missed target."""

from __future__ import annotations

import asyncio
import contextlib
import json
from collections import Counter
from types import SimpleNamespace

import httpx
import pytest
from langflow_ha.dev.bench import gateway, overload, pools
from langflow_ha.dev.bench.clients import Result
from langflow_ha.dev.local_haproxy import HaproxyError
from langflow_ha.drills.api.http import Api

OK, SHED, LIMITED = Result(0.1, 200), Result(1.0, 503), Result(0.0, 429)


def test_the_gateway_is_measured_in_pairs_and_only_while_it_is_in_effect(monkeypatch):
    monkeypatch.setattr(gateway, "WARM_UP", 1)
    assert [len(times) for times in gateway.measure(3)] == [3, 3]
    monkeypatch.setattr(gateway, "ROUTE", "/api/v1/flows/")
    with pytest.raises(HaproxyError, match="not in effect"):
        gateway.measure(3)


@pytest.mark.parametrize(("seconds", "met"), [(0.0029, True), (0.0031, False)])
def test_the_gateway_is_judged_by_the_medians(seconds, met):
    assert gateway.judge([0.001, 0.001, 9], [0, seconds, seconds]).met is met


@pytest.mark.parametrize(
    ("run", "request_", "met"),
    [(SHED, OK, True), (SHED, SHED, False), (LIMITED, OK, None), (LIMITED, LIMITED, False)],
)
def test_one_lost_editor_request_is_a_miss(run, request_, met):
    assert pools.judge(pools.Flood(1, [OK, run], [OK, request_])).met is met


def test_the_flood_is_spread_over_keys_that_are_deleted_afterwards(monkeypatch):
    keys, used, editor = set(), Counter(), Counter()

    def langflow(request):
        path = request.url.path
        if path == "/api/v1/api_key/" and request.method == "POST":
            keys.add(key := f"key{len(keys)}")
            return httpx.Response(200, content=json.dumps({"id": key, "api_key": key}))
        if path.startswith("/api/v1/api_key/"):
            keys.discard(path.rpartition("/")[2])
        else:
            editor[request.method] += 1
        return httpx.Response(200, json={})

    def echo(_site, _api, key):
        async def send():
            used[key] += 1
            return httpx.Response(503)

        return send

    api = Api(httpx.AsyncClient(base_url="http://lab", transport=httpx.MockTransport(langflow)))
    monkeypatch.setattr(pools, "only_one", contextlib.nullcontext)
    monkeypatch.setattr(pools, "logged_in", lambda _: asyncio.sleep(0, api))
    monkeypatch.setattr(pools.leftovers, "remove_own", lambda _: asyncio.sleep(0))
    monkeypatch.setattr(overload, "capacity", lambda *_: asyncio.sleep(0, 100))
    monkeypatch.setattr(overload, "echo", echo)
    for name, value in {"SECONDS": 0.1, "RUNS_PER_KEY": 12, "EDITOR_RATE": 30}.items():
        monkeypatch.setattr(pools, name, value)
    flood = asyncio.run(pools.measure(SimpleNamespace(nodes=()), print))
    assert (used, keys) == ({"key0": 10, "key1": 10, "key2": 10}, set())
    assert (editor, pools.judge(flood).met) == ({"GET": 2, "PATCH": 1}, True)
