"""The overload benchmark's targets and its open-loop clients."""

from __future__ import annotations

import asyncio
from dataclasses import replace

import httpx
import pytest
from langflow_ha.dev.bench.clients import Result, open_loop
from langflow_ha.dev.bench.targets import Measurement, Step, judge

OK, SHED = Result(0.2, 200), Result(1.6, 503, retry_after=True)
LIGHT = Step("0.5 x", 5, 2, [OK] * 10, [OK], [OK], [OK])
OVERLOAD = Step("3 x", 30, 2, [OK] * 18 + [SHED] * 42, [OK], [OK], [OK])
GOOD = Measurement(10, [LIGHT, OVERLOAD], LIGHT, [], [OK] * 120)


def overloaded(**changes):
    return {"steps": [LIGHT, replace(OVERLOAD, **changes)]}


def test_a_cluster_that_sheds_the_surplus_meets_every_target():
    assert [target.name for target in judge(GOOD) if not target.met] == []


@pytest.mark.parametrize(
    ("changes", "missed"),
    [
        (overloaded(runs=[OK] * 16 + [SHED] * 44), "goodput"),
        ({"steps": [replace(LIGHT, runs=[OK] * 30), OVERLOAD]}, "goodput"),
        (overloaded(runs=[*OVERLOAD.runs, replace(SHED, seconds=2.1)]), "Retry-After"),
        (overloaded(runs=[*OVERLOAD.runs, replace(SHED, retry_after=False)]), "Retry-After"),
        (overloaded(runs=[*OVERLOAD.runs, replace(SHED, status=500)]), "Retry-After"),
        (overloaded(logins=[SHED]), "login"),
        (overloaded(pages=[Result(0.4, 200)]), "p99"),
        ({"restarted": ["n2"]}, "restarted"),
        ({"after": replace(LIGHT, api=[SHED])}, "normal again"),
        ({"after": replace(LIGHT, runs=[Result(0.5, 200)])}, "normal again"),
        ({"waiting": [OK] * 119 + [SHED]}, "wait 8 s"),
    ],
)
def test_each_shortfall_misses_its_target(changes, missed):
    (target,) = [target for target in judge(replace(GOOD, **changes)) if not target.met]
    assert missed in target.name


def test_open_loop_clients_do_not_wait_for_earlier_answers():
    async def run():
        barrier = asyncio.Barrier(5)

        async def send():
            await barrier.wait()
            return httpx.Response(200)

        return await open_loop(send, rate=100, seconds=0.05, timeout=10)

    assert [result.status for result in asyncio.run(run())] == [200] * 5
