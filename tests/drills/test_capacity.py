"""The load follows the measured capacity, and a pause does not depend on the load."""

from __future__ import annotations

import asyncio
import contextlib
import itertools
from collections import Counter
from types import SimpleNamespace

import httpx
import pytest
import typer
from langflow_ha.drills import capacity, measure
from langflow_ha.drills.api.http import Api
from langflow_ha.drills.clients.load import Load
from langflow_ha.drills.model import Answer, Request, Run
from langflow_ha.drills.runs.client import RunsError


def sized(monkeypatch, wanted, cost_s, *, runs_ok=True, long_run=None):
    """Size the load of a server that takes `cost_s` of a simulated clock for each of 50 requests a second."""
    clock = SimpleNamespace(now=0.0, monotonic=lambda: clock.now)
    monkeypatch.setattr(capacity, "time", clock)

    async def serve(ok):
        clock.now += cost_s
        return Answer(ok, 200 if ok else 503)

    async def send(kind, seconds):
        run = Run(kind, "token", clock.now, seconds, 202, answered=True)
        long_run(run, clock)
        return run

    @contextlib.asynccontextmanager
    async def counted_runs():
        if isinstance(long_run, RunsError):
            raise long_run
        yield SimpleNamespace(send=send)

    transport = httpx.MockTransport(lambda _: httpx.Response(200))
    probe = Load("http://vip", None, Api(httpx.AsyncClient(transport=transport)))
    probe.classes = {"ui": (0.025, lambda: serve(True)), "run": (0.1, lambda: serve(runs_ok))}
    size = capacity.size(wanted, probe, ["ui", "run"], print, long_run and counted_runs)
    return asyncio.run(size), probe


@pytest.mark.parametrize(
    ("cost_s", "load", "found"), [(0.01, 0.67, 2), (0.02, 0.33, 1), (0.002, 1, 10), (0.2, 0.1, 0.1)]
)
def test_the_load_is_a_third_of_the_capacity_within_its_limits(monkeypatch, cost_s, load, found):
    assert sized(monkeypatch, capacity.AUTO, cost_s)[0] == capacity.Size(load, found)


def test_refused_requests_are_not_capacity(monkeypatch):
    assert sized(monkeypatch, capacity.AUTO, 0.01, runs_ok=False)[0].capacity == 1


def test_long_runs_take_their_share_of_the_capacity(monkeypatch):
    def execute(run, clock):
        # At 0.6 runs a second, they cost as much as all other requests together.
        clock.now += 0.5 / 0.6
        run.ends.append(clock.now)

    monkeypatch.setattr(capacity, "MEASURE_S", 100)
    size, _ = sized(monkeypatch, capacity.AUTO, 0.01, long_run=execute)
    assert size.capacity == pytest.approx(1, abs=0.03)


def test_runs_that_are_only_accepted_are_not_capacity(monkeypatch):
    monkeypatch.setattr(capacity, "RUN_S", 0)
    _, probe = sized(monkeypatch, capacity.AUTO, 0.01, long_run=lambda *_: None)
    failed = {request.cls for request in probe.requests if not request.ok}
    assert failed == {"long webhook", "long background", "long stream"}


def test_a_site_that_cannot_reach_the_callback_server_is_measured_without_long_runs(monkeypatch):
    size, _ = sized(monkeypatch, capacity.AUTO, 0.01, long_run=RunsError("not allowed"))
    assert size == capacity.Size(0.67, 2)


def test_a_given_load_is_not_measured(monkeypatch):
    size, probe = sized(monkeypatch, capacity.parse("0.2"), 0.01)
    assert (size, probe.requests) == (capacity.Size(0.2), [])


def test_the_mix_has_the_proportions_of_the_schedules():
    sent = itertools.islice(capacity.mix({"ui": 0.05, "write": 0.5, "model": 4.0}), 89)
    assert Counter(sent) == {"ui": 80, "write": 8, "model": 1}


@pytest.mark.parametrize("value", ["0", "-1", "11", "nan", "", "third"])
def test_an_unusable_load_is_refused(value):
    with pytest.raises(typer.BadParameter, match="give auto, or a number"):
        capacity.parse(value)


@pytest.mark.parametrize(
    ("writes", "pause_s"),
    [
        pytest.param([(0, 0.25, True), (5, 5.25, True)], 0.25, id="sparse"),
        pytest.param([(0, 6.5, True), (1, 1.25, True)], 6.5, id="held while others succeed"),
        pytest.param([(1, 1.25, False), (2, 2.25, False), (3, 3.5, True)], 2.5, id="refused"),
        pytest.param([(0, 0.25, True), (1, 1.25, False)], 9, id="never again"),
    ],
)
def test_a_pause_lasts_from_a_request_to_a_success(writes, pause_s):
    requests = [Request("write", *write) for write in writes]
    assert measure.stats(requests, "write", 0, 10).pause_s == pause_s
